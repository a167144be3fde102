import { ApiError, type ContainerCreate, type Mount } from '../../api/index.ts';
import { PAGE, type FileSystem, type MountEntry, type Space } from '../../host/index.ts';
import type { Daemon } from '../daemon.ts';
import { createVolume } from '../volumes/create.ts';
import { anonymousLabel } from '../volumes/store.ts';
import type { Container, ContainerMount } from './container.ts';
import type { EngineEvent } from '../trace-events.ts';

/** The device that `mount` shows for everything on the host's disk. */
export const diskDevice = { type: 'ext4', source: '/dev/sda1' } as const;

/** A tmpfs's options as the kernel shows them; the kernel omits the default mode 1777. */
function tmpfsOptions({ SizeBytes, Mode }: NonNullable<Mount['TmpfsOptions']> = {}): string {
  const size = SizeBytes ? `,size=${(Math.ceil(SizeBytes / PAGE) * PAGE) / 1024}k` : '';
  return `nosuid,nodev,noexec,relatime${size}${Mode && Mode !== 0o1777 ? `,mode=${Mode.toString(8)}` : ''}`;
}

/** The error for an invalid mount. */
export const invalid = (type: string, problem: string): ApiError =>
  new ApiError(400, `invalid mount config for type "${type}": ${problem}`);

/** The kinds of propagation of a bind mount. */
export const propagations = ['private', 'rprivate', 'slave', 'rslave', 'shared', 'rshared'];

/** A mount as the API has it, or with the owner that only `--tmpfs` can name. */
export type WantedMount = Mount & { owner?: { uid: number; gid: number } };

/** Reads the mounts that only `docker run` can request: `-v`, `--tmpfs`, and the mounts of other containers. */
export type MountReader = (
  daemon: Daemon,
  body: ContainerCreate,
) => {
  own: WantedMount[];
  borrowed: ContainerMount[];
  ofImage?: (daemon: Daemon, mount: Mount) => ContainerMount;
};

/** The mounts that a request and its image define (models moby volume/mounts, daemon/volumes_unix). */
export function resolveMounts(
  daemon: Daemon,
  body: ContainerCreate,
  imageVolumes: readonly string[],
  read?: MountReader,
): ContainerMount[] {
  const driver = body.HostConfig?.VolumeDriver ? { DriverConfig: { Name: body.HostConfig.VolumeDriver } } : {};
  const { own, borrowed, ofImage }: ReturnType<MountReader> = read?.(daemon, body) ?? { own: [], borrowed: [] };
  const wanted: WantedMount[] = [...own, ...(body.HostConfig?.Mounts ?? [])];
  const targets = new Set<string>();
  for (const mount of wanted) {
    if (targets.has(mount.Target)) throw new ApiError(400, `Duplicate mount point: ${mount.Target}`);
    targets.add(mount.Target);
  }
  const lent = new Set(borrowed.map(({ point }) => point.Destination));
  for (const Target of [...Object.keys(body.Volumes ?? {}), ...imageVolumes])
    if (!targets.has(Target) && !lent.has(Target)) {
      targets.add(Target);
      // runc resolves a relative target from the root.
      wanted.push({ Type: 'volume', Target: Target.replace(/^(?!\/)/, '/'), VolumeOptions: driver });
    }
  const kept = borrowed.filter(({ point }) => !targets.has(point.Destination));
  // Mounts are made from the top down, regardless of the order in which they were given.
  return [...kept, ...wanted.map((mount) => resolveMount(daemon, mount, ofImage))].sort((a, b) => depth(a) - depth(b));
}

const depth = (mount: ContainerMount): number => mount.point.Destination.split('/').length;

/** The engine's error for a mount target; undefined if the target is valid. */
export function targetProblem(target: string): string | undefined {
  if (isRoot(target)) return "invalid specification: destination can't be '/'";
  return target.startsWith('/') ? undefined : `invalid mount path: '${target}' mount path must be absolute`;
}

/** Whether a path is another notation of the root. */
function isRoot(path: string): boolean {
  let depth = 0;
  for (const part of path.split(/[/\\]/))
    if (part === '..') depth = Math.max(0, depth - 1);
    else if (part !== '' && part !== '.') depth++;
  return depth === 0 && /^[/\\]/.test(path);
}

/** Whether a relative path stays within its starting directory. */
const isLocal = (path: string): boolean => !path.startsWith('/') && !/^(\.\/)*\.\.(\/|$)/.test(path);

