import type { Container } from '../../emulator/engine/containers/container.ts';
import type { Daemon } from '../../emulator/engine/daemon.ts';
import { filesWrittenSince } from '../../emulator/host/files/written.ts';
import type { Cluster } from '../cluster.ts';
import type { Journey } from '../journeys/journey.ts';
import { mappingsOf, type PortMapping } from './ports.ts';

export interface ContainerDetails {
  readonly imageId: string;
  /** The ports that its image declares, such as `80/tcp`. */
  readonly exposed: readonly string[];
  readonly ports: readonly PortMapping[];
  /** The newest of the files that it has written, and how many there are. */
  readonly files: { readonly newest: readonly string[]; readonly count: number };
  /** The names of the environment variables that it was given. Their values may be passwords. */
  readonly variables: readonly string[];
}

export interface ImageDetails {
  readonly id: string;
  readonly tags: readonly string[];
  /** Whether it was pulled or built since the lab began. */
  readonly isNew: boolean;
}

export interface ContainersDetails {
  /** By host. */
  readonly images: Readonly<Record<string, readonly ImageDetails[]>>;
  /** The names of the images that are being downloaded, by host. */
  readonly pulls: Readonly<Record<string, readonly string[]>>;
  /** By ID. */
  readonly containers: Readonly<Record<string, ContainerDetails>>;
  readonly journeys: readonly Journey[];
}

const mostFiles = 2;

/** Where Docker and servers keep their own books. */
const housekeeping = /^\/(?:etc\/(?:hosts|hostname|resolv\.conf)$|\.dockerenv$|run\/|var\/(?:run|cache|log)\/)/;

/** The files that a container has written to its own layer, newest first. */
export const ownFilesOf = ({ root, created }: Container): string[] =>
  filesWrittenSince(root, created).filter((path) => !housekeeping.test(path));

export function readContainers({ machines, journal }: Cluster): ContainersDetails {
  const daemons = [...machines.values()].map(({ engine }) => engine.daemon);
  const imagesOf = ({ images }: Daemon): ImageDetails[] =>
    images.all.map(({ id, tags, stored }) => ({ id, tags: [...tags], isNew: stored !== undefined }));
  const pullsOf = ({ images }: Daemon): string[] =>
    [...images.pulls].map(({ name, tag = 'latest' }) => (tag === 'latest' ? name : `${name}:${tag}`));
  return {
    images: Object.fromEntries(daemons.map((daemon) => [daemon.host.name, imagesOf(daemon)])),
    pulls: Object.fromEntries(daemons.map((daemon) => [daemon.host.name, pullsOf(daemon)])),
    containers: Object.fromEntries(
      daemons.flatMap((daemon) => daemon.containers.all.map((each) => [each.id, detailsOf(each, daemon)])),
    ),
    journeys: journal.recent,
  };
}

function detailsOf(container: Container, daemon: Daemon): ContainerDetails {
  const { image, config } = container;
  const files = ownFilesOf(container);
  const inherited = image.remote.definition.config.Env ?? [];
  return {
    imageId: image.id,
    exposed: Object.keys(config.ExposedPorts),
    ports: container.running ? mappingsOf(daemon, container) : [],
    files: { newest: files.slice(0, mostFiles), count: files.length },
    variables: config.Env.filter((each) => !inherited.includes(each)).map((each) => each.split('=')[0]!),
  };
}
