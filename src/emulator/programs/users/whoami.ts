import { program, readOptions } from '../shared/options.ts';

/** Prints the user's name. */
export const main = program(function* (self) {
  yield* readOptions(self, '');
  yield* self.print(`${self.user.name}\n`);
  return 0;
});
