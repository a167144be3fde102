import { linesOf, readOperands } from '../shared/input.ts';
import { program, readOptions } from '../shared/options.ts';

/** Prints lines in reverse order. */
export const main = program(function* (self, name) {
  const { operands } = yield* readOptions(self, '');
  const { text, status } = yield* readOperands(self, name, operands);
  yield* self.print(
    linesOf(text)
      .reverse()
      .map((line) => `${line}\n`)
      .join(''),
  );
  return status;
});
