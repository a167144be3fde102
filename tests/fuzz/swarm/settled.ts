import { isOutdated, type Node, type Service, type Task } from '../../../src/emulator/swarm/index.ts';
import { same } from '../../../src/emulator/swarm/same.ts';
import { jobSize, modeOf, replicasOf } from '../../../src/emulator/swarm/service.ts';
import { active, terminal, wanted } from '../../../src/emulator/swarm/states.ts';
import { longRunning } from './engine.ts';
import { meetsConstraints, hostPorts, isPlaced } from './invariants.ts';
import { alwaysRestarts, difference, type Ledger } from './ledger.ts';
import { isUpdating } from './stranded-updates.ts';
import type { Machine, World } from './world.ts';

/* The state that a swarm must reach after its faults have ended. Each function returns a list of problems. */

const imageOf = (spec: Service['spec']): string => spec.TaskTemplate.ContainerSpec?.Image ?? '';

/** Whether a service's tasks run until they are stopped, and are always replaced when they fail. */
function isLongRunning({ spec, previousSpec }: Service): boolean {
  return [spec, previousSpec ?? spec].every((one) => longRunning.has(imageOf(one)) && alwaysRestarts(one.TaskTemplate));
}

const usable = ({ status, spec }: Node): boolean => status.state === 'ready' && spec.Availability === 'active';

/** Whether a node could run a task, computed from the store without the scheduler's code. */
function couldTake(ledger: Ledger, node: Node, task: Task): boolean {
  const here = ledger.tasks.filter((other) => isPlaced(other) && other.nodeId === node.id);
  const { MemoryBytes: needed = 0 } = task.spec.Resources?.Reservations ?? {};
  const reserved = here.reduce((sum, other) => sum + (other.spec.Resources?.Reservations?.MemoryBytes ?? 0), 0);
  const limit = task.spec.Placement?.MaxReplicas ?? 0;
  const own = here.filter((other) => other.serviceId === task.serviceId && active(other)).length;
  const ports = new Set(here.flatMap(hostPorts));
  return (
    usable(node) &&
    meetsConstraints(task.spec.Placement?.Constraints, node) &&
    (needed === 0 || reserved + needed <= (node.description?.Resources.MemoryBytes ?? 0)) &&
    (limit === 0 || own < limit) &&
    !hostPorts(task).some((port) => ports.has(port))
  );
}

/** Whether another service holds one of this service's ports. Its tasks then wait for the port. */
function portsTaken(ledger: Ledger, { id, spec }: Service): boolean {
  const taken = ledger.services
    .filter((other) => other.id !== id)
    .flatMap((other) => other.endpoint?.ports ?? [])
    .map(({ Protocol = 'tcp', PublishedPort = 0 }) => `${Protocol}/${String(PublishedPort)}`);
  return (spec.EndpointSpec?.Ports ?? []).some(
    ({ Protocol = 'tcp', PublishedPort = 0 }) =>
      PublishedPort > 0 && taken.includes(`${Protocol}/${String(PublishedPort)}`),
  );
}

/**
 * Whether a network of a service was removed while the request that attaches it was on its way. The request still succeeds
 * (controlapi validateNetworks), and the tasks wait for the network.
 */
const lacksNetwork = ({ tables }: Ledger, { spec }: Service): boolean =>
  (spec.TaskTemplate.Networks ?? []).some(({ Target }) => !tables.network.has(Target));

/**
 * Whether a full node keeps rejecting a global service's task. The node changes when it gets an address on the task's
 * network, so the constraint enforcer checks it, and rejects the tasks that come last by ID. The next task starts this
 * over, until one has a low enough ID (allocator, orchestrator/constraintenforcer).
 */
function isTurnedAway(ledger: Ledger, task: Task): boolean {
  const node = ledger.tables.node.get(task.nodeId);
  if (!node || task.slot > 0 || task.networks.length === 0) return false;
  return wanted(task) && task.status.state === 'rejected' && !couldTake(ledger, node, task);
}

