import { groupBy } from '../group.ts';
import type { Node, Service, Task } from '../objects.ts';
import { jobSize, modeOf, replicasOf, type Mode } from '../service.ts';
import { atMost, byAge, terminal, wanted } from '../states.ts';
import type { View } from '../store/transaction.ts';
import type { Attempts } from './attempts.ts';
import { isLost, isOutdated, suits, type Place } from './task.ts';
import type { StopReason } from '../trace-events.ts';

/*
 * What a service's tasks lack to be as its spec, the nodes and their own ends want them. Plans are made from what the
 * store has, and change nothing themselves. The rules are those of moby/swarmkit manager/orchestrator.
 */

/** One change of a plan. A task's desired state only moves forward, so that a step may find nothing left to do. */
export type OrchestratorStep =
  | { readonly do: 'create'; readonly place: Place }
  | { readonly do: 'shutdown' | 'remove'; readonly task: Task; readonly reason: StopReason }
  | { readonly do: 'delete' | 'replace'; readonly task: Task };

/** The tasks that hold a place of a service. */
export type Slot = readonly Task[];

export interface Plan {
  readonly steps: readonly OrchestratorStep[];
  /** What a rolling update brings up to date, in this order; undefined: there is nothing to update. */
  readonly rollout?: readonly Slot[] | undefined;
}

type Planner = (view: View, service: Service, attempts: Attempts) => Plan;

const each = (what: 'delete' | 'replace', tasks: readonly Task[]): OrchestratorStep[] =>
  tasks.map((task) => ({ do: what, task }));

const stop = (how: 'shutdown' | 'remove', reason: StopReason, tasks: readonly Task[]): OrchestratorStep[] =>
  tasks.map((task) => ({ do: how, task, reason }));

/** The lowest numbers from `first` on that are not taken. */
function free(count: number, first: number, taken: ReadonlySet<number>): number[] {
  const found: number[] = [];
  for (let number = first; found.length < count; number++) if (!taken.has(number)) found.push(number);
  return found;
}

/** Of all tasks of a place, those that hold it: the ones that should run, or else the last, if it gets no successor. */
function holders(tasks: readonly Task[], service: Service, attempts: Attempts): Slot {
  const live = tasks.filter(wanted);
  if (live.length > 0 || service.updateStatus?.state === 'rollback_started') return live;
  return [...tasks]
    .sort(byAge)
    .slice(-1)
    .filter((last) => !attempts.allow(service, last));
}

const replicated: Planner = (view, service, attempts) => {
  const held = new Map<number, Slot>();
  const vacant = new Map<number, Slot>();
  for (const [number, tasks] of groupBy(view.tasksOf(service.id), ({ slot }) => slot)) {
    const slot = holders(tasks, service, attempts);
    if (slot.length > 0) held.set(number, slot);
    else vacant.set(number, tasks);
  }
  const replicas = replicasOf(service);
  const slots = held.size > replicas ? bySurvival([...held.values()]) : [...held.values()];
  const fresh = free(replicas - held.size, 1, new Set(held.keys()));
  // A slot that is used again keeps its history.
  for (const number of fresh) vacant.delete(number);
  return {
    rollout: slots.slice(0, replicas),
    steps: [
      ...stop('remove', 'surplus', slots.slice(replicas).flat()),
      ...fresh.map((slot) => ({ do: 'create', place: { slot } }) as const),
      ...each('delete', [...vacant.values()].flat()),
    ],
  };
};

/**
 * Slots in the order in which a smaller service keeps them: the best of every node, then the second best of every node …
 * Running ones are better than others, then lower numbers. Slots without one certain node come last.
 */
export function bySurvival(slots: readonly Slot[]): Slot[] {
  const idle = (slot: Slot): number => Number(!slot.some(({ status }) => status.state === 'running'));
  const best = slots.toSorted((a, b) => idle(a) - idle(b) || (a[0]?.slot ?? 0) - (b[0]?.slot ?? 0));
  const onNode = groupBy(
    best.flatMap((slot) => (slot.length === 1 ? slot : [])),
    ({ nodeId }) => nodeId,
  );
  onNode.delete('');
  const ranks = new Map([...onNode.values()].flatMap((tasks) => tasks.map((task, rank) => [task, rank] as const)));
  const rankOf = ([task]: Slot): number => (task && ranks.get(task)) ?? slots.length;
  return best.sort((a, b) => rankOf(a) - rankOf(b));
}

