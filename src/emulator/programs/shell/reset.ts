import { program, readOptions } from '../shared/options.ts';

/** Resets the terminal. */
export const main = program(function* (self) {
  yield* readOptions(self, '');
  yield* self.print('\x1bc');
  return 0;
});
