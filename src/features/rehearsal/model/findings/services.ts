import {
  databaseFolder,
  databaseName,
  isDatabaseServer,
  isStatic,
  mayHoldData,
  needsOneWriter,
  oneOffJobNames,
  repositoryOf,
} from '../../../../lab/rules/workloads.ts';
import { localVolumes, type ServiceContent } from '../stack-content.ts';
import { contentFor, type Context } from './context.ts';

/* What kind of service something is, judging by its settings and its name. */

export const isSingle = ({ deploy: { mode = 'replicated', replicas = 1 } = {} }: ServiceContent): boolean =>
  mode === 'replicated' && replicas === 1;

export const isStartFirst = ({ deploy }: ServiceContent): boolean => deploy?.update_config?.order === 'start-first';

export const hasHostPort = ({ ports = [] }: ServiceContent): boolean =>
  ports.some(({ mode, published }) => mode === 'host' && published !== undefined);

export const hasHealthCheck = ({ healthcheck }: ServiceContent): boolean =>
  healthcheck?.disable !== true && (healthcheck?.test?.[0] ?? 'NONE') !== 'NONE';

export const constraintsOf = ({ deploy }: ServiceContent): readonly string[] => deploy?.placement?.constraints ?? [];

/** Whether a constraint names the one node on which a service may run. */
export const isPinned = (content: ServiceContent): boolean =>
  constraintsOf(content).some((each) => /node\.(hostname|id)\s*==/i.test(each));

/** The constraints that single out nodes by name or label, without spaces. */
export const pinsOf = (content: ServiceContent): string[] =>
  constraintsOf(content)
    .map((each) => each.replace(/\s/g, ''))
    .filter((each) => /^\w+\.(hostname|id|ip|labels\..*)==/i.test(each));

export const tcpPorts = ({ ports = [] }: ServiceContent) => ports.filter(({ protocol = 'tcp' }) => protocol === 'tcp');

export function shareNetwork({ observed }: Context, ...services: [string, string]): boolean {
  const [a, b] = services.map((name) => observed.deployed.get(name)?.spec.TaskTemplate.Networks);
  return !a || !b || a.some(({ Target }) => b.some((each) => each.Target === Target));
}

/** Whether a service seems to do one piece of work, such as a migration. Two tasks would do it twice. */
export function runsOnce(context: Context, service: string): boolean {
  const { deploy, ports = [] } = contentFor(context, service);
  const condition = deploy?.restart_policy?.condition;
  if (deploy?.mode?.endsWith('job')) return true;
  // Many servers are restarted on failure too, so there only the name tells.
  return ports.length === 0 && (condition === 'none' || (condition === 'on-failure' && oneOffJobNames.test(service)));
}

/** Whether a service keeps data on its node, in volumes from the file or from its image. */
export const hasLocalData = (context: Context, service: string): boolean =>
  localVolumes(context.content, contentFor(context, service)).length > 0 ||
  context.facts.unnamedVolumes.some((each) => each.service === service);

type Mount = NonNullable<ServiceContent['volumes']>[number];

const isWritable = ({ type, source = '', read_only: isReadOnly }: Mount): boolean =>
  type !== 'tmpfs' && type !== 'npipe' && !isReadOnly && !source.endsWith('.sock');

/** Whether a service may store data in a bind mount or a volume, with any driver. Sockets and pipes hold none. */
export const writesToFolder = ({ volumes = [] }: ServiceContent): boolean =>
  volumes.some((mount) => isWritable(mount) && mayHoldData(mount.source ?? '', mount.target));

/** Whether a service may store data that two tasks can't share, in a mount or in a volume that its image declares. */
export const writesData = (context: Context, service: string): boolean =>
  (contentFor(context, service).volumes ?? []).some(
    (mount) => isWritable(mount) && needsOneWriter(mount.source ?? '', mount.target),
  ) || context.facts.unnamedVolumes.some((each) => each.service === service && mayHoldData('', each.path));

const systemPaths =
  /^\/(etc|proc|sys|dev|run|var\/run|var\/lib\/docker|host|hostfs|rootfs|docker-entrypoint[\w.-]*)(\/|$)/;
const expendable = /(^|[-_./])(caches?|logs?|te?mp|conf|configs?|scripts?|init|node_modules)([-_./]|$)/i;

