import { program, readOptions } from '../shared/options.ts';

/** Prints the machine's architecture. */
export const main = program(function* (self) {
  yield* readOptions(self, '');
  yield* self.print('x86_64\n');
  return 0;
});
