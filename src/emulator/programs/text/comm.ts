import { linesOf, readOperands } from '../shared/input.ts';
import { program, readOptions } from '../shared/options.ts';

/** Compares two sorted files line by line. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, '1 2 3');
  const [first = '-', second = '-'] = options.operands;
  const [left, right] = [
    linesOf((yield* readOperands(self, name, [first])).text),
    linesOf((yield* readOperands(self, name, [second])).text),
  ];
  const hidden = [options.has('1'), options.has('2'), options.has('3')];
  const lead = (column: number): string => '\t'.repeat([1, 2].filter((n) => n < column && !hidden[n - 1]).length);
  while (left.length > 0 || right.length > 0) {
    const [a, b] = [left[0], right[0]];
    const column = a === b ? 3 : b === undefined || (a !== undefined && a < b) ? 1 : 2;
    if (column !== 2) left.shift();
    if (column !== 1) right.shift();
    if (!hidden[column - 1]) yield* self.print(`${lead(column)}${(column === 2 ? b : a) ?? ''}\n`);
  }
  return 0;
});
