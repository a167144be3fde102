import { program, readOptions } from '../shared/options.ts';

/** Has no effect, because files are written at once. */
export const main = program(function* (self) {
  yield* readOptions(self, '', { inert: 'd|data f|file-system' });
  return 0;
});