/** A problem when a task should run, does not, and has no valid reason. */
function stuck(ledger: Ledger, service: Service, task: Task): string | undefined {
  const { state } = task.status;
  if (state === 'running' || isTurnedAway(ledger, task)) return undefined;
  const where = `task ${task.id} of ${service.spec.Name} stays ${state}`;
  if (state === 'new') return portsTaken(ledger, service) || lacksNetwork(ledger, service) ? undefined : where;
  if (state !== 'pending') return where;
  // The scheduler gives up on a task of an earlier spec (recording 74). An automatic rollback makes that spec the current
  // one again, but doesn't touch the task.
  if (task.nodeId === '' && (task.specVersion < service.specVersion || ledger.wasSuperseded(task))) return undefined;
  const nodes = ledger.nodes.filter(({ id }) => task.nodeId === '' || task.nodeId === id);
  const free = nodes.find((node) => couldTake(ledger, node, task));
  return free && `${where}, although node ${free.id} could run it: ${task.status.err}`;
}

const isUpdateComplete = ({ updateStatus }: Service): boolean => updateStatus?.state.endsWith('completed') ?? false;

/**
 * Whether an update may be under way. One that changes nothing clears the status, but the update before it carries on
 * (controlapi UpdateService, orchestrator/update Supervisor).
 */
const mayBeUpdating = (service: Service): boolean =>
  isUpdating(service) || (!service.updateStatus && same(service.spec, service.previousSpec));

/** Whether a task has yet to start. An update waits for it even if its node is gone (orchestrator/update updateTask). */
const hasUnstartedTask = (ledger: Ledger, { id }: Service): boolean =>
  ledger.tasksOf(id).some((task) => !terminal(task) && task.status.state !== 'running');

/** Whether an update waits for a task. `stuck` checks that a task which should run has a reason to wait. */
const isBlocked = (ledger: Ledger, service: Service): boolean =>
  mayBeUpdating(service) && hasUnstartedTask(ledger, service);

/**
 * The tasks of older specs that may have ended without a successor. Each keeps its place until an update reaches it, even
 * if it's deleted while the update waits (recording 175).
 */
function abandoned(ledger: Ledger, service: Service): Task[] {
  // The status stays "completed" while the update goes back to the slots that it skipped.
  if (isUpdateComplete(service) && !hasUnstartedTask(ledger, service)) return [];
  const deleted = isBlocked(ledger, service) ? ledger.deletedTasksOf(service.id) : [];
  return [...ledger.tasksOf(service.id), ...deleted].filter(({ spec }) => !alwaysRestarts(spec));
}

function replicated(ledger: Ledger, service: Service): string[] {
  const slots = ledger
    .tasksOf(service.id)
    .filter(wanted)
    .map(({ slot }) => slot);
  const problems: string[] = [];
  const replicas = replicasOf(service);
  const held = new Set([...slots, ...abandoned(ledger, service).map(({ slot }) => slot)]);
  if (new Set(slots).size > replicas || held.size < replicas)
    problems.push(`${service.spec.Name} has ${String(new Set(slots).size)} slots instead of ${String(replicas)}`);
  return problems;
}

/** Whether no update will finish its work on a node: it waits, it is paused, or the node is. */
const isHeldUp = (ledger: Ledger, service: Service, node: Node): boolean =>
  isBlocked(ledger, service) || service.updateStatus?.state.endsWith('paused') || node.spec.Availability === 'pause';

/**
 * How many of a node's tasks count while an update is held up. A start-first update stops the old tasks only once
 * the new one runs. An old task that ends before that is restarted with the new spec, and stays until the update
 * completes (recording 174).
 */
function countDuringUpdate(ledger: Ledger, service: Service, node: Node, tasks: readonly Task[]): number {
  const current = tasks.filter((task) => wanted(task) && !isOutdated(service, task, node));
  const deleted = ledger.deletedTasksOf(service.id).filter(({ nodeId }) => nodeId === node.id);
  const ended = [...tasks, ...deleted].filter(
    (task) => ['complete', 'failed', 'rejected'].includes(task.status.state) && isOutdated(service, task, node),
  );
  return Math.max(1, current.length - ended.length);
}

/** Whether a task was created after its node's last change, and has never been assigned to it. */
const cameTooLate = ({ meta, status }: Task, node: Node): boolean =>
  ['new', 'pending'].includes(status.state) && meta.createdAt >= node.meta.updatedAt;

