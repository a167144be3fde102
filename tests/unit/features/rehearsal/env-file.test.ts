import { expect, it } from 'vitest';
import { variablesIn } from '../../../../src/features/rehearsal/model/env-file.ts';

it.each([
  ['A=1.27  # checked', '1.27'],
  ['export A="my shop" # on top', 'my shop'],
  ["A='a # \\b'", 'a # \\b'],
  ['A="say \\"hi\\""', 'say "hi"'],
  ['A=pass#word', 'pass#word'],
  ['A=#fff', '#fff'],
  ['A= # none', ''],
  ['A = b c ', 'b c'],
  ['A="one\nB=two"', 'one\nB=two'],
  ['A=1\n# A=2', '1'],
])('reads %j from an env file, however it was saved', (text, value) => {
  expect(variablesIn(text)).toEqual({ A: value });
  expect(variablesIn(`\ufeff${text}\n`.replaceAll('\n', '\r\n'))).toEqual({ A: value });
});
