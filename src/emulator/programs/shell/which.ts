import { program, readOptions } from '../shared/options.ts';
import { below, lstat } from '../shared/paths.ts';

/** Prints the path of a command. */
export const main = program(function* (self) {
  const options = yield* readOptions(self, 'a');
  let status = 0;
  for (const name of options.operands) {
    let path: string | undefined;
    try {
      path = self.which(name);
    } catch {
      path = undefined;
    }
    if (path === undefined) status = 1;
    else if (options.has('a') && !name.includes('/')) {
      const places = (self.env.get('PATH') ?? '').split(':').map((folder) => below(folder, name));
      for (const each of new Set([path, ...places.filter((place) => lstat(self, place))]))
        yield* self.print(`${each}\n`);
    } else yield* self.print(`${path}\n`);
  }
  return status;
});
