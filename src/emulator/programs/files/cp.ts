import { Errno, type Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { isBusybox } from '../shared/busybox.ts';
import { eachOperand } from '../shared/operands.ts';
import { Failure, getopt, program } from '../shared/options.ts';
import { destination, sourcesAndTarget } from '../shared/sources-and-target.ts';

function copyTree(self: Process, from: string, to: string): void {
  const files = self.disk;
  const stat = files.stat(from, { followLink: false });
  if (stat.kind === 'directory') {
    if (!files.exists(to)) files.mkdir(to, { mode: stat.mode & 0o7777 });
    for (const name of files.list(from)) copyTree(self, `${from}/${name}`, `${to}/${name}`);
  } else if (stat.kind === 'symlink') files.symlink(stat.target ?? '', to);
  else copyFile(self, from, to);
}

function copyFile(self: Process, from: string, to: string): void {
  const files = self.disk;
  const code = files.program(from);
  if (code) files.writeProgram(to, code);
  else files.writeFile(to, files.readFile(from), { mode: files.stat(from).mode & 0o7777 });
}

/** Copies files and directories. */
export const main = program(function* (self, name) {
  const options = getopt(self.argv, 'rRafpvn', { recursive: 'r', archive: 'a', force: 'f', verbose: 'v' });
  const { sources, target } = sourcesAndTarget(self, name, options.operands, 'copy');
  const recursive = ['r', 'R', 'a'].some((letter) => options.has(letter));
  return yield* eachOperand(
    self,
    name,
    sources,
    (path) => `cannot stat '${path}'`,
    function* (path): Co<void> {
      const stat = self.disk.stat(self.resolve(path));
      const to = destination(self, path, target);
      if (stat.kind === 'directory' && !recursive)
        throw new Failure(`${isBusybox(self) ? '' : '-r not specified; '}omitting directory '${path}'`);
      if (self.resolve(path) === self.resolve(to)) throw new Failure(`'${path}' and '${to}' are the same file`);
      try {
        if (stat.kind === 'directory') copyTree(self, self.resolve(path), self.resolve(to));
        else copyFile(self, self.resolve(path), self.resolve(to));
      } catch (error) {
        if (!(error instanceof Errno)) throw error;
        if (error.code === 'ENOSPC' && stat.kind !== 'directory')
          throw new Failure(`${isBusybox(self) ? 'write error' : `error writing '${to}'`}: ${error.message}`);
        throw new Failure(
          `${isBusybox(self) ? `can't create '${to}'` : `cannot create regular file '${to}'`}: ${error.message}`,
        );
      }
      if (options.has('v')) yield* self.print(`'${path}' -> '${to}'\n`);
    },
  );
});
