import { program, readOptions } from '../shared/options.ts';

/** Prints the working directory. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'L|logical P|physical');
  yield* self.print(`${options.last('L', 'P') === 'L' ? self.cwd : self.space.files.realpath(self.cwd)}\n`);
  return 0;
});
