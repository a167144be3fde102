import { Errno, type Process } from '../../host/index.ts';
import { program, readOptions } from '../shared/options.ts';

/** Prints the targets of links: `readlink` and `realpath`. */
export const main = program(function* (self, name) {
  const options = yield* readOptions(
    self,
    'f|canonicalize e|canonicalize-existing m|canonicalize-missing n|no-newline',
  );
  let status = 0;
  for (const path of options.operands) {
    try {
      const full = self.resolve(path);
      const canonical = name === 'realpath' || options.last('f', 'e', 'm');
      if (options.has('e')) self.space.files.stat(full);
      const target = canonical
        ? canonicalPath(self, full, options.has('m'))
        : self.space.files.stat(full, { followLink: false }).target;
      if (target === undefined) throw new Errno('EINVAL');
      yield* self.print(target + (options.has('n') ? '' : '\n'));
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
      if (name === 'realpath') yield* self.printError(`${name}: ${path}: ${error.message}\n`);
      status = 1;
    }
  }
  return status;
});

/** The last component may be missing, as for `readlink -f`, and with `anyMissing` so may the others. */
function canonicalPath(self: Process, path: string, anyMissing: boolean): string {
  const { files } = self.space;
  if (files.exists(path)) return files.realpath(path);
  const [, parent = '', name = ''] = /^(.*)\/([^/]*)$/.exec(path) ?? [];
  return `${(anyMissing ? canonicalPath(self, parent || '/', true) : files.realpath(parent || '/')).replace(/\/$/, '')}/${name}`;
}
