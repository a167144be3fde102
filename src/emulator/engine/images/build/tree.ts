import { utf8Length, type FileSystem, type TreeSource } from '../../../host/index.ts';
import { sourceOf } from '../../../host/archives/tar-files.ts';
import type { Daemon } from '../../daemon.ts';

/** A file, link, directory or program of a step's result. */
type Entry = TreeSource[string];

/** The size of a program, as `ls` prints it. */
const programSize = 43_808;

/** A file system with only these files, without those that the kernel mounts for programs. */
export function open(daemon: Daemon, source: TreeSource): FileSystem {
  const { files } = daemon.host.createSpace({ id: 'build', hostname: '', root: daemon.host.makeTree(source) });
  for (const { target } of files.mounts.slice(1)) {
    files.unmount(target);
    if (!(target in source) && files.list(target).length === 0) files.remove(target);
  }
  return files;
}

/** Calls `work` with a file system of these files, and returns the changed files. */
export function changed(daemon: Daemon, source: TreeSource, work: (files: FileSystem) => void): TreeSource {
  const files = open(daemon, source);
  work(files);
  return sourceOf(files);
}

const sizeOf = (entry: Entry): number =>
  typeof entry === 'function'
    ? programSize
    : typeof entry === 'string'
      ? utf8Length(entry)
      : 'content' in entry
        ? utf8Length(entry.content)
        : 0;

function same(a: Entry | undefined, b: Entry): boolean {
  if (a === b) return true;
  if (typeof a !== 'object' || typeof b !== 'object') return false;
  const [one, other] = [a, b] as Readonly<Record<string, unknown>>[];
  return Object.entries(other as object).every(([key, value]) => one?.[key] === value);
}

/**
 * The total size of the installed packages according to the package lists. The emulated programs are smaller, and most
 * files of the packages are missing.
 */
function packagesSize(files: TreeSource): number {
  const sum = (path: string, size: RegExp, unit: number): number => {
    const entry = files[path];
    const text = typeof entry === 'object' && 'content' in entry ? entry.content : '';
    return [...text.matchAll(size)].reduce((total, [, amount]) => total + Number(amount) * unit, 0);
  };
  return (
    sum('/var/lib/dpkg/status', /^Installed-Size: (\d+)$/gm, 1000) + sum('/lib/apk/db/installed', /^I:(\d+)$/gm, 1)
  );
}

/** The size of the files that a step added or changed, in bytes. */
export function layerSize(before: TreeSource, after: TreeSource): number {
  const packages = Math.max(0, packagesSize(after) - packagesSize(before));
  return Object.entries(after).reduce(
    (sum, [path, entry]) => sum + (same(before[path], entry) ? 0 : sizeOf(entry)),
    packages,
  );
}
