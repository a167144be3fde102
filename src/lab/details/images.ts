import type { Container } from '../../emulator/engine/containers/container.ts';
import type { Image } from '../../emulator/engine/images/store.ts';
import { Storage } from '../../emulator/images/registry/storage.ts';
import type { Micros } from '../../emulator/sim/index.ts';
import type { Cluster } from '../cluster.ts';
import { namesRegistry } from '../rules/workloads.ts';

/** One build of an image. */
export interface Build {
  /** As Docker lists it. A host's may have a registry's address and a digest. */
  readonly name: string;
  readonly digest: string;
}

export interface StoredBuild extends Build {
  readonly at: Micros;
  /** Whether it has a registry's address. Without one, it was neither pushed nor pulled here. */
  readonly hasRegistry: boolean;
  /** Whether this host didn't get it from another. */
  readonly isOriginal: boolean;
}

export interface ImagesDetails {
  /** The registries that run in the lab, with what their tags point to. */
  readonly registries: readonly { readonly host: string; readonly builds: readonly Build[] }[];
  /** By host, the images that it has built or pulled and that no public registry has, oldest first. */
  readonly builds: Readonly<Record<string, readonly StoredBuild[]>>;
  /** The digest of each running container's image, by the container's ID. */
  readonly digests: Readonly<Record<string, string>>;
}

export function readImages({ machines, registry }: Cluster): ImagesDetails {
  const daemons = [...machines.values()].map(({ engine }) => engine.daemon);
  const isPublic = new Set(registry.images.map(({ definition }) => definition));
  const isOwn = ({ stored, remote, tags, digests }: Image): boolean =>
    stored !== undefined && !isPublic.has(remote.definition) && tags.size + digests.size > 0;
  const own = daemons.map(({ host, images }) => [host.name, images.all.filter(isOwn)] as const);
  const all = own.flatMap(([, images]) => images);
  const hasRegistry = ({ tags, digests }: Image): boolean => [...tags, ...digests].some(namesRegistry);
  // Hosts that build the same files get the same digest.
  const isCopyOf = (image: Image, other: Image): boolean =>
    other.remote.digest === image.remote.digest &&
    other.stored! < image.stored! &&
    (hasRegistry(other) || !hasRegistry(image));
  const buildOf = (image: Image): StoredBuild => ({
    name: [...image.tags, ...image.digests][0]!,
    digest: image.remote.digest,
    at: image.stored!,
    hasRegistry: hasRegistry(image),
    isOriginal: !all.some((other) => isCopyOf(image, other)),
  });
  const running = daemons.flatMap(({ host, containers }) =>
    containers.all.filter((each) => each.running).map((container) => ({ host: host.name, container })),
  );
  return {
    registries: running
      .filter(({ container }) => container.image.remote.definition.repository === 'registry')
      .map(({ host, container }) => ({ host, builds: buildsIn(container) })),
    builds: Object.fromEntries(own.map(([host, images]) => [host, images.map(buildOf)])),
    digests: Object.fromEntries(running.map(({ container: { id, image } }) => [id, image.remote.digest])),
  };
}

function buildsIn({ space, config }: Container): Build[] {
  if (!space) return [];
  const root = config.Env.find((each) => each.startsWith('REGISTRY_STORAGE_FILESYSTEM_ROOTDIRECTORY='))?.split('=')[1];
  const storage = new Storage(space.files, root ?? '/var/lib/registry');
  return storage.repositories().flatMap((repository) =>
    (storage.tags(repository) ?? []).flatMap((tag) => {
      const digest = storage.digestOf(repository, tag);
      return digest === undefined ? [] : { name: `${repository}:${tag}`, digest };
    }),
  );
}