const global: Planner = (view, service, attempts) => {
  const byNode = groupBy(view.tasksOf(service.id), ({ nodeId }) => nodeId);
  const steps: OrchestratorStep[] = [];
  const rollout: Slot[] = [];
  for (const node of view.all('node').filter((one) => !isLost(one))) {
    const slot = holders(byNode.get(node.id) ?? [], service, attempts);
    byNode.delete(node.id);
    if (!suits(node, service.spec.TaskTemplate)) steps.push(...stop('shutdown', 'unsuited', slot));
    else if (node.spec.Availability === 'pause') continue;
    else if (slot.length > 0) rollout.push(slot);
    else steps.push({ do: 'create', place: { nodeId: node.id } });
  }
  // What is left is on nodes that are lost.
  steps.push(...stop('shutdown', 'node-lost', [...byNode.values()].flat()));
  return { steps, rollout: rollout.length > 0 ? rollout : undefined };
};

/** What a change of one node means for a global service: its task there follows at once, without a rolling update. */
export function planNode(view: View, service: Service, node: Node, attempts: Attempts): OrchestratorStep[] {
  const tasks = view.tasksOn(node.id).filter(({ serviceId }) => serviceId === service.id);
  if (isLost(node)) return stop('shutdown', 'node-lost', tasks);
  // The constraint enforcer rejects the task on a node that no longer suits it (recording 72).
  if (node.spec.Availability === 'pause' || !suits(node, service.spec.TaskTemplate)) return [];
  const slot = holders(tasks, service, attempts);
  const kept = slot.find((task) => !isOutdated(service, task, node));
  const others = stop(
    'shutdown',
    'outdated',
    slot.filter((task) => task !== kept),
  );
  return kept ? others : [{ do: 'create', place: { nodeId: node.id } }, ...others];
}

/** What follows when a task that should run has ended, or its node is lost. */
export function planEnd(view: View, service: Service, task: Task): OrchestratorStep[] {
  if (modeOf(service.spec) === 'global') {
    const node = view.get('node', task.nodeId);
    // The change of the node stops the task.
    if (!node || isLost(node)) return [];
    if (node.spec.Availability === 'pause') return stop('shutdown', 'node-paused', [task]);
    if (!suits(node, service.spec.TaskTemplate)) return stop('shutdown', 'unsuited', [task]);
  }
  return each('replace', [task]);
}

/** The tasks of a job's present run, and those of earlier runs. */
function runs(view: View, service: Service): { now: Task[]; earlier: Task[] } {
  const iteration = service.jobStatus?.iteration ?? 0;
  const tasks = view.tasksOf(service.id);
  return {
    now: tasks.filter(({ jobIteration }) => jobIteration === iteration),
    earlier: tasks.filter(({ jobIteration }) => jobIteration !== iteration),
  };
}

const unfinished = (task: Task): boolean => task.status.state !== 'complete' && atMost(task.desiredState, 'complete');
const failed = (task: Task): boolean => unfinished(task) && terminal(task);

/** Some tasks at a time, until enough have completed. Those of earlier runs that have ended stay as history. */
const replicatedJob: Planner = (view, service) => {
  const { now, earlier } = runs(view, service);
  const open = now.filter(unfinished);
  const complete = now.filter(({ status }) => status.state === 'complete');
  const { total, concurrent } = jobSize(service.spec);
  const missing = Math.min(concurrent, total - complete.length) - open.length;
  const taken = new Set([...complete, ...open].map(({ slot }) => slot));
  return {
    steps: [
      ...stop(
        'remove',
        'outdated',
        earlier.filter((task) => !terminal(task)),
      ),
      ...free(missing, 0, taken).map((slot) => ({ do: 'create', place: { slot } }) as const),
      ...each('replace', open.filter(failed)),
    ],
  };
};

/** One task on each node. */
const globalJob: Planner = (view, service) => {
  const { now, earlier } = runs(view, service);
  const tasks = now.filter(({ desiredState }) => atMost(desiredState, 'complete'));
  const byNode = groupBy(tasks, ({ nodeId }) => nodeId);
  const onNodes = view.all('node').flatMap((node): OrchestratorStep[] => {
    const own = byNode.get(node.id) ?? [];
    if (!suits(node, service.spec.TaskTemplate)) return [];
    if (isLost(node))
      return stop(
        'shutdown',
        'node-lost',
        own.filter((task) => !terminal(task)),
      );
    const open = node.spec.Availability === 'active' && node.status.state === 'ready';
    return open && own.length === 0 ? [{ do: 'create', place: { nodeId: node.id } }] : [];
  });
  return { steps: [...stop('remove', 'outdated', earlier), ...onNodes, ...each('replace', tasks.filter(failed))] };
};

const planners: Readonly<Record<Mode, Planner>> = {
  replicated,
  global,
  'replicated-job': replicatedJob,
  'global-job': globalJob,
};

export const planService: Planner = (view, service, attempts) =>
  planners[modeOf(service.spec)](view, service, attempts);
