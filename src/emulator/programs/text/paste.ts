import { eachInput, linesOf } from '../shared/input.ts';
import { program, readOptions } from '../shared/options.ts';

/** Joins the lines of files. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, 'd|delimiters= s|serial');
  const delimiters = (options.value('d') ?? '\t').replace(/\\n/g, '\n').replace(/\\t/g, '\t').replace(/\\0/g, '');
  const between = (i: number): string => (delimiters ? delimiters.charAt(i % delimiters.length) : '');
  const join = (cells: readonly string[]): string =>
    cells.map((cell, i) => cell + (i < cells.length - 1 ? between(i) : '')).join('');
  const files: string[][] = [];
  const status = yield* eachInput(self, name, options.operands, function* (file) {
    files.push(linesOf(yield* self.readAll(file)));
  });
  // Several `-` take turns reading standard input.
  const turns = options.operands.flatMap((path, i) => (path === '-' && !options.has('s') ? i : []));
  const input = files[turns[0] ?? 0] ?? [];
  for (const [turn, i] of turns.entries()) files[i] = input.filter((_, line) => line % turns.length === turn);
  if (options.has('s')) yield* self.print(files.map((lines) => `${join(lines)}\n`).join(''));
  else
    for (let i = 0; i < Math.max(...files.map((lines) => lines.length)); i++)
      yield* self.print(`${join(files.map((lines) => lines[i] ?? ''))}\n`);
  return status;
});
