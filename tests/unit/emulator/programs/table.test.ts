import { expect, test } from 'vitest';
import { table, unemulated } from '../../../../src/emulator/programs/table.ts';
import { bash } from '../bash/machine.ts';

test("no program is both in the table and listed as one that isn't emulated", () => {
  for (const group of ['everywhere', 'debian', 'machines'] as const) {
    const names = unemulated[group].split(/\s+/);
    const refusal = table[group][names[0]!];
    expect(names.filter((name) => table[group][name] !== refusal)).toEqual([]);
  }
});

test.each([
  ['printf abc | rev', 'cba', ''],
  ["printf 'a\\nb' | tac", 'ba\n', ''],
  ['echo ab | fold -s -w 1', 'a\nb\n', ''],
  ['echo a | fold -w x', '', "fold: invalid number of columns: 'x'\n"],
  ['echo a | fold -w 0', '', "fold: invalid number of columns: '0': Numerical result out of range\n"],
])('%s does what it does on Debian', async (line, out, err) => {
  expect(await bash(line)).toEqual({ out, err, status: err ? 1 : 0 });
});
