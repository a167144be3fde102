import { ApiError } from '../../api/index.ts';
import type { Micros } from '../../sim/index.ts';
import { familiar, parseReference, type Reference } from './reference.ts';
import { requireReference, type Layer, type Registry, type RemoteImage } from './registry.ts';

/** An image on a host's disk. */
export interface Image {
  readonly remote: RemoteImage;
  readonly id: string;
  readonly created: Micros;
  /** When this host got it. An image that it had from the start has no such time. */
  stored?: Micros;
  /** The image's names on this host, such as `nginx:latest`. In the containerd store, they may have a digest. */
  readonly tags: Set<string>;
  /** The names with digests under which the image was pulled, such as `nginx@sha256:…`. */
  readonly digests: Set<string>;
}

/** The size of layers as registries serve them. Official images shrink to between a third and a half. */
export const compressedSize = (size: number): number => Math.round(size * 0.38);

const repositoryOf = (name: string): string => name.replace(/@.*/, '').replace(/:[^:/]+$/, '');

const created2024: Micros = 1_714_765_761_000_000;

/** The images of one host, by ID (models moby daemon/images). */
export class ImageStore {
  /**
   * Whether containerd keeps the images, rather than the driver `overlay2`. An image's ID is then its digest, and its
   * layers are stored twice: as they were downloaded, and unpacked.
   */
  readonly isContainerd: boolean;
  /** The pulls that clients are waiting for. Only diagrams read this. */
  readonly pulls = new Set<Reference>();
  readonly #stored = new Map<string, Image>();
  /** The registry's images, where the host has them all and nobody has looked yet: their IDs take long to hash. */
  #unread: readonly RemoteImage[] = [];

  constructor(registry: Registry, cached: 'all' | readonly string[], isContainerd = false) {
    this.isContainerd = isContainerd;
    if (cached === 'all') this.#unread = [...registry.images];
    else
      for (const name of cached) {
        const ref = requireReference(name);
        this.add(ref, registry.resolve(ref));
      }
  }

  get #images(): Map<string, Image> {
    const unread = this.#unread;
    if (unread.length === 0) return this.#stored;
    this.#unread = [];
    for (const remote of unread)
      for (const tag of remote.definition.tags)
        this.add(requireReference(`${remote.definition.repository}:${tag}`), remote);
    return this.#stored;
  }

  get all(): readonly Image[] {
    return [...this.#images.values()];
  }

  /** The folders that hold the images, each with the space that layers of a size take there. */
  get folders(): Readonly<Record<string, (size: number) => number>> {
    if (!this.isContainerd) return { '/var/lib/docker/overlay2': (size) => size };
    return {
      '/var/lib/containerd/io.containerd.content.v1.content': compressedSize,
      '/var/lib/containerd/io.containerd.snapshotter.v1.overlayfs': (size) => size,
    };
  }

  /** The space that layers of a size take on the disk. */
  diskUsage(size: number): number {
    return Object.values(this.folders).reduce((sum, share) => sum + share(size), 0);
  }

  /** The ID that an image has, or would have, on this host. */
  idOf(remote: RemoteImage): string {
    return this.isContainerd ? remote.digest : remote.id;
  }

  /** The image's `RepoDigests`. The containerd store knows the digest of every image, so each name has one. */
  digestsOf({ id, tags, digests }: Image): string[] {
    if (!this.isContainerd) return [...digests].sort();
    return [...new Set([...tags].map((name) => (name.includes('@') ? name : `${repositoryOf(name)}@${id}`)))].sort();
  }

  /** Whether any image on this host contains a layer. */
  hasLayer(layer: Layer): boolean {
    return this.all.some((image) => image.remote.layers.some((other) => other.id === layer.id));
  }

  /** Stores an image that was pulled as `ref`. If another image has the tag, it loses the tag. */
  add(ref: Reference, remote: RemoteImage): Image {
    const image = this.keep(remote);
    image.digests.add(`${ref.name}@${remote.digest}`);
    // A pull by tag and digest, as for a swarm's tasks, does not store the tag. containerd stores the whole name.
    if (!ref.digest) this.tag(image, familiar(ref));
    else if (this.isContainerd) this.tag(image, `${ref.name}${ref.tag ? `:${ref.tag}` : ''}@${ref.digest}`);
    return image;
  }

  /** Stores an image without a name, unless the host already has it. */
  keep(remote: RemoteImage): Image {
    const id = this.idOf(remote);
    const image = this.#images.get(id) ?? {
      remote,
      id,
      created: remote.definition.created ?? created2024,
      tags: new Set<string>(),
      digests: new Set<string>(),
    };
    this.#images.set(image.id, image);
    return image;
  }

  tag(image: Image, name: string): void {
    for (const other of this.#images.values()) other.tags.delete(name);
    image.tags.add(name);
  }

  remove(image: Image): void {
    this.#images.delete(image.id);
  }

  /** Finds an image by name, name@digest, ID or unique beginning of an ID. */
  find(text: string): Image | undefined {
    const byId = this.#images.get(text);
    if (byId) return byId;
    const ref = parseReference(text);
    if (ref) {
      const wanted = ref.digest ? `${ref.name}@${ref.digest}` : familiar(ref);
      const hasDigest = ({ id, tags, digests }: Image): boolean =>
        this.isContainerd
          ? id === ref.digest && [...tags].some((name) => repositoryOf(name) === ref.name)
          : digests.has(wanted);
      const named = this.all.find((image) => image.tags.has(wanted) || hasDigest(image));
      if (named) return named;
    }
    const hex = text.replace(/^sha256:/, '');
    if (!/^[0-9a-f]{1,64}$/.test(hex)) return undefined;
    const matches = this.all.filter((image) => image.id.startsWith(`sha256:${hex}`));
    return matches.length === 1 ? matches[0] : undefined;
  }

  /** The same as `find`, but throws ApiError 404 `No such image: x:tag`. */
  get(text: string): Image {
    const image = this.find(text);
    if (image) return image;
    const ref = parseReference(text);
    throw new ApiError(404, `No such image: ${ref ? (ref.digest ? text : familiar(ref)) : text}`);
  }
}
