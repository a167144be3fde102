import { ApiError } from '../../api/index.ts';
import { Errno, type FileSystem, type Stat } from '../../host/index.ts';
import { entriesOf, extract } from '../../host/archives/tar-files.ts';
import { packArchive, unpackArchive, type ArchiveEntry } from '../../host/archives/tar.ts';
import { rfc3339 } from '../../sim/index.ts';
import { flag } from '../api/query.ts';
import type { Answer, Call } from '../api/call.ts';
import type { Daemon } from '../daemon.ts';
import { reportMounts } from '../volumes/mount.ts';
import { withLayers } from './changes.ts';
import type { Container } from './container.ts';
import { etcFiles } from './etc-files.ts';
import { mountableOf, mountAll } from './mounting.ts';

/**
 * A container's files with its volumes, whether it runs or not. The daemon mounts them again for each request, without
 * what is only in memory: secrets, configs, tmpfs and /proc (recording 207).
 */
function withFiles<T>(daemon: Daemon, container: Container, use: (files: FileSystem) => T): T {
  reportMounts(daemon, container, true);
  try {
    const running = container.space?.files;
    if (running && daemon.host.olderRules?.has('containers are lenient')) return use(running);
    return withLayers(daemon, container, (files, { limitedFiles }) => {
      for (const { target } of files.mounts.slice(1)) files.unmount(target);
      const onDisk = container.mounts.filter(({ point }) => point.Type !== 'tmpfs');
      for (const entry of running?.mounts ?? [])
        if (etcFiles.includes(entry.target) && entry.type !== 'tmpfs') files.mount(entry);
      mountAll(
        daemon,
        container,
        files,
        onDisk.map((mount) => mountableOf(daemon, mount)),
      );
      return use(limitedFiles);
    });
  } finally {
    reportMounts(daemon, container, false);
  }
}

const report = (daemon: Daemon, container: Container, action: string): void =>
  daemon.events.emit('container', action, container.id, container.attributes());

const notFound = (path: string, container: string): ApiError =>
  new ApiError(404, `Could not find the file ${path} in container ${container}`);

const absolute = (path: string): string => `/${path.replace(/^\/+/, '')}`;
const baseOf = (path: string): string => path.replace(/\/+$/, '').split('/').at(-1) ?? '';

/** The file's mode as Go's os.FileMode, which the header X-Docker-Container-Path-Stat contains. */
function goMode({ kind, mode }: Stat): number {
  const bits = { directory: 0x8000_0000, symlink: 0x0800_0000, device: 0x0420_0000, socket: 0x0100_0000 };
  return (mode & 0o777) + (kind in bits ? bits[kind as keyof typeof bits] : 0);
}

const statHeader = 'x-docker-container-path-stat';

function statOf(files: FileSystem, path: string, asked: string): string {
  const stat = files.stat(path, { followLink: false });
  const linkTarget = stat.kind === 'symlink' ? files.realpath(path) : '';
  return btoa(
    JSON.stringify({
      name: baseOf(asked) || '/',
      size: stat.size,
      mode: goMode(stat),
      mtime: rfc3339(stat.mtime),
      linkTarget,
    }),
  );
}

/**
 * HEAD and GET /containers/{id}/archive: the properties of a path, and for GET also the file or directory as an
 * archive.
 */
function readArchive(daemon: Daemon, container: Container, { id, query }: Call, whole: boolean): Answer {
  const asked = query.get('path') ?? '';
  if (asked === '') throw new ApiError(400, 'missing path in request');
  const path = absolute(asked);
  return withFiles(daemon, container, (files) => {
    try {
      const headers = { 'content-type': 'application/x-tar', [statHeader]: statOf(files, path, asked) };
      if (!whole) return { status: 200, headers };
      report(daemon, container, 'archive-path');
      const name = /(^|\/)\.$/.test(asked) || path === '/' ? '' : baseOf(path);
      const real = files.realpath(path);
      const body = packArchive(entriesOf(files, name === '' ? real : path, name), { ownerNames: false });
      return { status: 200, headers, body };
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
      throw notFound(asked, id);
    }
  });
}

/** PUT /containers/{id}/archive: unpacks the body in a directory (models moby daemon/archive_unix). */
function writeArchive(daemon: Daemon, container: Container, call: Call): Answer {
  const asked = call.query.get('path') ?? '';
  const path = absolute(asked);
  const entries = typeof call.body === 'string' ? unpackArchive(call.body) : undefined;
  return withFiles(daemon, container, (files): Answer => {
    if (!files.exists(path)) throw notFound(asked, call.id);
    if (files.stat(path).kind !== 'directory') throw new ApiError(400, 'extraction point is not a directory');
    if (!entries) throw new ApiError(400, 'Error processing tar file(exit status 1): archive/tar: invalid tar header');
    // The daemon removes a file before it writes the new one, and a mount point can't be removed.
    const isMounted = (name: string): boolean =>
      files.mounts.some(({ target }) => target === `${files.realpath(path).replace(/\/$/, '')}/${name}`);
    const busy = entries.find(({ kind, name }) => kind !== 'directory' && isMounted(name));
    if (busy) throw new ApiError(500, `RemoveAll ${busy.name}: device or resource busy`);
    // A secret or config is mounted only in the container, which loses the mount with the file below it.
    const covered = entries
      .map(({ name }) => `${path.replace(/\/$/, '')}/${name}`)
      .filter((file) => container.task?.files.some((each) => each.path === file));
    const owned = flag(call.query, 'copyUIDGID');
    try {
      for (const file of covered) if (files.exists(file)) files.remove(file);
      extract(files, path, owned ? entries : entries.map((entry) => ({ ...entry, uid: 0, gid: 0 })));
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
      if (error.code !== 'EROFS') throw new ApiError(500, error.message.toLowerCase());
      const mounted = files.mounts.some(({ target }) => target !== '/' && path.startsWith(target));
      throw new ApiError(403, `${mounted ? 'mounted volume' : 'container rootfs'} is marked read-only`);
    }
    report(daemon, container, 'extract-to-dir');
    return { status: 200 };
  });
}

/**
 * GET /containers/{id}/export: the whole file system, without volumes. Each program is exported as a text that
 * identifies it, so that an import can restore the program.
 */
function exportFiles(daemon: Daemon, container: Container): Answer {
  const standIn = (files: FileSystem, entry: ArchiveEntry): ArchiveEntry => {
    const program = entry.kind === 'file' ? files.program(`/${entry.name}`) : undefined;
    if (!program) return entry;
    const content = `\u007fELF ${container.image.id} ${entry.name}`;
    daemon.registry.programs.set(content, program);
    return { ...entry, content };
  };
  report(daemon, container, 'export');
  return {
    status: 200,
    headers: { 'content-type': 'application/x-tar' },
    body: withLayers(daemon, container, (files) =>
      packArchive(entriesOf(files, '/', '').map((entry) => standIn(files, entry))),
    ),
  };
}

/** Answers the routes that carry tar archives: /archive and /export. */
export function archive(daemon: Daemon, container: Container, call: Call, method: string, path: string): Answer {
  if (path === '/export') return exportFiles(daemon, container);
  return method === 'PUT'
    ? writeArchive(daemon, container, call)
    : readArchive(daemon, container, call, method === 'GET');
}
