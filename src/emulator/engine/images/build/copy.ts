import { Errno, type FileSystem } from '../../../host/index.ts';
import { extract } from '../../../host/archives/tar-files.ts';
import { unpackArchive } from '../../../host/archives/tar.ts';
import { walk } from '../../containers/files.ts';
import { resolved } from './config.ts';
import { globSource } from './words.ts';

/** The sources of COPY and ADD: paths of a file system, with wildcards resolved. */
export interface Selection {
  readonly paths: readonly string[];
  /** A value that changes whenever the copied files change, for the build cache. */
  readonly material: string;
}

/** Thrown with the path of a source that does not exist. */
export class Missing extends Error {}

const join = (directory: string, name: string): string => `${directory === '/' ? '' : directory}/${name}`;
const baseOf = (path: string): string => path.split('/').at(-1) ?? '';

/** Finds the sources of a COPY or ADD. A pattern with wildcards may match nothing. Throws Missing. */
export function select(from: FileSystem, sources: readonly string[]): Selection {
  const paths = sources.flatMap((source) => {
    const path = resolved('/', source);
    if (from.exists(path)) return [path];
    if (!/[*?[]/.test(path)) throw new Missing(path);
    const fits = new RegExp(`^${globSource(path)}$`, 'u');
    return [...walk(from)].filter((each) => fits.test(each)).sort();
  });
  const material = paths.flatMap((path) => [path, ...describe(from, followed(from, path), '')]);
  return { paths, material: JSON.stringify(material) };
}

/** The path of the file that a link leads to. Links inside copied directories are copied as links. */
const followed = (files: FileSystem, path: string): string => (files.exists(path) ? files.realpath(path) : path);

function describe(from: FileSystem, path: string, shown: string): unknown[] {
  const { kind, mode, uid, gid, target } = from.stat(path, { followLink: false });
  const own = [shown, kind, mode, uid, gid, target, kind === 'file' ? from.readFile(path) : ''];
  const inner =
    kind === 'directory' ? from.list(path).flatMap((name) => describe(from, join(path, name), join(shown, name))) : [];
  return [own, ...inner];
}

interface CopyOptions {
  /** The new owner: `user` or `user:group`, as numbers or names. */
  readonly chown: string;
  /** The new permissions, in octal digits. */
  readonly chmod: string;
  /** Whether archives are unpacked, as ADD does. */
  readonly unpack: boolean;
}

/** Copies the selected files to a target; for a directory, its contents (models buildkit solver/llbsolver/file). */
export function copyAll(
  from: FileSystem,
  { paths }: Selection,
  to: FileSystem,
  place: string,
  options: CopyOptions,
): void {
  const owner = options.chown === '' ? undefined : ownerOf(to, options.chown);
  const mode = options.chmod === '' ? undefined : parseInt(options.chmod, 8);
  const directory = resolved('/', place);
  const own = (path: string, uid: number, gid: number): void =>
    owner ? to.chown(path, owner.uid, owner.gid) : to.chown(path, uid, gid);
  const ensure = (path: string): void => {
    if (path === '/' || path === '' || to.exists(path)) return;
    ensure(path.slice(0, path.lastIndexOf('/')));
    to.mkdir(path);
    own(path, 0, 0);
  };
  const put = (source: string, target: string): void => {
    const stat = from.stat(source, { followLink: false });
    if (stat.kind === 'directory') {
      const there = to.exists(target);
      if (there && to.stat(target).kind !== 'directory') throw new Errno('ENOTDIR');
      if (!there) {
        to.mkdir(target, { parents: true });
        to.chmod(target, mode ?? stat.mode);
        own(target, stat.uid, stat.gid);
      }
      for (const name of from.list(source)) put(join(source, name), join(target, name));
      return;
    }
    if (isLink(to, target) || (stat.kind === 'symlink' && to.exists(target))) to.remove(target);
    if (stat.kind === 'symlink') return to.symlink(stat.target ?? '', target);
    const program = from.program(source);
    if (program) to.writeProgram(target, program);
    else to.writeFile(target, from.readFile(source), { parents: true });
    to.chmod(target, mode ?? stat.mode);
    own(target, stat.uid, stat.gid);
  };
  for (const chosen of paths) {
    const path = followed(from, chosen);
    if (from.stat(path, { followLink: false }).kind === 'directory') {
      ensure(directory);
      for (const name of from.list(path)) put(join(path, name), join(directory, name));
      continue;
    }
    const archive = options.unpack && !from.program(path) ? unpackArchive(from.readFile(path)) : undefined;
    if (archive && archive.length > 0) {
      ensure(directory);
      extract(to, directory, archive);
      continue;
    }
    const inside = /(?:^|\/)\.?$/.test(place) || (to.exists(directory) && to.stat(directory).kind === 'directory');
    const target = inside ? join(directory, baseOf(chosen)) : directory;
    ensure(target.slice(0, target.lastIndexOf('/')));
    put(path, target);
  }
}

function isLink(files: FileSystem, path: string): boolean {
  try {
    return files.stat(path, { followLink: false }).kind === 'symlink';
  } catch (error) {
    if (error instanceof Errno) return false;
    throw error;
  }
}

/**
 * The user and group IDs for `user` or `user:group`, from these files' /etc/passwd and /etc/group. Throws Error for an
 * unknown name.
 */
export function ownerOf(files: FileSystem, text: string): { uid: number; gid: number } {
  const [user = '', group = user] = text.split(':');
  const find = (file: string, name: string, kind: string): string[] => {
    const rows = files.exists(file) ? files.readFile(file).split('\n') : [];
    const row = rows.map((line) => line.split(':')).find((fields) => fields[0] === name);
    if (!row) throw new Error(`unable to find ${kind} ${name}: no matching entries in ${baseOf(file)} file`);
    return row;
  };
  const row = /^\d+$/.test(user) ? undefined : find('/etc/passwd', user, 'user');
  const uid = Number(row ? row[2] : user);
  if (!text.includes(':')) return { uid, gid: Number(row ? row[3] : user) };
  return { uid, gid: Number(/^\d+$/.test(group) ? group : find('/etc/group', group, 'group')[2]) };
}
