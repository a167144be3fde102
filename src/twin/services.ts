import { isPlain, type Plain } from '../lab/script/guards.ts';
import { allows, constraintFault } from '../lab/rules/constraints.ts';
import type { NodeView, Twin } from '../lab/index.ts';
import type { ServiceSpec } from '../lab/rules/spec-defaults.ts';
import type { ImportedNode } from './hosts.ts';
import { withHostNetwork } from './networks.ts';
import { list, number, plain, text } from './objects.ts';
import { complete, earlierFailureOf, outcomeIn, running, type TaskOutcome } from './outcomes.ts';
import { isSameTask, storedSpec } from './stored-spec.ts';
import type { History, TaskRow } from './task-rows.ts';

type Service = Twin['objects']['services'][number];
type Task = Twin['objects']['tasks'][number];

/** What the import of a service needs to know about the whole swarm. */
export interface Surroundings {
  readonly nodes: readonly ImportedNode[];
  /** The IDs and names of the swarm's networks. */
  readonly networks: ReadonlySet<string>;
  readonly histories: ReadonlyMap<string, readonly History[]>;
  /** Which tasks the description lists. Before 1.0.0, the command may have printed only those that should run and have a node. */
  readonly listed: 'all' | 'running' | 'none';
}

/** No more tasks than the emulator allows a service. */
const mostTasks = 10_000;

const isJob = ({ Mode }: ServiceSpec): boolean => Boolean(Mode.ReplicatedJob ?? Mode.GlobalJob);

const specOf = (spec: unknown, { networks }: Surroundings): ServiceSpec =>
  withHostNetwork({ ...plain(spec), Mode: plain(plain(spec)['Mode']) } as unknown as ServiceSpec, networks);

/** The nodes that satisfy a service's constraints. */
function nodesFor({ TaskTemplate }: ServiceSpec, nodes: readonly ImportedNode[]): ImportedNode[] {
  const constraints = list(TaskTemplate.Placement?.Constraints).map(text);
  if (constraints.some(constraintFault)) return [];
  return nodes.filter(({ id, host, manager, object }) => {
    const labels = plain(plain(object['Spec'])['Labels']);
    const role = manager ? 'manager' : 'worker';
    const facts = {
      id,
      hostname: host.name,
      address: host.address,
      role,
      labels,
      engineLabels: object['EngineLabels'],
    };
    return allows(constraints, facts as NodeView);
  });
}

const isAvailable = ({ off, object }: ImportedNode): boolean =>
  !off && plain(object['Spec'])['Availability'] === 'active';

/** Whether the restart policy leaves a slot empty once its task has finished. */
const staysFinished = ({ TaskTemplate }: ServiceSpec, { listed }: Surroundings, hasRows: boolean): boolean => {
  const condition = TaskTemplate.RestartPolicy?.Condition;
  return condition === 'none' || (condition === 'on-failure' && listed !== 'none' && !hasRows);
};

/** The finished tasks that a description of only the running ones must have left out. */
function unlistedTasks(id: string, spec: ServiceSpec, rows: readonly TaskRow[], around: Surroundings): Task[] {
  if (around.listed === 'all' || !(isJob(spec) || staysFinished(spec, around, rows.length > 0))) return [];
  // A global job has probably run on nodes that have been drained or lost since, too.
  const nodes = nodesFor(spec, around.nodes).filter((node) => spec.Mode.GlobalJob ?? isAvailable(node));
  const { Replicated, ReplicatedJob } = spec.Mode;
  const size = Math.min(mostTasks, number(Replicated?.Replicas ?? ReplicatedJob?.TotalCompletions ?? 1));
  const places =
    (Replicated ?? ReplicatedJob)
      ? Array.from({ length: size }, (_, i) => ({ Slot: Replicated ? i + 1 : i, node: nodes[i % nodes.length] }))
      : nodes.map((node) => ({ Slot: 0, node }));
  const taken = new Set(rows.map(({ slot, node }) => slot || node));
  return places.flatMap(({ Slot, node }, i) => {
    if (!node || taken.has(Slot || node)) return [];
    const ID = `${[...id].reverse().join('').slice(0, 6)}${i.toString(36).padStart(4, '0')}${id.slice(0, 15)}`;
    return [{ ID, ServiceID: id, NodeID: node.id, Slot, State: 'complete' }];
  });
}

