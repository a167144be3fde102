import { readOperands } from '../shared/input.ts';
import { program, readOptions } from '../shared/options.ts';

/** Prints lines in reverse order. */
export const main = program(function* (self, name) {
  const { operands } = yield* readOptions(self, '');
  const { text, status } = yield* readOperands(self, name, operands);
  // A last line without a newline runs into the one that follows it, as in the real program.
  yield* self.print(
    text
      .split(/(?<=\n)/)
      .reverse()
      .join(''),
  );
  return status;
});
