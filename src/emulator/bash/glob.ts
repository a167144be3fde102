import { Errno, type FileSystem, type Process } from '../host/index.ts';
import { isPattern, unescapePattern, wholePattern } from '../text/pattern.ts';

/** The cost of matching a name. Compiling the pattern costs as much as ten. */
const ENTRY_STEPS = 10;

/** The paths that match a pattern, sorted. Relative patterns give relative paths. With `hidden`, `*` matches a leading dot. */
export function glob(self: Process, pattern: string, hidden: boolean): string[] {
  const segments = pattern.split('/');
  let found = [''];
  segments.forEach((segment, i) => {
    const last = i === segments.length - 1;
    if (i > 0) found = found.map((path) => `${path}/`);
    found = found.flatMap((path) => step(self, path, segment, last, hidden));
  });
  return found.filter((path) => path !== '').sort();
}

function step(self: Process, base: string, segment: string, last: boolean, hidden: boolean): string[] {
  const files = self.space.files;
  if (!isPattern(segment)) {
    const path = base + unescapePattern(segment);
    return path === '' || exists(files, self.resolve(path)) ? [path] : [];
  }
  const name = wholePattern(segment);
  const entries = names(files, self.resolve(base || '.'));
  self.clock.budget.spend(ENTRY_STEPS * (entries.length + 10));
  return entries
    .filter((entry) => (hidden || segment.startsWith('.') || !entry.startsWith('.')) && name.test(entry))
    .map((entry) => base + entry)
    .filter((path) => last || isDirectory(files, self.resolve(path)));
}

function exists(files: FileSystem, path: string): boolean {
  try {
    files.stat(path, { followLink: false });
    return true;
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    return false;
  }
}

/** Whether a path is a directory (or a link to one). */
export function isDirectory(files: FileSystem, path: string): boolean {
  try {
    return files.stat(path).kind === 'directory';
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    return false;
  }
}

/** The entries of a directory; none if it cannot be read. */
export function names(files: FileSystem, path: string): string[] {
  try {
    return files.list(path);
  } catch (error) {
    if (!(error instanceof Errno)) throw error;
    return [];
  }
}
