import { permits } from '../../host/process/execute.ts';
import { Errno, type Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { isBusybox } from '../shared/busybox.ts';
import { eachOperand } from '../shared/operands.ts';
import { Failure, program, readOptions, type Declared, type Options } from '../shared/options.ts';
import { below, copyAttributes, lstat } from '../shared/paths.ts';
import { destination, mayOverwrite, sourcesAndTarget } from '../shared/sources-and-target.ts';

const OPTIONS = `r|R|recursive a|archive p L|dereference P|d|no-dereference f|force n|no-clobber u|update i|interactive
  t|target-directory= T|no-target-directory v|verbose`;

function* copy(
  self: Process,
  from: string,
  to: string,
  followLink: boolean,
  options: Options<Declared<typeof OPTIONS>>,
): Co<void> {
  const files = self.disk;
  const [source, target] = [self.resolve(from), self.resolve(to)];
  const stat = files.stat(source, { followLink: followLink || /\/\.?$/.test(from) });
  const isFolder = stat.kind === 'directory';
  if (!isFolder && !(yield* mayOverwrite(self, 'cp', options, stat, to))) return;
  const there = lstat(self, to);
  if (options.has('v') && !(isFolder && there)) yield* self.print(`'${from}' -> '${to}'\n`);
  if (there && !isFolder && (stat.kind === 'symlink' || (options.has('f') && !permits(there, self.user, 2))))
    files.remove(target);
  if (stat.target !== undefined) return files.symlink(stat.target, target);
  // A file that is overwritten keeps its mode.
  const mode = files.exists(target) ? {} : { mode: stat.mode & ~self.umask };
  const code = files.program(source);
  if (code) files.writeProgram(target, code);
  else if (!isFolder) files.writeFile(target, source === '/dev/null' ? '' : files.readFile(source), mode);
  else {
    if (!there) files.mkdir(target, mode);
    for (const name of files.list(source))
      yield* copy(self, below(from, name), below(to, name), options.has('L'), options);
  }
  if (options.last('a', 'p')) copyAttributes(self, stat, target);
}

/** Copies files and directories. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(self, OPTIONS);
  const { sources, target } = sourcesAndTarget(self, name, options);
  const recursive = options.has('r') || options.has('a');
  const followLink = options.has('L') || !(recursive || options.has('P'));
  return yield* eachOperand(
    self,
    name,
    sources,
    (path) => `cannot stat '${path}'`,
    function* (path): Co<void> {
      const stat = self.disk.stat(self.resolve(path), { followLink });
      const to = options.has('T') ? target : destination(self, path, target);
      if (stat.kind === 'directory' && !recursive)
        throw new Failure(`${isBusybox(self) ? '' : '-r not specified; '}omitting directory '${path}'`);
      if (self.resolve(path) === self.resolve(to)) throw new Failure(`'${path}' and '${to}' are the same file`);
      if (stat.kind === 'directory' && self.resolve(to).startsWith(below(self.resolve(path), '')))
        throw new Failure(`cannot copy a directory, '${path}', into itself, '${to}'`);
      try {
        yield* copy(self, path, to, followLink, options);
      } catch (error) {
        if (!(error instanceof Errno)) throw error;
        if (error.code === 'ENOSPC' && stat.kind !== 'directory')
          throw new Failure(`${isBusybox(self) ? 'write error' : `error writing '${to}'`}: ${error.message}`);
        throw new Failure(
          `${isBusybox(self) ? `can't create '${to}'` : `cannot create regular file '${to}'`}: ${error.message}`,
        );
      }
    },
  );
});
