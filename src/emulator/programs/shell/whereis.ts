import { program, readOptions } from '../shared/options.ts';

/** Prints the paths of a program's files. */
export const main = program(function* (self) {
  // There are no manual pages or sources to leave out.
  for (const name of (yield* readOptions(self, '', { inert: 'b' })).operands) {
    const places = ['/usr/bin', '/usr/sbin', '/usr/local/bin', '/etc'].map((place) => `${place}/${name}`);
    yield* self.print(`${[`${name}:`, ...places.filter((path) => self.space.files.exists(path))].join(' ')}\n`);
  }
  return 0;
});
