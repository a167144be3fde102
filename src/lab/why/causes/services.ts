import { minute } from '../../../emulator/sim/index.ts';
import { countTasks } from '../../../emulator/swarm/control/services.ts';
import { groupBy } from '../../../emulator/swarm/group.ts';
import type { Node, Service, Task } from '../../../emulator/swarm/objects.ts';
import { isOutdated, suits } from '../../../emulator/swarm/orchestrator/task.ts';
import { updatingOf } from '../../../emulator/swarm/orchestrator/updating.ts';
import { isJob, jobSize, modeOf, replicasOf } from '../../../emulator/swarm/service.ts';
import { placeOf } from '../../../emulator/swarm/store/tables.ts';
import { anyOf, inRole, type Cause } from '../cause.ts';
import { whyAvailable, whyUnavailable } from './nodes.ts';
import { seconds, type Past } from '../past.ts';
import { refusalsFor, whyNowhere } from './placement.ts';
import { whyFrozen } from './quorum.ts';
import { failedUpdate, specChange, taskSettings, whoSet } from './settings.ts';
import { isOver, otherVolume, whyCreated, whyEnded, whyStale, whyTask } from './tasks.ts';

export const isRunning = (task: Task): boolean => task.status.state === 'running' && !isOver(task);

/** The numbers in `docker service ls`. */
export const replicaCounts = (past: Past, service: Service) =>
  countTasks({ tasksOf: () => past.tasksOf(service.id).filter(({ id }) => past.get('task', id)) }, service);

/** The newest task of each slot, or of each node, that the service still wants to be filled. */
export function currentTasks(past: Past, { id, jobStatus }: Service): Task[] {
  const tasks = past
    .tasksOf(id)
    .filter((task) => past.get('task', task.id) && task.jobIteration === jobStatus?.iteration);
  const newest = [...groupBy(tasks, placeOf).values()].map(
    (slot) => slot.findLast((task) => !isOver(task)) ?? slot.at(-1)!,
  );
  return newest.filter((task) => task.desiredState !== 'remove' && !past.last('stop', task.id));
}

/** Why a service lacks tasks, or has none to lack; empty if all of them work. */
export function whyShort(past: Past, service: Service): Cause[] {
  const version = past.versions('service', service.id).at(-1)!;
  if (!version.change.after) return [specChange(past, version, taskSettings)];
  const mode = modeOf(service.spec);
  if (mode === 'replicated' && replicasOf(service) === 0) return whoSet(past, service.id, /^Replicas/);
  const tasks = currentTasks(past, service);
  if (tasks.length === 0)
    return mode.startsWith('global') ? whyNowhere(past, service, past.list('node')) : whyFrozen(past, service);
  const missing = tasks.filter(
    (task) => !isRunning(task) && !(isJob(service.spec) && task.status.state === 'complete'),
  );
  const worst =
    missing.find(({ status }) => status.err) ?? missing.find(({ id }) => past.last('successor', id)) ?? missing[0];
  return worst ? [whyTask(past, worst)] : tasks.flatMap((task) => whyStale(past, task)).slice(0, 1);
}

/** The last restart of one of a service's tasks, if that was within a minute. */
export function recentRestart(past: Past, service: Service): Cause[] {
  const task = past.tasksOf(service.id).at(-1);
  const succession = task && past.last('successor', task.id);
  if (!task || succession?.by !== 'restart' || past.moment.at - succession.at >= minute) return [];
  const [volume] = succession.previous.nodeId === task.nodeId ? [] : otherVolume(past, task);
  return [volume ?? whyCreated(past, task)];
}

