import { eachInput } from '../shared/input.ts';
import { Failure, program, readOptions } from '../shared/options.ts';

/** Wraps long lines. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, 'w|width= s|spaces');
  const given = options.value('w') ?? '80';
  const width = Number(given);
  if (!/^\d+$/.test(given)) throw new Failure(`invalid number of columns: '${given}'`);
  if (width === 0) throw new Failure(`invalid number of columns: '${given}': Numerical result out of range`);
  const pattern = new RegExp(
    options.has('s') && width > 1 ? `.{1,${String(width - 1)}}\\s|.{1,${String(width)}}` : `.{1,${String(width)}}`,
    'gu',
  );
  const folded = (line: string): string => (line.match(pattern) ?? ['']).join('\n');
  return yield* eachInput(self, name, options.operands, function* (file) {
    // The last, incomplete piece. A line may be endless, as that of /dev/urandom.
    let rest = '';
    for (let data = yield* file.read(); data !== ''; data = yield* file.read()) {
      const text = (rest + data).split('\n').map(folded).join('\n');
      rest = text.slice(text.lastIndexOf('\n') + 1);
      yield* self.print(text.slice(0, text.length - rest.length));
    }
    yield* self.print(rest);
  });
});