function global(ledger: Ledger, service: Service): string[] {
  const tasks = ledger.tasksOf(service.id);
  return ledger.nodes.flatMap((node) => {
    const here = tasks.filter((task) => task.nodeId === node.id);
    const live = here.filter(wanted);
    const fit = meetsConstraints(service.spec.TaskTemplate.Placement?.Constraints, node);
    const expected = usable(node) && fit ? 1 : 0;
    const isWaiting = ledger.hasUsedStartFirst(service.id) && isHeldUp(ledger, service, node);
    const isAbandoned = abandoned(ledger, service).some(({ nodeId }) => nodeId === node.id);
    // An update doesn't check a node again when its turn comes (recording 176), if it has no old task to stop first.
    const isUnchecked = isWaiting || (isAbandoned && isHeldUp(ledger, service, node));
    if (isUnchecked && expected === 0 && live.length === 1 && cameTooLate(live[0]!, node)) return [];
    const length = isWaiting && live.length > 1 ? countDuringUpdate(ledger, service, node, here) : live.length;
    // A paused node keeps its task, even if it no longer meets the constraints. A node that got a certificate but never
    // reported has a task that waits for it.
    const mayHaveOne = node.spec.Availability === 'pause' || (fit && !node.description);
    if (length === expected || (length === 0 && isAbandoned) || (length <= 1 && mayHaveOne)) return [];
    return [`${service.spec.Name} has ${String(length)} tasks on node ${node.id} instead of ${String(expected)}`];
  });
}

function longRunningService({ ledger, strandedUpdates }: World, service: Service): string[] {
  const mode = modeOf(service.spec);
  const problems = mode === 'replicated' ? replicated(ledger, service) : global(ledger, service);
  const live = ledger.tasksOf(service.id).filter(wanted);
  for (const task of live) {
    const problem = stuck(ledger, service, task);
    if (problem !== undefined) problems.push(problem);
    const node = ledger.tables.node.get(task.nodeId);
    // An update that waits for a pending task, or has paused, leaves the remaining old tasks where they are.
    if (task.status.state !== 'running' || !node || isOutdated(service, task, node)) continue;
    if (
      node.spec.Availability === 'active' &&
      !meetsConstraints(service.spec.TaskTemplate.Placement?.Constraints, node)
    )
      problems.push(`task ${task.id} of ${service.spec.Name} runs against its constraints`);
  }
  const state = service.updateStatus?.state;
  const mustEnd = mode === 'global' ? !strandedUpdates.has(service) : live.length > 0;
  if (mustEnd && !hasUnstartedTask(ledger, service) && isUpdating(service))
    problems.push(`${service.spec.Name} stays ${String(state)}`);
  // Only check this if there is a status: a second update clears the status of the first, which may then stop
  // unnoticed, as in SwarmKit.
  if (isUpdateComplete(service))
    for (const task of live.filter(isUpdated(ledger, service)))
      if (isOutdated(service, task, ledger.tables.node.get(task.nodeId)))
        problems.push(`task ${task.id} of ${service.spec.Name} is of an old version`);
  return problems;
}

/** Whether an update replaces a task: tasks of global services on paused nodes stay (orchestrator/global). */
const isUpdated =
  (ledger: Ledger, service: Service) =>
  (task: Task): boolean =>
    modeOf(service.spec) !== 'global' || ledger.tables.node.get(task.nodeId)?.spec.Availability !== 'pause';

/** Whether none of the managers that a node knows is a manager any more. It cannot reconnect without an administrator. */
function knowsNoManager({ ledger, machines }: World, { member }: Machine): boolean {
  // A machine that has left is still listed as a node, which can even be promoted.
  const present = new Set(machines.map((machine) => machine.member.nodeId));
  return !member.managers.some(
    ({ nodeId }) => present.has(nodeId) && ledger.tables.node.get(nodeId)?.role === 'manager',
  );
}

/** The machines that are nodes of the swarm, and can reach it. */
const membersOf = (world: World): Machine[] =>
  world.machines.filter(
    (machine) => world.ledger.tables.node.has(machine.member.nodeId) && !knowsNoManager(world, machine),
  );

