import { eachOperand } from '../shared/operands.ts';
import { NotEmulated, program, readOptions } from '../shared/options.ts';
import { lstat } from '../shared/paths.ts';
import { destination, sourcesAndTarget } from '../shared/sources-and-target.ts';

/** Makes symbolic links. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(
    self,
    's|symbolic f|force n|no-dereference t|target-directory= T|no-target-directory v|verbose',
  );
  if (options.operands.length === 1 && !options.has('t')) options.operands.push('.');
  const { sources, target } = sourcesAndTarget(self, name, options);
  if (!options.has('s')) throw new NotEmulated('a hard link', 'Use ln -s.');
  return yield* eachOperand(
    self,
    name,
    sources,
    (path) => `failed to create symbolic link '${destination(self, path, target)}'`,
    function* (path) {
      const isExact = options.has('T') || (options.has('n') && lstat(self, target)?.kind === 'symlink');
      const to = isExact ? target : destination(self, path, target);
      if (options.has('f') && lstat(self, to)) self.disk.remove(self.resolve(to));
      self.disk.symlink(path, self.resolve(to));
      if (options.has('v')) yield* self.print(`'${to}' -> '${path}'\n`);
    },
  );
});
