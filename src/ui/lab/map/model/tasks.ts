import type { HostView, NodeView, ServiceView, TaskView, View } from '../../../../lab/index.ts';
import type { GlyphName } from '../../../controls/status.tsx';
import type { Messages } from '../../../words/index.ts';
import { isCut } from './faults.ts';
import { imageName, isUpdating } from './services.ts';

/* The tasks of a swarm as the site shows them. */

/** Words for states that have no name in Docker. */
export type TaskWords = Pick<Messages, 'noReport' | 'missing' | 'stopping'>;

export interface TaskRow {
  id: string;
  serviceId: string;
  /** Undefined: the service lacks a task for this slot. */
  task: TaskView | undefined;
  /** `web.1`; a global service's own name. */
  name: string;
  /** The slot in the hexagon. A global service has no slots. */
  label: string;
  image: string;
  glyph: GlyphName;
  word: string;
  /** `pending`: the task should run, but does not. */
  look: 'new' | 'old' | 'pending' | 'past';
  /** The lab's time from which the task is only history, and is folded away: see `foldTime`. */
  foldsAt: number;
}

const endedStates = new Set(['complete', 'shutdown', 'failed', 'rejected', 'remove', 'orphaned']);
const glyphs: Readonly<Record<TaskView['state'], GlyphName>> = {
  new: 'pending',
  allocated: 'pending',
  pending: 'pending',
  assigned: 'starting',
  accepted: 'starting',
  preparing: 'starting',
  ready: 'starting',
  starting: 'starting',
  running: 'running',
  complete: 'complete',
  shutdown: 'shutdown',
  remove: 'shutdown',
  failed: 'failed',
  rejected: 'rejected',
  orphaned: 'orphaned',
};

/** A state as Docker prints it. */
export const stateWord = (state: string): string => state.charAt(0).toUpperCase() + state.slice(1);

/** Whether a task belongs to the history of its slot: it has ended or is being replaced. */
const isPast = (task: TaskView): boolean =>
  task.desiredState === 'shutdown' ||
  task.desiredState === 'remove' ||
  (endedStates.has(task.state) && task.state !== 'complete');

/**
 * The state of a task. The swarm only knows the state that the node reported last. If the node cannot report, or there
 * is no leader, the host's containers show more.
 */
function stateOf(
  view: View,
  task: TaskView,
  node: NodeView | undefined,
  words: TaskWords,
): Pick<TaskRow, 'glyph' | 'word'> {
  const isStopping = task.state === 'running' && isPast(task);
  // A program that is stopped for its health check may still exit with 0, which is no success.
  const isUnhealthy = view.containers[task.containerId ?? '']?.health === 'unhealthy' && isPast(task);
  const reported: Pick<TaskRow, 'glyph' | 'word'> = isStopping
    ? { glyph: 'stopping', word: words.stopping }
    : {
        glyph: task.state === 'complete' && isUnhealthy ? 'shutdown' : glyphs[task.state],
        word: stateWord(task.state),
      };
  if (!node || endedStates.has(task.state)) return reported;
  const host = view.hosts[node.hostname];
  const leader = view.swarm?.nodes[view.swarm.leader ?? '']?.hostname;
  const runs = view.containers[task.containerId ?? '']?.state === 'running';
  const reports = node.state === 'ready' && isMember(host, node) && !host?.cutFrom.includes(leader ?? '');
  if (reports && (leader !== undefined || runs || task.state !== 'running')) return reported;
  const isSeen = host?.powered && host.engine === 'running' && !isCut(view, host.name);
  // The container's state, as `docker ps -a` shows it.
  return isSeen && !runs ? { glyph: 'shutdown', word: 'Exited' } : { glyph: 'orphaned', word: words.noReport };
}

/** Whether a host takes part in the swarm as this node. */
const isMember = (host: HostView | undefined, node: NodeView): boolean =>
  host?.swarm.state === 'active' && host.swarm.nodeId === node.id;

/** A slot has recovered from a failure once its new task has run for this long. A crash loop never gets there. */
const recoveryTime = 10_000_000;

/**
 * When a past task stops saying anything about the present. Until then it explains why its slot isn't working, or its
 * container may still be running.
 * @param slot all tasks of its slot, newest first
 */
function foldTime(task: TaskView, slot: readonly TaskView[], service: ServiceView | undefined): number {
  if (!endedStates.has(task.state)) return Infinity;
  // A later task that got as far as running, such as one on a lost node, shows that this failure is over.
  const latest = slot.find((each) => isPast(each) && (each.state === 'running' || endedStates.has(each.state)));
  if (task.state === 'shutdown' || task !== latest) return 0;
  const present = slot.find((each) => !isPast(each));
  if (!present) return service && service.running < service.desired ? Infinity : 0;
  return present.state === 'running' ? present.since + recoveryTime : present.state === 'complete' ? 0 : Infinity;
}

/** The tasks of a global service have no slot, and replace each other on their node. */
const slotOf = ({ serviceId, slot, nodeId }: TaskView): string => `${serviceId} ${slot || nodeId}`;

