import { stringify } from 'yaml';
import { hideValuesIn } from '../hiding/messages.ts';
import type { ReadFiles } from '../lines.ts';
import { localVolumes, type ServiceContent, type StackContent } from '../stack-content.ts';
import { quoted, type Supplied } from '../supply/index.ts';
import type { Course, Cure, Facts, Finding, Place, StackFile } from '../types.ts';
import type { AssumedVariable, UnsetVariable } from '../variables.ts';

/** All that findings are derived from. */
export interface Context {
  readonly facts: Facts;
  readonly content: StackContent;
  readonly lines: ReadFiles;
  readonly files: readonly StackFile[];
  /** What the files expect, and had to be made up. */
  readonly supplied: readonly Supplied[];
  /** The variables that had no value. */
  readonly variables?: readonly AssumedVariable[];
  /** Where the files use variables that the deploying shell doesn't have. */
  readonly unset?: readonly UnsetVariable[];
  /** Whether findings may contain free-form values. `facts`, `content` and `files` always have them. */
  readonly showValues?: boolean;
}

/** A message from Docker or from a task, as a finding may show it. */
export const quote = ({ showValues }: Context, message: string): string =>
  showValues ? message : hideValuesIn(message);

/** A finding whose severity isn't decided yet. */
export type Draft = Omit<Finding, 'severity'>;

/** Derives findings of one kind. */
export type Rule = (context: Context) => readonly Draft[];

/** Lines of a stack file. */
export const written = (content: object): string => stringify(content, { lineWidth: 0 }).trimEnd();

/** A cure that completes a service in a stack file. */
export const linesFor = (service: string, part: object): Cure => ({
  lines: written({ services: { [service]: part } }),
});

/** A key in a service: `deploy.replicas`, or its parts where these may have dots. */
type Key = string | readonly string[];

/** The service and the line of the first of these keys that the file has, or else of the service. */
export function at({ lines }: Context, service: string, ...keys: readonly Key[]): { service: string; place?: Place } {
  const path = (key: Key): string[] => ['services', service, ...(typeof key === 'string' ? key.split('.') : key)];
  const place = lines.lineOf(path(keys.find((key) => lines.has(path(key))) ?? ''));
  return place ? { service, place } : { service };
}

export const contentFor = ({ content }: Context, service: string): ServiceContent => content.services?.[service] ?? {};

/** The image of a service, or a name for one that its file only tells how to build. */
export const imageFor = (context: Context, service: string): string =>
  contentFor(context, service).image || `REGISTRY/${service}:1`;

/** A path as a word of a command that the reader types. Variables of the stack file are left to the shell. */
export const typed = (path: string): string => (/^[\w./~${}:-]+$/.test(path) ? path : quoted(path));

