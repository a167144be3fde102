import { ApiError } from '../../api/index.ts';
import { NetError } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import type { Container } from '../containers/container.ts';
import type { Daemon } from '../daemon.ts';
import { boundTo, wordsOf, type Volume } from './store.ts';

/* Volumes of the local driver that mount another file system: `--opt type=nfs --opt o=addr=… --opt device=:/share`.
 */

/** The words of the option `o` that are flags of the kernel. All other words go to the file system. */
const flags: Readonly<Record<string, number>> = {
  rw: 0,
  defaults: 0,
  ro: 0x1,
  nosuid: 0x2,
  nodev: 0x4,
  noexec: 0x8,
  sync: 0x10,
  noatime: 0x400,
  bind: 0x1000,
  rbind: 0x5000,
};

/** The ports of network file servers. */
const ports: Readonly<Record<string, number>> = { nfs: 2049, nfs4: 2049, cifs: 445 };

/**
 * Mounts a volume's device, as the daemon does before a container starts. No host of a lab serves files over the
 * network, so such volumes fail as if there were no server.
 *
 * @throws ApiError in the daemon's and the kernel's words (models moby volume/local, sys/mount)
 */
export function* mountVolume(daemon: Daemon, volume: Volume, container: Container): Co<void> {
  const problem = yield* problemOf(daemon, volume);
  if (problem === undefined) return mountOnHost(daemon, volume, container);
  const words = wordsOf(volume);
  const set = words.reduce((all, word) => all | (flags[word] ?? 0), 0);
  const data = words.filter((word) => flags[word] === undefined).join(',');
  const path = daemon.volumes.mountpoint(volume);
  const attempt = [
    `mount ${volume.options?.['device'] ?? ''}:${path}`,
    ...(set === 0 ? [] : [`flags: 0x${set.toString(16)}`]),
    ...(data === '' ? [] : [`data: ${data}`]),
  ].join(', ');
  throw new ApiError(
    500,
    `error while mounting volume '${path}': failed to mount local volume: ${attempt}: ${problem}`,
  );
}

/** A folder or tmpfs is mounted on the volume's directory while containers use it (recordings 157 and 159). */
function mountOnHost({ host, volumes }: Daemon, volume: Volume, { id }: Container): void {
  const { files } = host.root;
  const words = wordsOf(volume);
  const readOnly = words.includes('ro');
  const bound = boundTo(volume);
  if (bound !== undefined) {
    // Our mounts show wherever their directory does, so a folder that holds volumes would contain itself endlessly.
    if (/^\/(var(\/lib(\/docker(\/.*)?)?)?)?$/.test(files.realpath(bound))) return;
    volumes.acquire(volume, id, { ...files.mountOf(bound), readOnly, tree: files.subtree(bound) });
  } else if (volume.options?.['type'] === 'tmpfs') {
    const { size = '', mode, uid, gid } = Object.fromEntries(words.map((word) => word.split('=') as [string, string]));
    const [, count, unit = ''] = /^(\d+)([kmg]?)$/.exec(size.toLowerCase()) ?? [];
    const shown = {
      size: count && `${Math.ceil(Number(count) * 1024 ** ['k', 'm', 'g'].indexOf(unit))}k`,
      mode,
      uid,
      gid,
    };
    const options = [
      'relatime',
      ...Object.entries(shown).flatMap(([name, value]) => (value ? `${name}=${value}` : [])),
    ].join(',');
    const tree = host.makeTree({
      '/': { directory: true, mode: Number.parseInt(mode ?? '1777', 8), uid: Number(uid) || 0, gid: Number(gid) || 0 },
    });
    volumes.acquire(volume, id, { source: volume.options['device']!, type: 'tmpfs', readOnly, options, tree });
  }
}

function* problemOf({ host }: Daemon, volume: Volume): Co<string | undefined> {
  const bound = boundTo(volume);
  if (bound !== undefined) {
    if (!host.root.files.exists(bound)) return 'no such file or directory';
    return host.root.files.stat(bound).kind === 'directory' ? undefined : 'not a directory';
  }
  const port = ports[volume.options?.['type'] ?? ''];
  if (port === undefined) return undefined;
  const address = wordsOf(volume)
    .find((word) => word.startsWith('addr='))
    ?.slice(5);
  if (address === undefined) return 'invalid argument';
  const [ip] = host.root.lookup(address) ?? [];
  try {
    const connection = yield* host.plug.dial(ip ?? address, port);
    connection.close();
    return 'protocol not supported';
  } catch (error) {
    if (error instanceof NetError) return error.fault;
    throw error;
  }
}

/** Emits the events for a container's volumes that were mounted or unmounted. */
export function reportMounts({ volumes }: Daemon, { id, mounts }: Container, mounted: boolean): void {
  for (const { point } of mounts) {
    const volume = point.Type === 'volume' && volumes.find(point.Name ?? '');
    if (!volume) continue;
    const { Destination: destination, Propagation: propagation, RW } = point;
    const how = mounted ? { destination, propagation, 'read/write': String(RW) } : {};
    volumes.emit(volume, mounted ? 'mount' : 'unmount', { container: id, ...how });
  }
}
