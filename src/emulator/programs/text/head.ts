import { countOf, openError, showsNames, withCount } from '../shared/head-and-tail.ts';
import { eachInput, Lines, linesOf } from '../shared/input.ts';
import { program, readOptions } from '../shared/options.ts';

/** Prints the first lines of files. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, 'n|lines= c|bytes= q|quiet|silent v|verbose', {
    args: withCount(self.argv.slice(1)),
  });
  const bytes = options.value('c');
  const spec = bytes ?? options.value('n') ?? '10';
  const count = countOf(spec, bytes === undefined ? 'lines' : 'bytes');
  let first = true;
  return yield* eachInput(
    self,
    name,
    options.operands,
    function* (file, path) {
      if (showsNames(options, options.operands)) {
        yield* self.print(`${first ? '' : '\n'}==> ${path === '-' ? 'standard input' : path} <==\n`);
        first = false;
      }
      if (spec.startsWith('-')) {
        const text = yield* self.readAll(file);
        if (bytes !== undefined) return yield* self.print(text.slice(0, Math.max(0, text.length - count)));
        return yield* self.print(
          linesOf(text)
            .slice(0, -count || undefined)
            .map((line) => `${line}\n`)
            .join(''),
        );
      }
      if (bytes !== undefined) {
        for (let left = count; left > 0;) {
          const data = yield* file.read(left);
          if (data === '') return;
          left -= data.length;
          yield* self.print(data);
        }
        return;
      }
      const lines = new Lines(file, self);
      for (let i = 0; i < count; i++) {
        const line = yield* lines.next();
        if (line === undefined) return;
        yield* self.print(line + (lines.complete ? '\n' : ''));
      }
    },
    openError,
  );
});
