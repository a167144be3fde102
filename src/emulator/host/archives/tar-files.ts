import type { ArchiveEntry } from './tar.ts';
import type { FileSystem, TreeSource } from '../index.ts';

const join = (directory: string, name: string): string => `${directory === '/' ? '' : directory}/${name}`;

/** The archive entries of a file, or of a directory with its content; `name` replaces the path. */
export function entriesOf(files: FileSystem, path: string, name: string, owners = true): ArchiveEntry[] {
  const stat = files.stat(path, { followLink: false });
  const kind = stat.kind === 'directory' || stat.kind === 'symlink' ? stat.kind : 'file';
  if (stat.kind === 'device' || stat.kind === 'socket') return [];
  const entry: ArchiveEntry = {
    name,
    kind,
    mode: stat.mode,
    uid: owners ? stat.uid : 0,
    gid: owners ? stat.gid : 0,
    mtime: Math.floor(stat.mtime / 1e6),
    content: kind === 'file' ? files.readFile(path) : '',
    target: stat.target ?? '',
  };
  if (kind !== 'directory') return [entry];
  const children = files.list(path).flatMap((child) => entriesOf(files, join(path, child), join(name, child), owners));
  return name === '' ? children.map((each) => ({ ...each, name: each.name.slice(1) })) : [entry, ...children];
}

/** Extracts an archive into an existing directory. Throws Errno. */
export function extract(files: FileSystem, directory: string, entries: readonly ArchiveEntry[]): void {
  for (const { name, kind, content, mode, uid, gid, target, mtime } of entries) {
    const path = join(directory, name);
    if (kind === 'directory') {
      if (!files.exists(path)) files.mkdir(path, { parents: true, mode });
      files.chown(path, uid, gid);
      files.chmod(path, mode);
      continue;
    }
    if (kind === 'symlink') {
      if (files.exists(path)) files.remove(path);
      files.symlink(target, path);
      continue;
    }
    files.writeFile(path, content, { parents: true });
    files.chmod(path, mode);
    files.chown(path, uid, gid);
    files.touch(path, mtime * 1e6);
  }
}

/** All files of a file system, programs included, as input for `Host.makeTree`; the content of mounts is left out. */
export function sourceOf(files: FileSystem, top = '/'): TreeSource {
  const source: Record<string, TreeSource[string]> = {};
  const mounted = new Set(files.mounts.map(({ target }) => target));
  const visit = (path: string, shown: string): void => {
    for (const name of files.list(path)) {
      const [from, to] = [join(path, name), join(shown, name)];
      const { kind, mode, uid, gid, target = '' } = files.stat(from, { followLink: false });
      const program = kind === 'program' ? files.program(from) : undefined;
      if (kind === 'symlink') source[to] = { link: target };
      else if (kind === 'directory') {
        source[to] = { directory: true, mode, uid, gid };
        if (!mounted.has(from)) visit(from, to);
      } else if (program) source[to] = program;
      else if (kind === 'file') source[to] = { content: files.readFile(from), mode, uid, gid };
    }
  };
  visit(top, '/');
  return source;
}