/** The tasks of a slot that matter for scheduling: those that run, and the latest if it has ended. */
function tasksIn(history: History): { readonly row: TaskRow; readonly State: Task['State'] }[] {
  return history.flatMap((row, i): ReturnType<typeof tasksIn> => {
    const { state, isWanted, node } = row;
    if (state === 'complete' || state === 'failed' || state === 'rejected' || state === 'shutdown')
      return i === 0 ? [{ row, State: state }] : [];
    // The manager still counts a task on a node that is down, since nobody has reported its end.
    if (!isWanted) return state === 'running' && node?.off ? [{ row, State: state }] : [];
    // The lab's scheduler creates the waiting ones anew.
    return state === 'pending' || state === 'new' ? [] : [{ row, State: undefined }];
  });
}

/** The outcome of a service without any evidence in its tasks. */
function presumedOutcome(spec: ServiceSpec, finished: readonly Task[], around: Surroundings): TaskOutcome {
  if (isJob(spec) || finished.length > 0) return complete;
  const { Reservations = {} } = spec.TaskTemplate.Resources ?? {};
  const mayWait = Object.keys(Reservations).length > 0 || !nodesFor(spec, around.nodes).some(isAvailable);
  // It should be running and has room, yet the description lists no task: so it was between two attempts.
  return around.listed === 'running' && spec.Mode.Replicated?.Replicas !== 0 && !mayWait
    ? { State: 'failed' }
    : running;
}

/** A service and its tasks, as the lab's header stores them. */
export function serviceOf(described: Plain, around: Surroundings): { service: Service; tasks: Task[] } {
  const { ID, Spec, PreviousSpec, Endpoint, UpdateStatus } = described;
  const id = text(ID);
  const inspected = specOf(Spec, around);
  const previous = isPlain(plain(PreviousSpec)['TaskTemplate']) ? specOf(PreviousSpec, around) : undefined;
  const { State, Message } = plain(UpdateStatus);
  const histories = around.histories.get(text(inspected.Name)) ?? [];
  const template = plain(Spec)['TaskTemplate'] as ServiceSpec['TaskTemplate'];
  const [image, oldImage] = [inspected, previous].map((each) => each?.TaskTemplate.ContainerSpec?.Image);
  const isUnfinished = previous !== undefined && State !== undefined && !text(State).endsWith('completed');
  const isPrevious = (row: TaskRow): boolean =>
    isUnfinished && (row.spec ? !isSameTask(row.spec, template) : image !== oldImage && row.image === oldImage);

  const rows = histories.flat();
  const earlier = previous?.TaskTemplate;
  // An update that left no status replaced no task, so it changed nothing in how the template is stored.
  const unchanged = earlier && State === undefined && isSameTask(earlier, inspected.TaskTemplate) ? earlier : undefined;
  const exact = rows.find((row) => row.spec && isSameTask(row.spec, template))?.spec ?? unchanged;
  const { spec, uncertain } = storedSpec(inspected, { exact, earlier });

  const finished = unlistedTasks(id, spec, rows, around);
  const { outcome, failsOn } = outcomeIn(histories.filter(([latest]) => !isPrevious(latest)));
  const oldOutcome = outcomeIn(histories.filter(([latest]) => isPrevious(latest))).outcome;
  const oldFailure = image === oldImage ? undefined : earlierFailureOf(oldImage, histories);
  // A job that is still running is expected to finish.
  const current = isJob(spec) && outcome === running ? complete : (outcome ?? presumedOutcome(spec, finished, around));
  const usual = isJob(spec) || current === complete ? complete : running;

  const total = spec.Mode.ReplicatedJob?.TotalCompletions ?? Infinity;
  const tasks = histories.flatMap(tasksIn).flatMap(({ row, State: state }): Task[] => {
    if (!row.node || row.slot >= total) return [];
    const ended = state && { State: state, ...(row.error === '' ? {} : { Error: row.error }) };
    const place = { ServiceID: id, NodeID: row.node.id, Slot: row.slot };
    return [{ ID: row.id, ...place, ...ended, ...(isPrevious(row) ? { Previous: true } : {}) }];
  });
  const { Ports, VirtualIPs } = plain(Endpoint);
  const addresses = list(VirtualIPs).filter((each) => around.networks.has(text(plain(each)['NetworkID'])));
  const service = {
    ID: id,
    Spec: spec,
    Outcome: current,
    ...(Object.keys(failsOn).length > 0 ? { FailsOn: failsOn } : {}),
    ...(previous ? { PreviousSpec: previous, PreviousOutcome: oldOutcome ?? oldFailure ?? usual } : {}),
    ...(uncertain.length > 0 ? { Uncertain: uncertain } : {}),
    ...(list(Ports).length > 0 ? { Ports } : {}),
    ...(addresses.length > 0 ? { VirtualIPs: addresses } : {}),
    ...(State === undefined ? {} : { UpdateStatus: { State: text(State), Message: text(Message) } }),
  } as Service;
  return { service, tasks: [...tasks, ...finished] };
}
