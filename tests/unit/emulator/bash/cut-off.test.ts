import { expect, test } from 'vitest';
import { bash } from './machine.ts';

test.each([
  'if true; then\necho inside\n',
  'for i in 1; do\necho inside\n',
  '{\necho inside\n',
  'echo inside &&\n',
  'echo "inside\n',
])('a script that ends inside %j runs only what comes before that', async (end) => {
  expect(await bash(`echo before\n${end}`)).toMatchObject({ out: 'before\n', status: 2 });
});
