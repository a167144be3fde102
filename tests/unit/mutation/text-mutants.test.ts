import { expect, test } from 'vitest';
import { fileMutants, lineMutants } from '../../mutation/text-mutants.ts';

test('a command loses each option in turn, and gets each value wrong', () => {
  expect(lineMutants('docker run -d -p 80:80 -e A=b nginx').map(({ text }) => text.replace(/ +/g, ' '))).toEqual([
    'docker run -d -e A=b nginx',
    'docker run -d -p 81:80 -e A=b nginx',
    'docker run -d -p 80:81 -e A=b nginx',
    'docker run -d -p 80:80 nginx',
    'docker run -d -p 80:80 -e A=bx nginx',
    'docker run -d -p 80:80 -e A=b redis',
  ]);
});

test('a command that only reads has no mutants', () => {
  expect(lineMutants('docker service ps --no-trunc web')).toEqual([]);
});

test('only the new lines of a file are mutated, and a key takes its children with it', () => {
  const before = 'web:\n  image: nginx:1\n';
  expect(
    fileMutants(`${before}  deploy:\n    replicas: 2\n`, before).map(({ text }) => text.slice(before.length)),
  ).toEqual(['', '  deploy:\n', '  deploy:\n    replicas: 3\n']);
});
