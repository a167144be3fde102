import { eachInput, Lines } from '../shared/input.ts';
import { oneOf, program, readOptions } from '../shared/options.ts';

/** Numbers lines. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(
    self,
    'b|body-numbering= w|number-width= s|number-separator= v|starting-line-number=',
  );
  const width = Number(options.value('w') ?? 6);
  const style = oneOf(options.value('b') ?? 't', ['a', 't'], '-b ');
  let count = Number(options.value('v') ?? 1);
  return yield* eachInput(self, name, options.operands, function* (file) {
    const lines = new Lines(file, self);
    for (let line = yield* lines.next(); line !== undefined; line = yield* lines.next())
      yield* self.print(
        line === '' && style === 't'
          ? `${' '.repeat(width + 1)}\n`
          : `${String(count++).padStart(width)}${options.value('s') ?? '\t'}${line}\n`,
      );
  });
});
