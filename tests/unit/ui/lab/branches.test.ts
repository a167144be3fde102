import { expect, test } from 'vitest';
import type { Input, ScriptLine } from '../../../../src/lab/index.ts';
import { branchOf } from '../../../../src/ui/lab/time/branches.ts';

const script = (...inputs: Input[]): ScriptLine[] => inputs.map((input, seq) => ({ at: seq * 10, seq, input }));
const keys = (data: string): Input => ({ type: 'terminal.input', terminal: 'tab:m', data });
const off: Input = { type: 'power', host: 'w', on: false };

test('a branch is known by the first thing that was done only there', () => {
  expect(branchOf(script(keys('ls\r'), off, keys('pwd\r')), script(keys('ls\r'), keys('id\r')))).toMatchObject({
    at: 10,
    first: { text: 'power.off', host: 'w' },
    more: 1,
    shared: 1,
  });
});

test('a command that was half typed when the labs parted belongs to the branch', () => {
  expect(branchOf(script(keys('l'), keys('s\r')), script(keys('l'), keys('n\r')))).toMatchObject({
    at: 0,
    first: { text: 'ls' },
    shared: 0,
  });
});

test('a lab that the current one continues is no branch', () => {
  expect(branchOf(script(keys('ls\r')), script(keys('ls\r'), off))).toBeUndefined();
  expect(branchOf(script(keys('ls\r'), keys('p')), script(keys('ls\r'), off))).toBeUndefined();
});