/** The problems of a job whose tasks all succeed: it must complete. */
function job(ledger: Ledger, service: Service): string[] {
  if (imageOf(service.spec) !== 'done') return [];
  const tasks = ledger.tasksOf(service.id).filter(({ jobIteration }) => jobIteration === service.jobStatus?.iteration);
  const problems = tasks.filter(active).flatMap((task) => {
    const node = ledger.tables.node.get(task.nodeId);
    if (task.status.state === 'complete' || (node && node.status.state !== 'ready')) return [];
    return stuck(ledger, service, task) ?? [];
  });
  const complete = tasks.filter(({ status }) => status.state === 'complete').length;
  const { total } = jobSize(service.spec);
  const open = tasks.some((task) => !terminal(task));
  const limited = service.spec.TaskTemplate.RestartPolicy !== undefined;
  if (modeOf(service.spec) === 'replicated-job' && !open && !limited && complete < total)
    problems.push(`${service.spec.Name} completed ${String(complete)} of ${String(total)}`);
  return problems;
}

/**
 * Whether a manager has rejected a job's task without stopping it. That happens if the job is updated while the task
 * waits to restart. Its agent is never told, so the container keeps running, as it does on a real swarm.
 */
const isForgotten = (task: Task | undefined): boolean =>
  task?.desiredState === 'complete' && task.status.state === 'rejected';

/** The reasons why the swarm has not settled. */
export function unsettled(world: World): string[] {
  const { ledger } = world;
  const problems: string[] = [];
  const members = membersOf(world);
  for (const { name, member } of members) {
    const node = ledger.tables.node.get(member.nodeId);
    if (node?.status.state !== 'ready') problems.push(`${name} is ${node?.status.state ?? 'gone'}`);
    if (node && (node.role !== node.spec.Role || member.isManager !== (node.role === 'manager')))
      problems.push(`${name} is a ${node.role} that is to be a ${node.spec.Role}`);
  }
  for (const service of ledger.services)
    if (modeOf(service.spec).endsWith('-job')) problems.push(...job(ledger, service));
    else if (isLongRunning(service)) problems.push(...longRunningService(world, service));
  for (const task of ledger.tasks)
    // On a node that is down a task stays until it is orphaned after 24 hours.
    if (!ledger.tables.service.has(task.serviceId) && ledger.tables.node.get(task.nodeId)?.status.state !== 'down')
      problems.push(`task ${task.id} outlived its service`);
  const running = members
    .flatMap(({ engine }) => engine.running.map(({ task }) => task.id))
    .filter((id) => !isForgotten(ledger.tables.task.get(id)))
    .sort();
  const here = new Set(members.map(({ member }) => member.nodeId));
  const reported = ledger.tasks.filter(({ status, nodeId }) => status.state === 'running' && here.has(nodeId));
  const ids = reported.map(({ id }) => id).sort();
  if (running.join() !== ids.join()) {
    const odd = [...running.filter((id) => !ids.includes(id)), ...ids.filter((id) => !running.includes(id))];
    problems.push(`tasks that run and tasks reported as running differ: ${odd.join()}`);
  }
  return problems;
}

/** Writes that were confirmed to a client and are missing now. */
export function lostWrites(world: World): string[] {
  const { removalRequested } = world;
  const { service, node, network } = world.ledger.tables;
  return [...world.acknowledged].flatMap(([id, version]) => {
    const object = service.get(id) ?? node.get(id) ?? network.get(id);
    if (!object && removalRequested.has(id)) return [];
    return object && object.meta.version >= version ? [] : [`the write of ${id} at ${String(version)} is lost`];
  });
}

/** Managers whose stores differ from the committed changes. Followers get the last write with the next heartbeat. */
export function differingStores(world: World): string[] {
  return membersOf(world).flatMap(({ name, member, copy }) => {
    const where = member.isManager && copy && difference(copy.tables, world.ledger.tables);
    return where ? [`${name} differs from what was committed in ${where}`] : [];
  });
}

/** Services whose tasks end by themselves, or keep being rejected: the swarm never settles while they exist. */
export const neverSettling = (ledger: Ledger): readonly Service[] =>
  ledger.services.filter(
    (service) =>
      modeOf(service.spec).endsWith('-job') ||
      !isLongRunning(service) ||
      ledger.tasksOf(service.id).some((task) => isTurnedAway(ledger, task)),
  );
