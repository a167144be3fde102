import { expect, test } from 'vitest';
import { pieces } from '../../../../src/ui/controls/CommandWords.tsx';

const words = (line: string): string[] => pieces(line).filter((piece) => piece.trim() !== '');

test.each([
  ['docker run -d --name web -p 80:80 nginx', ['docker', 'run', '-d', '--name web', '-p 80:80', 'nginx']],
  ['docker service scale web=3', ['docker', 'service', 'scale', 'web=3']],
])('a flag stays with its value: %s', (line, kept) => {
  expect(words(line)).toEqual(kept);
  expect(pieces(line).join('')).toBe(line);
});

test('line breaks and indentation stay outside the words', () => {
  expect(pieces('ls \\\n  -l')).toEqual(['ls', ' ', '\\', '\n  ', '-l']);
});
