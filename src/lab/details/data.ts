import type { Container } from '../../emulator/engine/containers/container.ts';
import { filesOf } from '../../emulator/engine/swarm/task-container.ts';
import { hasFileFromBefore } from '../../emulator/host/files/written.ts';
import type { FileSystem } from '../../emulator/host/index.ts';
import type { Micros } from '../../emulator/sim/index.ts';
import type { Cluster, Machine } from '../cluster.ts';
import { ownFilesOf } from './containers.ts';
import { spaceOf, type DiskSpace } from './disk-space.ts';
import { leadersOf } from './leaders.ts';

/** The top level of a directory. */
export interface Content {
  readonly first: string | undefined;
  readonly count: number;
}

export interface VolumeDetails {
  readonly name: string;
  readonly createdAt: Micros;
  readonly isAnonymous: boolean;
  /** The type of the network file system that it mounts, if it does. */
  readonly remote: string | undefined;
  readonly content: Content;
}

/** A secret or config in a running container. */
export interface DeliveredFile {
  readonly taskId: string;
  readonly kind: 'secret' | 'config';
  readonly name: string;
  readonly path: string;
  /** Whether the container's image has a file of its own there. */
  readonly isOverImageFile: boolean;
}

export interface HostData {
  readonly volumes: readonly VolumeDetails[];
  /** Those of the paths that services and its containers bind which exist on it. A file has no content. */
  readonly paths: Readonly<Record<string, Content | 'file'>>;
  readonly files: readonly DeliveredFile[];
  /** The newest file that each running standalone container has written outside its mounts, by its ID. */
  readonly ownFiles: Readonly<Record<string, string | undefined>>;
  readonly space: DiskSpace;
}

/** By the name of each host. */
export type DataDetails = Readonly<Record<string, HostData>>;

export function readData(cluster: Cluster): DataDetails {
  const bound = [...leadersOf(cluster).values()]
    .flatMap(({ store }) => store.all('service'))
    .flatMap(({ spec }) => spec.TaskTemplate.ContainerSpec?.Mounts ?? [])
    .flatMap(({ Type, Source }) => (Type === 'bind' && Source ? Source : []));
  return Object.fromEntries([...cluster.machines].map(([name, machine]) => [name, readHost(machine, bound)]));
}

function readHost(machine: Machine, bound: readonly string[]): HostData {
  const { host, engine } = machine;
  const { files } = host.root;
  const running = host.powered ? engine.containers().filter(({ state }) => state === 'running') : [];
  const containers = host.powered ? engine.daemon.containers.all.filter((each) => each.running) : [];
  const sources = running.flatMap(({ mounts }) =>
    mounts.flatMap(({ Type, Source }) => (Type === 'bind' ? Source : [])),
  );
  const paths = [...new Set([...bound, ...sources])].filter((path) => files.exists(path));
  return {
    volumes: engine.volumeDirectories().map(([{ name, createdAt, anonymous, options }, directory]) => ({
      name,
      createdAt,
      isAnonymous: anonymous,
      remote: /^(?:nfs4?|cifs)$/.exec(options?.['type'] ?? '')?.[0],
      content: contentOf(files, directory) ?? { first: undefined, count: 0 },
    })),
    paths: Object.fromEntries(paths.map((path) => [path, contentOf(files, path) ?? 'file'])),
    files: containers.flatMap((each) => deliveredTo(each, machine)),
    ownFiles: Object.fromEntries(
      containers.flatMap((each) => (each.task || each.mounts.length === 0 ? [] : [[each.id, ownFilesOf(each)[0]]])),
    ),
    space: spaceOf(machine),
  };
}

function contentOf(files: FileSystem, path: string): Content | undefined {
  if (!files.exists(path) || files.stat(path).kind !== 'directory') return undefined;
  const names = files.list(path);
  return { first: names[0], count: names.length };
}

/** From what the node itself was sent. The files' contents are never read. */
function deliveredTo(container: Container, { engine }: Machine): DeliveredFile[] {
  const taskId = container.task?.taskId ?? '';
  const assignment = engine.member.internals.disk?.tasks.get(taskId)?.assignment;
  if (!assignment) return [];
  const { task, dependencies } = assignment;
  return filesOf(task, dependencies, []).flatMap(({ id, path }): DeliveredFile[] => {
    const secret = dependencies.secrets.find((each) => each.id === id);
    const name = (secret ?? dependencies.configs.find((each) => each.id === id))?.spec.Name;
    const isOverImageFile = hasFileFromBefore(container.root, path, container.created);
    return name === undefined ? [] : [{ taskId, kind: secret ? 'secret' : 'config', name, path, isOverImageFile }];
  });
}