/** Whether a mount's path and name suggest data that matters, as opposed to settings, logs or a cache. */
export const seemsValuable = (source: string, target: string): boolean =>
  databaseFolder.test(target) ||
  !(
    systemPaths.test(target) ||
    isStatic(source, target) ||
    /\.\w+$/.test(target) ||
    expendable.test(`${source.split('/').at(-1) ?? ''}/${target}`)
  );

/** The named volumes and folders in which a service seems to keep data that matters. */
export const dataMounts = ({ volumes = [] }: ServiceContent): (Mount & { readonly source: string })[] =>
  volumes.flatMap(({ source, ...mount }) =>
    source && isWritable({ ...mount, source }) && seemsValuable(source, mount.target) ? [{ ...mount, source }] : [],
  );

/** The name of a volume on the nodes. */
export const volumeName = ({ content, facts }: Context, key: string): string =>
  content.volumes?.[key]?.name ?? (content.volumes?.[key]?.external ? key : `${facts.name}_${key}`);

/** Whether a template such as `{{.Task.Slot}}` gives each task a volume or folder of its own. */
export const isPerTask = (context: Context, { type, source = '' }: Mount): boolean =>
  /\{\{[^}]*\.Task\./.test(type === 'volume' ? volumeName(context, source) : source);

/**
 * The `deploy` settings that a fix must add so that at most one task of a service runs on a node at any time, because tasks
 * on the same node share its volumes. Undefined if the service's replicas may share a node anyway.
 */
export function oneTaskPerNode({ deploy = {} }: ServiceContent): object | undefined {
  if ((deploy.replicas ?? 1) > 1 && deploy.placement?.max_replicas_per_node !== 1) return undefined;
  return stopFirst({ deploy });
}

/** The `deploy` settings that change every `start-first` of a service to `stop-first`. */
export function stopFirst({ deploy = {} }: ServiceContent): object {
  const keys = (['update_config', 'rollback_config'] as const).filter((key) => deploy[key]?.order === 'start-first');
  return Object.fromEntries(keys.map((key) => [key, { order: 'stop-first' }]));
}

/** Also true of a custom image or script that writes to a database's data folder. A service's name proves nothing. */
export const isDatabase = (content: ServiceContent): boolean =>
  isDatabaseServer(content) ||
  (dataMounts(content).some(({ target }) => databaseFolder.test(target)) && !/backup|dump/.test(content.image ?? ''));

/** Whether a name hints at a database. That is only enough to withhold the advice to run a second task. */
export const mayBeDatabase = (context: Context, service: string): boolean =>
  databaseName.test(`${service} ${contentFor(context, service).image ?? ''}`);

/** Images that are often used for data that may get lost. */
export const isCache = ({ image = '' }: ServiceContent): boolean =>
  /(^|\/)(redis(-stack.*)?|valkey|memcached)$/.test(repositoryOf(image));

/** Images that are of no use without their data. The volumes of others often hold only code or a cache. */
const recordKeepers =
  /(^|\/)(portainer(-[ce]e)?|prometheus|grafana|registry|wordpress|ghost|nextcloud|gitea|jenkins|gitlab-[ce]e|nexus3|vaultwarden\/server)([:@]|$)/;

/** Whether a service that isn't a database would miss its data. A cache would if it's told to persist every write. */
export const keepsRecords = (content: ServiceContent): boolean =>
  isCache(content)
    ? /appendonly\W+yes/i.test(JSON.stringify([content.environment, content.command]))
    : recordKeepers.test(content.image ?? '');

export const seemsStateful = (context: Context, service: string): boolean =>
  writesData(context, service) || isDatabase(contentFor(context, service));

/**
 * Whether a new task of a service can start while the old one runs: they need neither the same data nor the same port on a
 * node, and the service doesn't limit its tasks per node. Reservations may still leave no room.
 */
export function canOverlap(context: Context, service: string): boolean {
  const content = contentFor(context, service);
  return (
    !writesData(context, service) &&
    !mayBeDatabase(context, service) &&
    !(content.ports ?? []).some(({ mode }) => mode === 'host') &&
    content.deploy?.mode !== 'global' &&
    content.deploy?.placement?.max_replicas_per_node === undefined
  );
}

export const hasReservations = ({ deploy }: ServiceContent): boolean =>
  Object.keys(deploy?.resources?.reservations ?? {}).length > 0;
