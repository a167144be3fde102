import type { ServiceView, TaskView, View } from '../../../../lab/index.ts';
import type { GlyphName } from '../../../controls/status.tsx';
import type { HostRow } from '../model/hosts.ts';
import { isTroubled } from './problems.ts';
import type { TaskRow } from '../model/tasks.ts';

/* What the map of many hosts shows beside its tiles, and which tiles and tasks its filters leave. */

export interface ServiceRow {
  id: string;
  name: string;
  /** The number of its tasks that run, or for a job that have completed. */
  have: number;
  want: number;
  /** The number of its tasks that fail. */
  failing: number;
}

/** The number of tasks that a job needs to complete. */
const completionsOf = ({ spec, completed, desired }: ServiceView): number =>
  spec.Mode?.ReplicatedJob?.TotalCompletions ?? Math.max(completed, desired);

/**
 * The services with their tasks: first those that fail, then those that lack tasks, each in order of creation. Unlike
 * `docker service ls`, this doesn't count tasks on lost nodes as running.
 */
export function serviceRows(
  swarms: readonly View[],
  hosts: readonly HostRow[],
  failing: ReadonlySet<string>,
): ServiceRow[] {
  const tasks = presentTasks(hosts);
  const rank = (row: ServiceRow): number => (row.failing > 0 ? 0 : row.have < row.want ? 1 : 2);
  return swarms
    .flatMap(({ swarm }) => Object.values(swarm?.services ?? {}))
    .map((service) => {
      const own = tasks.filter(({ serviceId }) => serviceId === service.id);
      const isJob = service.mode.endsWith('-job');
      return {
        id: service.id,
        name: service.name,
        have: isJob ? service.completed : own.filter(({ glyph }) => glyph === 'running').length,
        want: isJob ? completionsOf(service) : service.desired,
        failing: own.filter(({ id }) => failing.has(id)).length,
      };
    })
    .sort((a, b) => rank(a) - rank(b));
}

/** The tasks of these hosts, without their history. */
export const presentTasks = (hosts: readonly HostRow[]): TaskRow[] =>
  hosts.flatMap(({ tasks }) => tasks.filter(({ look }) => look !== 'past'));

/** How many tasks are in each state, and how many hosts are down, drained or paused. A failing task counts as Failed. */
export function stateCounts(
  hosts: readonly HostRow[],
  waiting: readonly TaskRow[],
  failing: ReadonlySet<string>,
): { glyph: GlyphName; word: string; n: number }[] {
  const shared: Partial<Record<GlyphName, string>> = { pending: 'Pending', starting: 'Starting' };
  const states = [
    ...[...presentTasks(hosts), ...waiting].map(({ id, glyph, word }) =>
      failing.has(id) && glyph !== 'orphaned'
        ? { glyph: 'failed' as const, word: 'Failed' }
        : { glyph, word: shared[glyph] ?? word },
    ),
    ...hosts.flatMap(hostStates),
  ];
  const counts = new Map<string, { glyph: GlyphName; word: string; n: number }>();
  for (const state of states) counts.set(state.word, { ...state, n: (counts.get(state.word)?.n ?? 0) + 1 });
  return [...counts.values()].sort((a, b) => b.n - a.n);
}

/** The states of a host other than Ready and Active. */
export function hostStates({ status, availability }: HostRow): { glyph: GlyphName; word: string }[] {
  return [
    ...(status && status.glyph !== 'ready' ? [status] : []),
    ...(availability?.glyph ? [{ glyph: availability.glyph, word: availability.word }] : []),
  ];
}

/** Why each of the failing tasks fails, by ID: the latest error in its slot, which may be from another host. */
export function errorsOf(hosts: readonly HostRow[], failing: ReadonlySet<string>): ReadonlyMap<string, string> {
  const tasks = hosts.flatMap((host) => host.tasks.flatMap(({ task }) => task ?? []));
  const slotOf = ({ serviceId, slot, nodeId }: TaskView): string => `${serviceId} ${slot || nodeId}`;
  const latest = new Map<string, string>();
  for (const task of tasks.sort((a, b) => a.createdAt - b.createdAt))
    if (task.error) latest.set(slotOf(task), task.error);
  return new Map(tasks.filter(({ id }) => failing.has(id)).map((task) => [task.id, latest.get(slotOf(task)) ?? '']));
}

export interface MapFilter {
  /** Part of the name of a host or a task, or of an image. */
  text: string;
  serviceId: string | undefined;
  onlyProblems: boolean;
}

/** The hosts that a filter leaves, and the IDs of the tasks that match it. Choosing a service hides no host. */
export function applyFilter(
  hosts: readonly HostRow[],
  { text, serviceId, onlyProblems }: MapFilter,
  failing: ReadonlySet<string>,
): { hosts: HostRow[]; tasks: ReadonlySet<string> } {
  const wanted = text.trim().toLowerCase();
  const has = (name: string): boolean => name.toLowerCase().includes(wanted);
  const matching = new Set<string>();
  const left = hosts.filter((host) => {
    const isNamed = has(host.name);
    const found = presentTasks([host]).filter(
      ({ id, name, image }) => (isNamed || has(name) || has(image)) && (!onlyProblems || failing.has(id)),
    );
    for (const task of found) if (serviceId === undefined || task.serviceId === serviceId) matching.add(task.id);
    return found.length > 0 || (isNamed && (!onlyProblems || isTroubled(host)));
  });
  return { hosts: left, tasks: matching };
}
