import { Errno, type FileSystem, type MountEntry, type Stat } from '../../host/index.ts';
import { atoi } from '../api/parameters.ts';
import type { Daemon } from '../daemon.ts';
import type { Container, ContainerMount } from './container.ts';
import { mergedPath } from './mounts.ts';
import { runcFailure } from './runc.ts';

/* Puts a container's mounts in place, and words runc's errors for those that don't fit (recording 206). */

/** Something to mount: `source` is its path on the host, or `tmpfs`. */
export interface Mountable extends Pick<ContainerMount, 'device' | 'tree' | 'below'> {
  readonly source: string;
  readonly target: string;
  readonly readOnly: boolean;
  readonly isFile: boolean;
}

/** A volume, bind mount or tmpfs. */
export function mountableOf({ host }: Daemon, { point, device, tree, below }: ContainerMount): Mountable {
  const { files } = host.root;
  const source = point.Type === 'tmpfs' ? 'tmpfs' : point.Source;
  const isFile = point.Type === 'bind' && files.exists(source) && files.stat(source).kind !== 'directory';
  return { source, target: point.Destination, readOnly: !point.RW, isFile, device, tree, ...(below && { below }) };
}

/**
 * A task's secrets and configs, each read-only and in memory. References to the same object share a file, so the last
 * one's owner and mode apply (models moby daemon/container_operations_unix setupSecretDir).
 *
 * @throws Error for one that is gone, ApiError for an owner that is no number
 */
export function taskFilesOf({ host }: Daemon, { task, folder }: Container): Mountable[] {
  const files = task?.files ?? [];
  const last = new Map(files.map((file) => [file.id, file]));
  return files.map(({ path, content, id }) => {
    const { UID = '', GID = '', Mode = 0o444 } = last.get(id)?.target ?? {};
    const tree = host.fileTree(content(), { mode: Mode, uid: atoi(UID), gid: atoi(GID) });
    const device = { source: 'tmpfs', type: 'tmpfs' };
    return {
      source: `${folder}/mounts/secrets/${id}`,
      target: path,
      readOnly: true,
      isFile: true,
      device,
      tree: () => tree,
    };
  });
}

const pathOf = ({ target }: Mountable): string => target.replace(/(?<=.)\/+$/, '');
const depth = (mount: Mountable): number => pathOf(mount).split('/').length;

/**
 * Mounts from the top down, creates missing mount points, and then makes the root read-only if the container asks for that.
 *
 * @throws ApiError for a file on a folder or the other way round, and for a mount point that can't be created
 */
export function mountAll(daemon: Daemon, container: Container, files: FileSystem, mounts: readonly Mountable[]): void {
  for (const mount of mounts.toSorted((a, b) => depth(a) - depth(b))) {
    const target = pathOf(mount);
    if (target === '/') throw failure(container, mount, 'EBUSY');
    if (mount.isFile && daemon.host.olderRules?.has('containers are lenient')) removeIfEmpty(files, target);
    const covered = files.exists(target) ? files.stat(target) : undefined;
    const entry: MountEntry = { ...mount.device, target, readOnly: mount.readOnly, tree: mount.tree(covered) };
    try {
      // At the next start, a tmpfs takes its mode from this folder.
      if (!covered && mount.source === 'tmpfs') {
        files.mkdir(target, { parents: true });
        files.chmod(target, 0o1777);
      }
      for (const each of [entry, ...(mount.below?.() ?? [])]) files.mount(each);
    } catch (error) {
      throw error instanceof Errno ? failure(container, mount, error.code, covered) : error;
    }
  }
  if (container.hostConfig.ReadonlyRootfs) files.mount({ ...files.mountOf('/'), readOnly: true });
}

/** Older images lacked most of their empty folders, so a file could be mounted there. */
function removeIfEmpty(files: FileSystem, path: string): void {
  if (!files.exists(path) || files.stat(path).kind !== 'directory' || files.mountOf(path).target !== '/') return;
  if (files.list(path).length === 0) files.remove(path);
}

function failure(
  container: Container,
  { source, target, isFile }: Mountable,
  code: Errno['code'],
  covered?: Stat,
): Error {
  const failed = (problem: string, hint?: string): Error =>
    runcFailure(`error mounting ${JSON.stringify(source)} to rootfs at ${JSON.stringify(target)}: ${problem}`, hint);
  const creating = `create mountpoint for ${target} mount`;
  if (code === 'EBUSY') {
    const root = JSON.stringify(mergedPath(container, ''));
    return failed(`${creating}: mountpoint ${root} is on the top of rootfs ${root}`);
  }
  if (code !== 'ENOTDIR' && code !== 'EEXIST') {
    const call = isFile ? '' : `mkdirat ${mergedPath(container, target)}: `;
    return failed(`${creating}: make mountpoint "${target}": ${call}${new Errno(code).message.toLowerCase()}`);
  }
  const flags =
    source === 'tmpfs' ? `MS_NOSUID|MS_NODEV|MS_NOEXEC, data=mode=0${covered?.mode.toString(8)}` : 'MS_BIND|MS_REC';
  const attempt = covered
    ? `mount src=${source}, dst=${target}, dstFd=/proc/thread-self/fd/14, flags=${flags}`
    : `${creating}: lookup mountpoint target: securejoin.OpenInRoot ${target}: openat2 ${target}`;
  return failed(
    `${attempt}: not a directory`,
    ': Are you trying to mount a directory onto a file (or vice-versa)? Check if the specified host path exists and is the expected type',
  );
}
