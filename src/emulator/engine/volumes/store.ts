import { ApiError, type Event } from '../../api/index.ts';
import type { Host, MountEntry, Tree } from '../../host/index.ts';
import type { Micros } from '../../sim/index.ts';
import type { Container } from '../containers/container.ts';
import type { Events } from '../events.ts';

export interface Volume {
  readonly name: string;
  readonly createdAt: Micros;
  readonly labels: Record<string, string> | null;
  readonly options: Record<string, string> | null;
  /** Whether the volume was created for a container without a name, and is removed together with the container. */
  readonly anonymous: boolean;
}

/** The label of volumes without a name, by which `docker volume prune` recognizes them. */
export const anonymousLabel = { 'com.docker.volume.anonymous': '' } as const;

/** The words of the option `o`. */
export const wordsOf = ({ options }: Volume): string[] =>
  (options?.['o'] ?? '').split(',').filter((word) => word !== '');

/** The host's directory that a volume with `o=bind` shows; undefined if the volume has its own directory. */
export const boundTo = (volume: Volume): string | undefined =>
  wordsOf(volume).some((word) => word === 'bind' || word === 'rbind') ? volume.options?.['device'] : undefined;

const root = '/var/lib/docker/volumes';

/** The local volumes of one host: directories below /var/lib/docker/volumes. */
export class VolumeStore {
  readonly #host: Host;
  readonly #events: Events;
  readonly #volumes = new Map<string, Volume>();
  #sorted: readonly Volume[] | undefined;
  #filled: { readonly revision: number; readonly volumes: readonly Volume[] } | undefined;
  /** The volumes whose devices are mounted, with the IDs of the containers that use them. */
  readonly #mounted = new Map<Volume, Set<string>>();

  constructor(host: Host, events: Events) {
    this.#host = host;
    this.#events = events;
  }

  get all(): readonly Volume[] {
    return (this.#sorted ??= [...this.#volumes.values()].sort((a, b) => (a.name < b.name ? -1 : 1)));
  }

  /** Those that aren't empty. The view asks after every event. */
  get filled(): readonly Volume[] {
    const { files } = this.#host.root;
    const { revision } = files;
    if (this.#filled?.revision !== revision)
      this.#filled = { revision, volumes: this.all.filter((volume) => files.hasEntries(this.mountpoint(volume))) };
    return this.#filled.volumes;
  }

  mountpoint(volume: Volume): string {
    return `${root}/${volume.name}/_data`;
  }

  /** Mounts a volume's device on the host, unless another container already uses it. */
  acquire(volume: Volume, containerId: string, device: Omit<MountEntry, 'target'>): void {
    const users = this.#mounted.get(volume);
    if (!users) this.#host.root.files.mount({ ...device, target: this.mountpoint(volume) });
    this.#mounted.set(volume, (users ?? new Set<string>()).add(containerId));
  }

  /** Unmounts the devices that only this container used. */
  release(containerId: string): void {
    for (const [volume, users] of this.#mounted)
      if (users.delete(containerId) && users.size === 0) {
        this.#mounted.delete(volume);
        this.#host.root.files.unmount(this.mountpoint(volume));
      }
  }

  /** The files of a volume, or those below a path in it. */
  tree(volume: Volume, subpath = ''): Tree {
    const { files } = this.#host.root;
    const path = (boundTo(volume) ?? this.mountpoint(volume)) + (subpath && `/${subpath}`);
    if (subpath !== '' && !files.exists(path))
      throw new ApiError(404, `cannot access path ${path}: lstat ${path}: no such file or directory`);
    return files.subtree(path);
  }

  /** The size of a volume's files in bytes; -1 if a user has removed its directory. */
  size(volume: Volume): number {
    const { files } = this.#host.root;
    const below = (path: string): number => {
      const stat = files.stat(path, { followLink: false });
      if (stat.kind !== 'directory') return stat.size;
      return files.list(path).reduce((sum, name) => sum + below(`${path}/${name}`), 0);
    };
    const directory = this.mountpoint(volume);
    return files.exists(directory) ? below(directory) : -1;
  }

  find(name: string): Volume | undefined {
    return this.#volumes.get(name);
  }

  get(name: string): Volume {
    const volume = this.#volumes.get(name);
    if (!volume) throw new ApiError(404, `get ${name}: no such volume`);
    return volume;
  }

  add(volume: Volume): void {
    this.#volumes.set(volume.name, volume);
    this.#sorted = undefined;
    this.#host.root.files.mkdir(this.mountpoint(volume), { parents: true });
    const { type: MountType, o: MountOpts = '', device: MountDevice } = volume.options ?? {};
    if (MountType !== undefined)
      this.#host.root.files.writeFile(
        `${root}/${volume.name}/opts.json`,
        JSON.stringify({ MountType, MountOpts, MountDevice, Quota: { Size: 0 } }),
        { mode: 0o600 },
      );
    this.emit(volume, 'create');
  }

  emit(volume: Volume, action: string, extra: Event['Actor']['Attributes'] = {}): void {
    this.#events.emit('volume', action, volume.name, { driver: 'local', ...extra });
  }

  /** The IDs of containers that have mounted the volume, including stopped ones. */
  users(volume: Volume, containers: readonly Container[]): string[] {
    return containers.filter((c) => c.mounts.some((mount) => mount.point.Name === volume.name)).map((c) => c.id);
  }

  remove(volume: Volume, containers: readonly Container[]): void {
    const users = this.users(volume, containers);
    if (users.length > 0) throw new ApiError(409, `remove ${volume.name}: volume is in use - [${users.join(', ')}]`);
    this.#volumes.delete(volume.name);
    this.#sorted = undefined;
    this.#host.root.files.remove(`${root}/${volume.name}`, { recursive: true });
    this.emit(volume, 'destroy');
  }
}
