import { expect, test } from 'vitest';
import { pieces } from '../../../../src/ui/controls/CommandWords.tsx';

test.each([
  ['docker run -d --name web -p 80:80 nginx', ['docker', 'run', '-d', '--name web', '-p 80:80', 'nginx']],
  ['docker service scale web=3', ['docker', 'service', 'scale', 'web=3']],
])('a flag stays with its value: %s', (line, kept) => {
  expect(pieces(line)).toEqual(kept);
  expect(pieces(line).join(' ')).toBe(line);
});
