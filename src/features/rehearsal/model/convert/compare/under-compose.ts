import {
  printProject,
  targetOf,
  type ComposeProject,
  type FileResource,
  type ResolvedProject,
  type Service,
} from '../../../../../lab/rules/compose-project.ts';
import { standInImage, type StandInServers } from '../../../../../lab/stand-ins/servers.ts';
import { filesBelow, isInProject } from '../folder.ts';
import { MOST_FILES, onEveryNode } from '../rules/binds.ts';
import { fitsSwarm, isExecutable } from '../rules/payloads.ts';
import { isOnNetwork } from '../rules/volumes.ts';
import type { Folder } from '../types.ts';

/* The project as it runs today, without what needs the owner's images, hardware and plugins. */

export const composeFile = '/compose.json';

/** The content of secrets and configs that the project doesn't have. */
export const madeUp = { path: '/made-up', content: 'made up' };

const compared = [
  ...(['command', 'entrypoint', 'working_dir', 'healthcheck', 'environment', 'tty', 'user', 'group_add'] as const),
  ...(['read_only', 'tmpfs', 'secrets', 'configs', 'hostname', 'container_name', 'links', 'extra_hosts'] as const),
  'labels' as const,
];

const mapValues = <A, B>(map: Readonly<Record<string, A>>, change: (value: A) => B): Record<string, B> =>
  Object.fromEntries(Object.entries(map).map(([key, value]) => [key, change(value)]));

/** `C:\data` would be refused as the source of a mount. */
export const onLinux = (path: string): string => path.replace(/^\/?([a-z]):(?=[\\/])/i, '/$1');

export const isStarted = ({ scale, deploy }: Service): boolean => (scale ?? deploy?.replicas) !== 0;

function serviceOf(spec: Service, address: string): Service {
  const { networks, network_mode: mode, ports = [], volumes = [], volumes_from: lenders = [] } = spec;
  return {
    ...(Object.fromEntries(compared.flatMap((key) => (key in spec ? [[key, spec[key]]] : []))) as Service),
    image: standInImage,
    scale: isStarted(spec) ? 1 : 0,
    ...(networks && { networks: mapValues(networks, (each) => ({ aliases: each?.aliases ?? [] })) }),
    ...(mode && { network_mode: mode.startsWith('container:') ? 'none' : mode }),
    ports: ports.map((port) =>
      /^(|0\.0\.0\.0|\[?::]?|127\..*)$/.test(port.host_ip ?? '') ? port : { ...port, host_ip: address },
    ),
    volumes: volumes
      .filter(({ type }) => ['bind', 'volume', 'tmpfs'].includes(type))
      .map((mount) => (mount.type === 'bind' ? { ...mount, source: onLinux(mount.source ?? '') } : mount)),
    volumes_from: lenders.filter((from) => !from.startsWith('container:')),
  };
}

const resourceOf = (resource: FileResource): FileResource =>
  resource.external || resource.driver
    ? { name: resource.name, file: madeUp.path }
    : { ...resource, ...(resource.file && { file: onLinux(resource.file) }) };

const reduced = (project: ComposeProject, address: string): ComposeProject => ({
  name: project.name,
  services: mapValues(project.services, (spec) => serviceOf(spec, address)),
  networks: mapValues(project.networks, ({ name }) => ({ name, external: /^(host|bridge|none)$/.test(name) })),
  volumes: mapValues(project.volumes, ({ name }) => ({ name })),
  secrets: mapValues(project.secrets, resourceOf),
  configs: mapValues(project.configs, resourceOf),
  models: {},
});

/** Where a service's containers have files of the project. */
export const filePaths = (folder: Folder, read: ResolvedProject, spec: Service): string[] => [
  ...(spec.volumes ?? []).flatMap(({ type, source = '', target = '' }) =>
    type === 'bind' && isInProject(folder, read, source) ? target.replace(/(?<=.)\/+$/, '') : [],
  ),
  ...(['secrets', 'configs'] as const).flatMap((kind) => (spec[kind] ?? []).map((each) => targetOf(kind, each))),
];

/** Writes the project to the old server, with the files that it mounts. A large folder stays empty. */
export function writeProject(servers: StandInServers, folder: Folder, read: ResolvedProject): void {
  const { services, secrets, configs } = read.project;
  const copy = (path: string): void => {
    for (const file of filesBelow(folder, path, MOST_FILES) ?? []) {
      const { size = 0, access } = folder.entry(file) ?? {};
      const content = fitsSwarm(size) ? folder.read(file) : '';
      servers.write(onLinux(file), content, isExecutable(content, access) ? 0o755 : 0o644);
    }
  };
  servers.write(madeUp.path, madeUp.content);
  for (const { file } of [...Object.values(secrets), ...Object.values(configs)])
    if (file !== undefined && folder.entry(file)) copy(file);
    else if (file !== undefined) servers.write(onLinux(file), madeUp.content);
  for (const { type, source = '' } of Object.values(services).flatMap(({ volumes = [] }) => volumes))
    if (type === 'bind' && isInProject(folder, read, source)) copy(source);
    else if (type === 'bind') servers.provide(onLinux(source));
  servers.write(composeFile, printProject(reduced(read.project, servers.address), 'json'));
}

/** Whether a mount may have data besides the files that `writeProject` has copied, which other nodes can't get. */
export function mayHaveData(folder: Folder, read: ResolvedProject, source: string, isWritable: boolean): boolean {
  const volume = Object.values(read.project.volumes).find(({ name }) => name === source);
  if (volume) return !isOnNetwork(volume);
  if (isWritable) return true;
  if (!isInProject(folder, read, source)) return !onEveryNode.test(source);
  return !filesBelow(folder, source, MOST_FILES)?.length;
}

/** The variables that secrets and configs are made from. */
export const resourceVariables = ({ project, variables }: ResolvedProject): Record<string, string> =>
  Object.fromEntries(
    [...Object.values(project.secrets), ...Object.values(project.configs)].flatMap(({ environment: name }) =>
      name ? [[name, variables.get(name) || madeUp.content]] : [],
    ),
  );