/** How to build a service's image for a swarm, and the image's line in the stack file where that has none. */
export function buildFor(context: Context, service: string): Cure {
  const textOf = (...keys: readonly string[]) => context.lines.textOf(['services', service, ...keys]);
  const source = textOf('build', 'context') ?? textOf('build') ?? '.';
  // Anything but a plain path may hold credentials, as the URL of a Git repository does.
  const folder = context.showValues || /^[\p{L}\w ./~${}'-]+$/u.test(source) ? source : 'CONTEXT';
  const file = textOf('build', 'dockerfile');
  const image = imageFor(context, service);
  const from = file === undefined ? '' : `-f ${typed(folder.replace(/\/?$/, '/') + file)} `;
  return {
    ...(textOf('image') === undefined ? linesFor(service, { image }) : {}),
    commands: [`docker build -t ${image} ${from}${typed(folder)} && docker push ${image}`],
  };
}

/** Whether a service reads files that may hold its settings: configs, and files or folders of a node. */
export function hasFiles(context: Context, service: string): boolean {
  const { configs = [], volumes = [] } = contentFor(context, service);
  return configs.length > 0 || volumes.some(({ type, source = '' }) => type === 'bind' && !source.endsWith('.sock'));
}

/** Whether some of these are unknown here: configs from outside, and files that had to be made up. */
export function hasUnknownFiles(context: Context, service: string): boolean {
  const { content, supplied } = context;
  const { configs = [], volumes = [] } = contentFor(context, service);
  const isMadeUp = (path?: string): boolean => supplied.some(({ kind, name }) => kind === 'file' && name === path);
  return (
    configs.some(({ source }) => content.configs?.[source]?.external || isMadeUp(content.configs?.[source]?.file)) ||
    volumes.some(({ type, source }) => type === 'bind' && isMadeUp(source))
  );
}

/** Seconds without a ready task, or in which visitors got no answer. */
export const downtimeSeconds = ({ without, ports }: Course): number =>
  Math.max(without, ...ports.map(({ silent }) => silent));

/** Whether a service has one task by its file. */
export const isSingle = ({ deploy: { mode = 'replicated', replicas = 1 } = {} }: ServiceContent): boolean =>
  mode === 'replicated' && replicas === 1;

const oneOffJobNames = /(^|[-_.])(init|setup|seed|migrat(e|ions?))([-_.]|$)/i;

/** Whether a service seems to do one piece of work, such as a migration. Two tasks would do it twice. */
export function runsOnce(context: Context, service: string): boolean {
  const { deploy, ports = [] } = contentFor(context, service);
  const condition = deploy?.restart_policy?.condition;
  // Many servers are restarted on failure too, so there only the name tells.
  return ports.length === 0 && (condition === 'none' || (condition === 'on-failure' && oneOffJobNames.test(service)));
}

/** Published ports that speak TCP. */
export const tcpPorts = ({ ports = [] }: ServiceContent) => ports.filter(({ protocol = 'tcp' }) => protocol === 'tcp');

/** Whether a service keeps data on its node, in volumes of the file or in those of its image. */
export const hasData = (context: Context, service: string): boolean =>
  localVolumes(context.content, contentFor(context, service)).length > 0 ||
  context.facts.unnamedVolumes.some((each) => each.service === service);

/** Whether a service has a writable bind mount or volume, with any driver. Sockets and pipes hold no data. */
export const writesToFolder = ({ volumes = [] }: ServiceContent): boolean =>
  volumes.some(
    ({ type, source = '', read_only: isFixed }) =>
      type !== 'tmpfs' && type !== 'npipe' && !isFixed && !source.endsWith('.sock'),
  );

/** Whether a service can write to a mount from the stack file, or to a volume that its image declares. */
export const writesData = (context: Context, service: string): boolean =>
  writesToFolder(contentFor(context, service)) || context.facts.unnamedVolumes.some((each) => each.service === service);

/**
 * The `deploy` settings that a fix must add so that at most one task of a service runs on a node at any time, because tasks
 * on the same node share its volumes. Undefined if the service's replicas may share a node anyway.
 */
export function oneTaskPerNode({ deploy = {} }: ServiceContent): object | undefined {
  if ((deploy.replicas ?? 1) > 1 && deploy.placement?.max_replicas_per_node !== 1) return undefined;
  const overlapping = (['update_config', 'rollback_config'] as const).filter(
    (key) => deploy[key]?.order === 'start-first',
  );
  return Object.fromEntries(overlapping.map((key) => [key, { order: 'stop-first' }]));
}

const databases =
  /(^|[-_./])(db|database|postgres(ql)?|mysql|mariadb|galera|mongo(db)?|redis|elasticsearch|rabbitmq|kafka|etcd|influxdb|cassandra)([-_:.\d]|$)/i;

/** Whether a service seems to be a database by its name or its image's. A second task would have other data, or share the same. */
export const seemsDatabase = (context: Context, service: string): boolean =>
  databases.test(service) || databases.test(contentFor(context, service).image ?? '');

/**
 * Whether a new task of a service can start while the old one runs: they need neither the same data nor the same port of a
 * node, nor a free place that may not exist.
 */
export function canOverlap(context: Context, service: string): boolean {
  const content = contentFor(context, service);
  return (
    !writesData(context, service) &&
    !seemsDatabase(context, service) &&
    !(content.ports ?? []).some(({ mode }) => mode === 'host') &&
    content.deploy?.mode !== 'global' &&
    content.deploy?.placement?.max_replicas_per_node === undefined
  );
}
