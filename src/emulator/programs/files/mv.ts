import { Errno } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { isBusybox } from '../shared/busybox.ts';
import { eachOperand } from '../shared/operands.ts';
import { Failure, program, readOptions } from '../shared/options.ts';
import { destination, mayOverwrite, sourcesAndTarget } from '../shared/sources-and-target.ts';

/** Moves or renames files. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(
    self,
    'f|force n|no-clobber u|update i|interactive t|target-directory= T|no-target-directory v|verbose',
  );
  const { sources, target } = sourcesAndTarget(self, name, options);
  return yield* eachOperand(
    self,
    name,
    sources,
    (path) => `cannot stat '${path}'`,
    function* (path): Co<void> {
      const stat = self.disk.stat(self.resolve(path), { followLink: false });
      const to = options.has('T') ? target : destination(self, path, target);
      if (self.resolve(path) === self.resolve(to)) throw new Failure(`'${path}' and '${to}' are the same file`);
      const isForced = options.last('f', 'n', 'i') === 'f' && !options.has('u');
      if (!isForced && !(yield* mayOverwrite(self, name, options, stat, to))) return;
      try {
        self.disk.rename(self.resolve(path), self.resolve(to));
      } catch (error) {
        if (!(error instanceof Errno)) throw error;
        throw new Failure(
          `${isBusybox(self) ? `can't rename '${path}'` : `cannot move '${path}' to '${to}'`}: ${error.message}`,
        );
      }
      if (options.has('v')) yield* self.print(`renamed '${path}' -> '${to}'\n`);
    },
  );
});
