// @module-tag slow
import { basename } from 'node:path';
import { describe, expect, it } from 'vitest';
import { bash } from '../../bash/machine.ts';
import { allCases, comparable, scriptOf } from './cases.ts';

describe.each(allCases.map((each) => [basename(each.path), each] as const))('%s', (_, { setup, cases }) => {
  it.each(cases)('$line', async ({ line, output }) => {
    expect(comparable((await bash(scriptOf(setup, line))).out)).toBe(output);
  });
});