/** Why a node has no task of a service that it once ran, or that runs several on another node, although it's allowed to. */
export function whyPassedOver(past: Past, service: Service, node: Node): Cause[] {
  const tasks = currentTasks(past, service).filter(isRunning);
  const used = new Set(tasks.map(({ nodeId }) => nodeId));
  if (used.has(node.id) || !suits(node, service.spec.TaskTemplate)) return [];
  const [extra] = tasks
    .filter(
      (task) =>
        past.last('successor', task.id)?.previous.nodeId === node.id ||
        tasks.some((other) => other !== task && other.nodeId === task.nodeId),
    )
    .reverse()
    .sort((a, b) => b.meta.createdAt - a.meta.createdAt);
  if (!extra) return [];
  const decision = past.last('placement', extra.id);
  const assessment = decision?.nodes.find((each) => each.node.id === node.id);
  const [unmet, failures] = [assessment?.unmet ?? (['available'] as const), assessment?.ranking[0] ?? 0];
  const present = whyUnavailable(past, node.id);
  if (!decision || extra.imported) return anyOf(present);
  const facts = { service: service.spec.Name, host: past.hostOf(node.id) };
  if (unmet.join() !== 'available') {
    if (present.length > 0) return anyOf(present);
    const then = past.at(decision);
    const last = then.tasksOf(service.id).findLast(({ nodeId }) => nodeId === node.id);
    if (unmet.length === 0)
      return last && failures > 0 ? [then.event('scheduler.avoided', facts, [whyEnded(past, last)])] : [];
    const refusals = unmet.flatMap((name) => refusalsFor(then, decision.task, then.known('node', node.id)!, name));
    return [
      then.event('scheduler.passed-over', { ...facts, reasons: refusals.map(({ reason }) => reason) }, anyOf(refusals)),
    ];
  }
  const causes = anyOf([...present, ...whyUnavailable(past.at(decision), node.id)]);
  if (present.length > 0) return causes;
  return [past.event('orchestrator.no-rebalance', facts, [...causes, ...inRole('context', whyAvailable(past, node))])];
}

/** Why a service that lacks nothing has as many tasks as it does. */
export function whySteady(past: Past, service: Service): Cause {
  const tasks = currentTasks(past, service);
  const mode = modeOf(service.spec);
  const isGlobal = mode.startsWith('global');
  const unused = past.list('node').filter(({ id }) => !tasks.some(({ nodeId }) => nodeId === id));
  const isCrowded = new Set(tasks.map(({ nodeId }) => nodeId)).size < tasks.length;
  const running = tasks.filter(isRunning).length;
  const total = mode === 'replicated-job' ? jobSize(service.spec).total : tasks.length;
  const ofJob = running > 0 ? 'working' : 'completed';
  return past.event(
    `service.${isJob(service.spec) ? ofJob : isGlobal ? 'global' : 'steady'}`,
    { service: service.spec.Name, tasks: tasks.length, running, done: tasks.length - running, total },
    [
      ...(isGlobal || isCrowded ? whyNowhere(past, service, unused) : []),
      ...whoSet(past, service.id, /^(Replicas|Mode)/),
    ],
    { host: past.leaderOf(service) },
  );
}

/** Why a service's last update is in its present state. */
export function whyUpdate(past: Past, service: Service): Cause {
  const { id, spec, updateStatus } = service;
  const place = { host: past.leaderOf(service) };
  if (!updateStatus) return past.event('updater.none', { service: spec.Name }, [], place);
  const { state } = updateStatus;
  const version = past.lastChange('service', id, (each) => each.updateStatus?.state)!;
  const failure = state.endsWith('paused') && failedUpdate(past.at(version), version);
  if (failure) return failure;
  const change = whoSet(past, id, taskSettings);
  const waiting = whyShort(past, service);
  if (state.endsWith('completed'))
    return past
      .at(version)
      .event('updater.done', { service: spec.Name }, [...change, ...inRole('context', waiting)], place);
  const { parallelism, delay, monitor, order } = updatingOf(
    state === 'updating' ? spec.UpdateConfig : spec.RollbackConfig,
  );
  const tasks = currentTasks(past, service);
  const done = tasks.filter(
    (task) => isRunning(task) && !isOutdated(service, task, past.get('node', task.nodeId)),
  ).length;
  const facts = {
    service: spec.Name,
    done,
    tasks: tasks.length,
    parallelism: parallelism || tasks.length,
    delay: seconds(delay),
    monitor: seconds(monitor),
    order,
  };
  return past.event(
    waiting.length === 0 && delay > 0 && done > 0 ? 'updater.delay' : 'updater.progress',
    facts,
    state === 'updating' ? [...waiting, ...change] : [...change, ...waiting],
    place,
  );
}
