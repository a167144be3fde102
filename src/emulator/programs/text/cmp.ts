import { readFileOrInput } from '../shared/file-or-input.ts';
import { program, readOptions } from '../shared/options.ts';

/** Finds the first byte in which two files differ. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 's|quiet|silent', { status: 2 });
  const [left = '', right = '-'] = options.operands;
  const [x, y] = [yield* readFileOrInput(self, left), yield* readFileOrInput(self, right)];
  if (x === undefined || y === undefined) return 2;
  if (x === y) return 0;
  let at = 0;
  while (x[at] === y[at] && at < Math.min(x.length, y.length)) at++;
  const line = x.slice(0, at).split('\n').length;
  if (!options.has('s')) {
    if (at < Math.min(x.length, y.length)) yield* self.print(`${left} ${right} differ: byte ${at + 1}, line ${line}\n`);
    else
      yield* self.printError(`cmp: EOF on ${x.length < y.length ? left : right} after byte ${at}, line ${line - 1}\n`);
  }
  return 1;
});