function resolveMount(daemon: Daemon, mount: WantedMount, ofImage: ReturnType<MountReader>['ofImage']): ContainerMount {
  const { Type, Source = '', Target } = mount;
  const problem = Target === '' ? 'field Target must not be empty' : targetProblem(Target);
  if (problem) throw invalid(Type, problem);
  const RW = !mount.ReadOnly;
  switch (Type) {
    case 'bind': {
      const { files } = daemon.host.root;
      if (Source === '') throw invalid(Type, 'field Source must not be empty');
      if (!Source.startsWith('/')) throw invalid(Type, `invalid mount path: '${Source}' mount path must be absolute`);
      if (!files.exists(Source)) {
        if (!mount.BindOptions?.CreateMountpoint) {
          daemon.clock.trace?.record<EngineEvent>({ kind: 'obstacle', lacks: 'path', path: Source });
          throw invalid(Type, `bind source path does not exist: ${Source}`);
        }
        files.mkdir(Source, { parents: true });
      }
      const Propagation = mount.BindOptions?.Propagation || 'rprivate';
      if (!propagations.includes(Propagation)) throw invalid(Type, `invalid propagation mode: ${Propagation}`);
      return {
        point: { Type, Source, Destination: Target, Mode: '', RW, Propagation },
        anonymous: false,
        populate: false,
        device: diskDevice,
        tree: () => files.subtree(Source),
        below: () => mountsBelow(files, mount),
      };
    }
    case 'volume': {
      const anonymous = Source === '';
      const { Subpath = '' } = mount.VolumeOptions ?? {};
      if (Subpath !== '' && anonymous) throw invalid(Type, 'must not set Subpath when using anonymous volumes');
      if (!isLocal(Subpath)) throw invalid(Type, 'subpath must be a relative path within the volume');
      if (anonymous && !RW) throw invalid(Type, 'must not set ReadOnly mode when using anonymous volumes');
      const volume = createVolume(daemon, {
        name: anonymous ? daemon.chance.hex('volume', 'anonymous') : Source,
        driver: mount.VolumeOptions?.DriverConfig?.Name ?? 'local',
        labels: mount.VolumeOptions?.Labels ?? (anonymous ? anonymousLabel : null),
        options: mount.VolumeOptions?.DriverConfig?.Options ?? null,
        anonymous,
      });
      return {
        point: {
          Type,
          Name: volume.name,
          Source: daemon.volumes.mountpoint(volume),
          Destination: Target,
          Driver: 'local',
          Mode: 'z',
          RW,
          Propagation: '',
        },
        anonymous,
        populate: !mount.VolumeOptions?.NoCopy,
        device: diskDevice,
        tree: () => daemon.volumes.tree(volume, Subpath),
      };
    }
    case 'tmpfs':
      if (Source !== '') throw invalid(Type, 'field Source must not be specified');
      return {
        point: { Type, Source: '', Destination: Target, Mode: '', RW, Propagation: '' },
        anonymous: false,
        populate: false,
        device: { type: 'tmpfs', source: 'tmpfs', options: tmpfsOptions(mount.TmpfsOptions) },
        tree: (covered) => {
          const inherited = daemon.host.olderRules?.has('containers are lenient') ? undefined : covered?.mode;
          const mode = mount.TmpfsOptions?.Mode ?? inherited ?? 0o1777;
          return daemon.host.makeTree({ '/': { directory: true, mode, ...mount.owner } });
        },
      };
    default:
      // `--mount type=image`, which services cannot use.
      if (ofImage && Type === 'image') return ofImage(daemon, mount);
      throw invalid(Type, `mount type unknown`);
  }
}

/** The mounts inside a directory of the host, as a bind mount of it takes them along. */
function mountsBelow(files: FileSystem, { Source = '', Target, ReadOnly, BindOptions }: Mount): MountEntry[] {
  if (BindOptions?.NonRecursive) return [];
  const folder = files.realpath(Source).replace(/\/$/, '');
  const readOnly = ReadOnly === true && !BindOptions?.ReadOnlyNonRecursive;
  return files.mounts
    .filter(({ target }) => target !== '/' && target.startsWith(`${folder}/`))
    .map((entry) => ({
      ...entry,
      target: Target + entry.target.slice(folder.length),
      readOnly: readOnly || entry.readOnly,
    }));
}

/** The path on the host of a file in the container's root. */
export const mergedPath = ({ id }: Container, path: string): string => `/var/lib/docker/overlay2/${id}/merged${path}`;

/** The size of /dev/shm without `--shm-size`. */
export const defaultShmSize = 64 * 1024 ** 2;

/** Mounts /dev/shm, unless the container has a mount of its own there. */
export function mountSharedMemory({ host }: Daemon, { hostConfig, mounts }: Container, space: Space): void {
  const target = '/dev/shm';
  if (mounts.some(({ point }) => point.Destination === target)) return;
  const options = tmpfsOptions({ SizeBytes: Number(hostConfig['ShmSize'] ?? 0) || defaultShmSize });
  space.files.mount({ target, source: 'shm', type: 'tmpfs', readOnly: false, options, tree: host.emptyTree(0o1777) });
}
