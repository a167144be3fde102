import { ApiError, type ContainerCreate, type Mount } from '../../api/index.ts';
import type { Daemon } from '../daemon.ts';
import { mergeConfig, useOf } from './config.ts';
import type { ContainerMount } from './container.ts';
import { filesOfImage } from './etc-files.ts';
import { invalid, propagations, targetProblem, type MountReader, type WantedMount } from './mounts.ts';

/** Reads `-v`, `--tmpfs` and `--volumes-from` of `docker run`. Throws ApiError 400. */
export const readMounts: MountReader = (daemon, body) => {
  const { Binds, Tmpfs, VolumeDriver } = body.HostConfig ?? {};
  const driver = VolumeDriver ? { DriverConfig: { Name: VolumeDriver } } : {};
  const own = [
    ...(Binds ?? []).map((bind) => parseBind(daemon, bind, driver)),
    ...Object.entries(Tmpfs ?? {}).map(([target, text]) => parseTmpfs(target, text, daemon.host.memory)),
  ];
  return { own, borrowed: volumesFrom(daemon, body), ofImage };
};

/**
 * The volumes and bind mounts of other containers, `--volumes-from NAME[:ro]`; of several with the same target the last
 * one is used.
 */
function volumesFrom(daemon: Daemon, { HostConfig }: ContainerCreate): ContainerMount[] {
  const found = new Map<string, ContainerMount>();
  for (const spec of HostConfig?.VolumesFrom ?? []) {
    const [name = '', mode = ''] = spec.split(/:(.*)/s);
    if (spec === '') throw new ApiError(400, 'volumes-from specification cannot be an empty string');
    if (!isMode(mode) || /private|slave|shared|nocopy/.test(mode)) throw new ApiError(400, `invalid mode: ${mode}`);
    for (const mount of daemon.containers.needed(name).mounts) {
      if (mount.point.Type === 'tmpfs') continue;
      const point = { ...mount.point, RW: mount.point.RW && !mode.split(',').includes('ro') };
      found.set(point.Destination, { ...mount, point, populate: false });
    }
  }
  return [...found.values()];
}

/**
 * The options of `-v`, in groups of which only one option may be given (models moby volume/mounts linuxValidMountMode).
 */
const modes = [['rw', 'ro'], ['z', 'Z'], propagations, ['nocopy'], ['consistent', 'cached', 'delegated']];

function isMode(text: string): boolean {
  if (text === '') return true;
  const kinds = text.split(',').map((word) => modes.findIndex((kind) => kind.includes(word)));
  return !kinds.includes(-1) && new Set(kinds).size === kinds.length;
}

function parseBind(daemon: Daemon, bind: string, driver: Mount['VolumeOptions']): Mount {
  const refused = (problem = ''): ApiError => new ApiError(400, `invalid volume specification: '${bind}'${problem}`);
  const parts = bind.split(':');
  const [source = '', second, mode = ''] = parts;
  // Without a source, `/data:ro` would be an anonymous volume with a mode, which Docker refuses.
  if (source === '' || parts.length > 3 || (parts.length === 2 && isMode(second ?? ''))) throw refused();
  if (!isMode(mode)) throw new ApiError(400, `invalid mode: ${mode}`);
  const target = second ?? source;
  const type = second !== undefined && source.startsWith('/') ? 'bind' : 'volume';
  const options = mode.split(',');
  const problem = targetProblem(target);
  const odd = type === 'bind' ? options.includes('nocopy') : options.some((word) => propagations.includes(word));
  const extra = odd ? `field ${type === 'bind' ? 'Volume' : 'Bind'}Options must not be specified` : undefined;
  if (problem ?? extra) throw refused(`: ${invalid(type, problem ?? extra ?? '').message}`);
  if (second === undefined) return { Type: 'volume', Target: source };
  const ReadOnly = options.includes('ro');
  const VolumeOptions = { ...driver, ...(options.includes('nocopy') ? { NoCopy: true } : {}) };
  if (type === 'volume') return { Type: 'volume', Source: source, Target: target, ReadOnly, VolumeOptions };
  // Unlike `--mount`, `-v` creates the host's directory if it does not exist.
  if (!daemon.host.root.files.exists(source)) daemon.host.root.files.mkdir(source, { parents: true });
  return { Type: 'bind', Source: source, Target: target, ReadOnly };
}

/** `--tmpfs /run:size=64m,mode=1770`. A size with `%` is a share of the host's memory. */
function parseTmpfs(Target: string, text: string, memory: number): WantedMount {
  const value = (name: string): string | undefined => new RegExp(`(?:^|,)${name}=([\\w%]+)`).exec(text)?.[1];
  const [, digits = '', unit = ''] = /^(\d+)([kmg%]?)/i.exec(value('size') ?? '') ?? [];
  const scale = { '': 1, k: 1024, m: 1024 ** 2, g: 1024 ** 3, '%': memory / 100 }[unit.toLowerCase()] ?? 1;
  const mode = value('mode');
  return {
    Type: 'tmpfs',
    Target,
    ReadOnly: text.split(',').includes('ro'),
    owner: { uid: Number(value('uid')) || 0, gid: Number(value('gid')) || 0 },
    TmpfsOptions: {
      ...(digits ? { SizeBytes: Number(digits) * scale } : {}),
      ...(mode ? { Mode: parseInt(mode, 8) } : {}),
    },
  };
}

/** `--mount type=image`: the files of an image, read-only. */
function ofImage(daemon: Daemon, { Type, Source = '', Target }: Mount): ContainerMount {
  if (Source === '') throw invalid(Type, 'field Source must not be empty');
  const image = daemon.images.get(Source);
  return {
    point: { Type, Name: Source, Source: '', Destination: Target, Mode: '', RW: false, Propagation: 'rprivate' },
    anonymous: false,
    populate: false,
    device: { type: 'overlay', source: 'overlay' },
    tree: () =>
      daemon.host.makeTree(filesOfImage(image, useOf(mergeConfig(daemon.host, { Image: Source }, image, '')))),
  };
}