function rowOf(view: View, task: TaskView, words: TaskWords, slot: readonly TaskView[]): TaskRow {
  const service = view.swarm?.services[task.serviceId];
  const global = task.slot === 0;
  const state = stateOf(view, task, view.swarm?.nodes[task.nodeId], words);
  const isWanted = ['pending', 'starting', 'shutdown'].includes(state.glyph);
  return {
    id: task.id,
    serviceId: task.serviceId,
    task,
    name: global ? task.serviceName : `${task.serviceName}.${task.slot}`,
    label: global ? '' : String(task.slot),
    image: imageName(task.image),
    ...state,
    look: isPast(task) ? 'past' : isWanted ? 'pending' : isUpdating(service) && !task.upToDate ? 'old' : 'new',
    foldsAt: isPast(task) ? foldTime(task, slot, service) : Infinity,
  };
}

/**
 * All tasks: by service in order of creation, then by slot, then the present one before past ones, then newest first.
 * The service that has visitors comes first, so that their way to it is short.
 */
export function taskRows(view: View, words: TaskWords): TaskRow[] {
  const place = new Map(Object.keys(view.swarm?.services ?? {}).map((id, i) => [id, i]));
  for (const { id, ports } of Object.values(view.swarm?.services ?? {}))
    if (view.visitors && ports.some(({ PublishedPort }) => PublishedPort === view.visitors!.port)) place.set(id, -1);
  const rank = (task: TaskView): number => place.get(task.serviceId) ?? place.size;
  const tasks = Object.values(view.swarm?.tasks ?? {}).sort(
    (a, b) =>
      rank(a) - rank(b) || a.slot - b.slot || Number(isPast(a)) - Number(isPast(b)) || b.createdAt - a.createdAt,
  );
  const slots = new Map<string, TaskView[]>();
  for (const task of tasks) slots.set(slotOf(task), [...(slots.get(slotOf(task)) ?? []), task]);
  return tasks.map((task) => rowOf(view, task, words, slots.get(slotOf(task))!));
}

/** Tasks that wait for a node, and slots without a task. */
export function withoutNode(view: View, words: TaskWords): TaskRow[] {
  const rows = taskRows(view, words).filter(({ look }) => look !== 'past');
  const missing = Object.values(view.swarm?.services ?? {}).flatMap((service) =>
    emptySlots(service, rows).map((slot): TaskRow => ({
      id: `${service.id}.${slot}`,
      serviceId: service.id,
      task: undefined,
      name: `${service.name}.${slot}`,
      label: String(slot),
      image: imageName(service.spec.TaskTemplate.ContainerSpec?.Image ?? ''),
      glyph: 'pending',
      word: words.missing,
      look: 'pending',
      foldsAt: Infinity,
    })),
  );
  return [...rows.filter(({ task }) => task?.nodeId === ''), ...missing];
}

/** The lowest free slots of a service, as many as it lacks tasks. Jobs and global services have no fixed number. */
function emptySlots({ id, mode, desired }: ServiceView, rows: readonly TaskRow[]): number[] {
  if (mode !== 'replicated') return [];
  const taken = new Set(rows.flatMap(({ serviceId, task }) => (task && serviceId === id ? task.slot : [])));
  const free = Array.from({ length: desired }, (_, i) => i + 1).filter((slot) => !taken.has(slot));
  return free.slice(0, Math.max(0, desired - taken.size));
}

/** Divides a host's tasks into those that matter at the lab's time `now`, and the history. */
export const fold = (tasks: readonly TaskRow[], now: number): Record<'rows' | 'history', TaskRow[]> => ({
  rows: tasks.filter(({ foldsAt }) => foldsAt > now),
  history: tasks.filter(({ foldsAt }) => foldsAt <= now),
});

/** Whether a past task stands directly below its replacement, which is what `\_` means in `docker service ps`. */
export const followsReplacement = ({ look, task }: TaskRow, above: TaskRow | undefined): boolean =>
  look === 'past' && above?.task !== undefined && above.look !== 'past' && slotOf(above.task) === slotOf(task!);

/** The tasks that this one has replaced, on any host, newest first. */
export const predecessorsOf = (own: TaskView, view: View, words: TaskWords): TaskRow[] =>
  taskRows(view, words).filter(({ task }) => slotOf(task!) === slotOf(own) && task!.createdAt < own.createdAt);

/** The most waiting tasks that are listed one by one. */
const waitingListed = 8;

/** Waiting tasks one by one, or if there are many, one entry for those of a service that are in the same state. */
export function groupWaiting(rows: readonly TaskRow[]): TaskRow[] {
  if (rows.length <= waitingListed) return [...rows];
  const groups = new Map<string, { first: TaskRow; n: number }>();
  for (const row of rows) {
    const key = `${row.serviceId} ${row.image} ${row.word}`;
    const { first = row, n = 0 } = groups.get(key) ?? {};
    groups.set(key, { first, n: n + 1 });
  }
  return [...groups.values()].map(({ first, n }) =>
    n === 1 ? first : { ...first, name: `${first.name.replace(/\.\d+$/, '')} ×${n}`, label: '' },
  );
}
