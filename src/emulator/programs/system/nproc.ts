import { program, readOptions } from '../shared/options.ts';

/** Prints the number of processors. */
export const main = program(function* (self) {
  // Every process may use all processors.
  yield* readOptions(self, '', { inert: 'all' });
  yield* self.print(`${self.host.cpus}\n`);
  return 0;
});
