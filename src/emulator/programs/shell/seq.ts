import { Failure, NotEmulated, program, readOptions } from '../shared/options.ts';

/** The directive `%g`, with its width. */
const GENERAL = /%(\d*)g/;

/** Prints a sequence of numbers. */
export const main = program(function* (self) {
  // A negative number ends the options.
  const words = self.argv.slice(1).map((word) => word.replace(/^-[\d.]/, ' $&'));
  const options = yield* readOptions(self, 's|separator= w|equal-width f|format=', { args: words, stop: true });
  const [args, separator, wide] = [options.operands, options.value('s') ?? '\n', options.has('w')];
  if (args.length === 0) throw new Failure("missing operand\nTry 'seq --help' for more information.");
  for (const word of args)
    if (Number.isNaN(Number(word)) || word === '')
      throw new Failure(`invalid floating point argument: ‘${word}’\nTry 'seq --help' for more information.`);
  const format = options.value('f');
  if (format !== undefined && !GENERAL.test(format)) throw new NotEmulated(`the format ${format}`, 'Use %g.');
  const numbers = args.map(Number);
  const [first, step, last] =
    numbers.length === 1
      ? [1, 1, numbers[0] ?? 0]
      : numbers.length === 2
        ? [numbers[0] ?? 0, 1, numbers[1] ?? 0]
        : [numbers[0] ?? 0, numbers[1] ?? 1, numbers[2] ?? 0];
  if (step === 0)
    throw new Failure(`invalid Zero increment value: ‘${args[1]}’\nTry 'seq --help' for more information.`);
  const decimals = Math.max(...args.map((word) => word.split('.')[1]?.length ?? 0));
  const width = wide ? Math.max(...[first, last].map((n) => n.toFixed(decimals).length)) : 0;
  const count = Math.floor((last - first) / step + 1e-9);
  let out = '';
  for (let i = 0; i <= count; i++) {
    const number = (first + i * step).toFixed(decimals);
    out +=
      (format?.replace(GENERAL, (_, size: string) =>
        String(Number(number)).padStart(Number(size), size.startsWith('0') ? '0' : ' '),
      ) ?? number.padStart(width, '0')) + (i < count ? separator : '\n');
    if (out.length > 4_096) {
      yield* self.print(out);
      out = '';
    }
  }
  yield* self.print(out);
  return 0;
});
