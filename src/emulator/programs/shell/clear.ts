import { program, readOptions } from '../shared/options.ts';

/** Clears the screen. */
export const main = program(function* (self) {
  yield* readOptions(self, '');
  yield* self.print('\x1b[H\x1b[2J\x1b[3J');
  return 0;
});
