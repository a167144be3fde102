import { groupBy } from '../../../src/emulator/swarm/group.ts';
import { isShortLived } from './service-flags.ts';

/* Reduces the output of a scenario to the facts that are compared between a real swarm and the emulator. */

const format = (...fields: string[]): string => `--format '${fields.join('|')}'`;

/** Commands that print the state of a host and of the swarm. Each row starts with its kind. */
export const probes = {
  host: [
    `docker info ${format('host', '{{.Swarm.LocalNodeState}}', '{{.Swarm.ControlAvailable}}')}`,
    `docker ps ${format('container', '{{.Label "com.docker.swarm.service.name"}}', '{{.Image}}')}`,
  ].join(' && '),
  swarm: [
    `docker node ls ${format('node', '{{.Hostname}}', '{{.Status}}', '{{.Availability}}', '{{.ManagerStatus}}')}`,
    `docker network ls -f scope=swarm ${format('network', '{{.Name}}')}`,
    `docker service ls ${format('service', '{{.Name}}', '{{.Image}}', '{{.Mode}}', '{{.Ports}}', '{{.Replicas}}')}`,
    'ids=$(docker service ls -q)',
    '{ test -n "$ids" || exit 0; }',
    `docker service inspect ${format('update', '{{.Spec.Name}}', '{{with .UpdateStatus}}{{.State}}: {{.Message}}{{end}}')} $ids`,
    `docker service ps --no-trunc ${format('task', '{{.Name}}', '{{.Image}}', '{{.Node}}', '{{.DesiredState}}', '{{.CurrentState}}', '{{.Error}}')} $ids`,
  ].join(' && '),
};

/** What a command printed, on either side. */
export interface Output {
  i: number;
  stdout?: string;
  stderr?: string;
  exit?: number;
}

/** Values by what they describe, such as `step 31: service2 update`. */
export type Facts = Map<string, string>;

const mask = (text: string): string =>
  text
    .replace(/@sha256:[0-9a-f]{64}/g, '')
    .replace(/\b(?:[0-9a-f]{64}|[0-9a-z]{25})\b/g, 'ID')
    .replace(/\.\d+\.ID\b/g, '.SLOT.ID')
    .replace(/(\d+\.\d+\.\d+\.\d+):\d{5}\b/g, '$1:PORT')
    .trim();

const list = (items: readonly string[]): string => items.toSorted().join('; ');
const distinct = (items: readonly string[]): string => list([...new Set(items)]);
const counted = (items: readonly string[]): string =>
  list([...groupBy(items, (item) => item)].map(([item, { length }]) => `${length} × ${item}`));

type Fact = readonly [subject: string, value: string];

/** The rows of one kind in the output of a probe. */
const rowsOf = (output: string, kind: string): string[][] =>
  output.split('\n').flatMap((line) => (line.startsWith(`${kind}|`) ? [line.split('|').slice(1)] : []));

/** The result of every command, and the state that the probes printed. */
export function factsOf(outputs: readonly Output[]): Facts {
  const facts: Facts = new Map();
  // Which host has a container is chance, so those of all hosts are counted together.
  const containers: string[][] = [];
  for (const { i, stdout = '', stderr = '', exit } of outputs) {
    const output = mask(stdout);
    const found: Fact[] = [['result', mask(`exit ${exit!} ${stderr}`)], ...stateOf(output)];
    containers.push(...rowsOf(output, 'container').filter(([, image = '']) => !isShortLived(image)));
    if (rowsOf(output, 'host').length === 0 && containers.length > 0)
      found.push(['containers', counted(containers.splice(0).map((row) => row.join(' ')))]);
    for (const [subject, value] of found) facts.set(`step ${i}: ${subject}`, value);
  }
  return facts;
}

function stateOf(output: string): Fact[] {
  const rows = (kind: string): string[][] => rowsOf(output, kind);
  const joined = (kind: string): string[] => rows(kind).map((row) => row.join(' '));
  if (rows('host').length > 0) return [['host', list(joined('host'))]];
  if (rows('node').length === 0) return [];
  const tasks = rows('task').map(taskOf);
  return [
    ['nodes', list(joined('node').map((row) => row.replace('Leader', 'Reachable')))],
    ['networks', list(joined('network'))],
    ['services', list(rows('service').map((row) => row.slice(0, -1).join(' ')))],
    ...rows('update').map(([name, status = '']): Fact => [`${name!} update`, status]),
    ...rows('service').flatMap((row) =>
      taskFacts(
        row.at(-1)!,
        tasks.filter(({ service }) => service === row[0]),
      ).map(([subject, value]): Fact => [`${row[0]!} ${subject}`, value]),
    ),
  ];
}

type Task = Record<'service' | 'image' | 'node' | 'desired' | 'state' | 'error', string>;

function taskOf([name = '', image = '', node = '', desired = '', state = '', error = '']: readonly string[]): Task {
  return { service: name.split('.')[0]!, image, node, desired, state: state.split(' ')[0]!, error };
}

const hasEnded = ({ state }: Task): boolean =>
  ['Complete', 'Failed', 'Rejected', 'Shutdown', 'Orphaned'].includes(state);

const isWanted = ({ desired }: Task): boolean => !['Shutdown', 'Remove'].includes(desired);

function taskFacts(replicas: string, tasks: readonly Task[]): Fact[] {
  const current = tasks.filter((task) =>
    isShortLived(task.image) ? task.desired === 'Ready' || (isWanted(task) && !hasEnded(task)) : !hasEnded(task),
  );
  const lasting = current.filter(({ image, state, error }) => !isShortLived(image) || (state === 'Pending' && error));
  const describe = ({ image, desired, state, error }: Task): string =>
    `${image} ${isShortLived(image) ? '' : `${desired}/`}${state} ${error}`.trim();
  const perNode = [...groupBy(lasting, ({ node }) => node).values()].map(({ length }) => String(length));
  // Tasks that end and are replaced all the time never settle, so only their number is compared.
  const isRestarting = current.length > lasting.length;
  return [
    ['tasks', counted(current.map((task) => (lasting.includes(task) ? describe(task) : `${task.image} restarting`)))],
    ['tasks per node', list(perNode)],
    ['replicas', isRestarting ? 'varying' : replicas],
    ['errors', distinct(tasks.flatMap(({ error }) => error || []))],
  ];
}
