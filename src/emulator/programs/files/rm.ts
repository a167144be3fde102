import { Errno } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { isBusybox } from '../shared/busybox.ts';
import { kindText } from '../shared/file-mode.ts';
import { eachOperand, missingOperand } from '../shared/operands.ts';
import { Failure, program, readOptions } from '../shared/options.ts';
import { below, lstat } from '../shared/paths.ts';
import { confirmed } from '../shared/prompt.ts';

/** Removes files and directories. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, 'r|R|recursive f|force i v|verbose d|dir');
  if (options.operands.length === 0 && !options.has('f')) throw missingOperand(name);
  const recursive = options.has('r');
  const asks = options.last('i', 'f') === 'i';
  function* remove(path: string): Co<void> {
    const full = self.resolve(path);
    const stat = self.disk.stat(full, { followLink: false });
    const isFolder = stat.kind === 'directory';
    const entries = isFolder && recursive && (asks || options.has('v')) ? self.disk.list(full) : [];
    if (asks && entries.length > 0 && !(yield* confirmed(self, `rm: descend into directory '${path}'? `))) return;
    for (const entry of entries) yield* remove(below(path, entry));
    if (asks && !(yield* confirmed(self, `rm: remove ${kindText(stat)} '${path}'? `))) return;
    self.disk.remove(full, { recursive: recursive && !asks });
    if (options.has('v')) yield* self.print(`removed ${isFolder ? 'directory ' : ''}'${path}'\n`);
  }
  return yield* eachOperand(
    self,
    name,
    options.operands,
    (path) => `cannot remove '${path}'`,
    function* (path): Co<void> {
      const stat = lstat(self, path);
      if (!stat && options.has('f')) return;
      if (stat?.kind === 'directory' && !recursive && !options.has('d')) {
        if (isBusybox(self)) throw new Failure(`'${path}' is a directory`);
        throw new Errno('EISDIR');
      }
      if (self.resolve(path) === '/')
        throw new Failure(
          "it is dangerous to operate recursively on '/'\nrm: use --no-preserve-root to override this failsafe",
        );
      yield* remove(path);
    },
  );
});
