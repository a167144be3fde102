import { linesOf, readOperands } from '../shared/input.ts';
import { NotEmulated, program, readOptions } from '../shared/options.ts';

/** Aligns the words of a text in columns. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, 't|table s|separator= o|output-separator=');
  if (!options.has('t')) throw new NotEmulated('filling columns', 'Use column -t.');
  const { text, status } = yield* readOperands(self, name, options.operands);
  const separator = options.value('s');
  const rows = linesOf(text)
    .map((line) => (separator === undefined ? line.trim().split(/\s+/) : line.split(separator)))
    .filter((cells) => cells.join('') !== '');
  const widths: number[] = [];
  for (const cells of rows) for (const [n, cell] of cells.entries()) widths[n] = Math.max(widths[n] ?? 0, cell.length);
  const between = options.value('o') ?? '  ';
  for (const cells of rows)
    yield* self.print(
      `${cells.map((cell, n) => (n < cells.length - 1 ? cell.padEnd(widths[n] ?? 0) : cell)).join(between)}\n`,
    );
  return status;
});
