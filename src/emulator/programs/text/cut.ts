import { eachInput, Lines } from '../shared/input.ts';
import { Failure, NotEmulated, program, readOptions } from '../shared/options.ts';

/** `1,3-5,7-` as a test of positions counted from 1. */
function ranges(list: string): (n: number) => boolean {
  const parts = list.split(',').map((part) => {
    const m = /^(\d*)(-?)(\d*)$/.exec(part);
    if (!m || part === '-' || part === '')
      throw new Failure(`invalid field value ‘${part}’\nTry 'cut --help' for more information.`);
    const from = Number(m[1] || 1);
    return [from, m[2] ? Number(m[3] || Infinity) : from] as const;
  });
  return (n) => parts.some(([from, to]) => n >= from && n <= to);
}

/** Prints parts of each line. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(
    self,
    'd|delimiter= f|fields= c|characters= b|bytes= s|only-delimited complement output-delimiter=',
  );
  const characters = options.value('c') ?? options.value('b');
  const list = characters ?? options.value('f');
  if (list === undefined)
    throw new Failure(
      "you must specify a list of bytes, characters, or fields\nTry 'cut --help' for more information.",
    );
  const delimiter = options.value('d') ?? '\t';
  if (delimiter.length > 1)
    throw new Failure("the delimiter must be a single character\nTry 'cut --help' for more information.");
  if (characters !== undefined && options.has('output-delimiter'))
    throw new NotEmulated('--output-delimiter without -f');
  const test = ranges(list);
  const wanted = (n: number): boolean => test(n) !== options.has('complement');
  return yield* eachInput(self, name, options.operands, function* (file) {
    const lines = new Lines(file, self);
    for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next()) {
      if (characters !== undefined) yield* self.print(`${[...line].filter((_, i) => wanted(i + 1)).join('')}\n`);
      else if (!line.includes(delimiter)) yield* self.print(options.has('s') ? '' : `${line}\n`);
      else
        yield* self.print(
          `${line
            .split(delimiter)
            .filter((_, i) => wanted(i + 1))
            .join(options.value('output-delimiter') ?? delimiter)}\n`,
        );
    }
  });
});
