import type { Node, Service, Task } from '../../emulator/swarm/objects.ts';
import { active } from '../../emulator/swarm/states.ts';
import { term } from './cause.ts';
import { whyUnhealthy } from './causes/containers.ts';
import { failedBefore, isLooping } from './causes/loops.ts';
import { formerNodesOf, whySilent } from './causes/nodes.ts';
import type { Past } from './past.ts';
import { stateName } from './causes/placement.ts';
import { whyFrozen } from './causes/quorum.ts';
import { currentTasks, isRunning, replicaCounts } from './causes/services.ts';
import { settingsOf, taskSettings, withoutDigest } from './causes/settings.ts';
import { findSubject } from './subjects.ts';
import { isOver, whyStale } from './causes/tasks.ts';
import type { Outcome, Subject } from './types.ts';

/*
 * What a counterfactual compares. Outcomes say nothing about causes, and leave out what differs by chance: IDs, times, and
 * the stage and node that a crash loop happens to be at.
 */

const imageOf = ({ spec }: Task): string => withoutDigest(spec.ContainerSpec?.Image);

const stateOf = (past: Past, task: Task): string =>
  isLooping(past, task)
    ? `looping with ${imageOf(task)}`
    : isOver(task) && !task.jobIteration
      ? 'ended'
      : task.status.state;

function ofTask(past: Past, task: Task, name: string): Outcome {
  const state = stateOf(past, task);
  if (isLooping(past, task)) return { summary: term('would.loop', { name }), details: state };
  if (state === 'pending' || state === 'new')
    return { summary: term('would.be', { name, state: stateName(state) }), details: state };
  if (state === 'ended') return { summary: term('would.end', { name }), details: `${state} ${imageOf(task)}` };
  const earlier = past
    .atCreationOf(task)
    .tasksOf(task.serviceId)
    .filter((each) => past.nameOf(each) === name);
  return {
    summary: term('would.be-on', { name, state: stateName(state), host: past.hostOf(task.nodeId) }),
    // A replacement is another outcome than the task that it replaced, even on the same node.
    details: [
      state,
      past.hostOf(task.nodeId),
      imageOf(task),
      earlier.filter((each) => !failedBefore(past, each) || each.id === task.id).length,
    ].join(),
  };
}

function ofService(past: Past, service: Service, name: string): Outcome {
  const tasks = currentTasks(past, service);
  const steady = tasks.filter((task) => !isLooping(past, task));
  const counts = replicaCounts(past, service);
  const running = steady.filter(isRunning);
  const restarts = running.filter(({ id }) => past.last('successor', id)?.by === 'restart').length;
  const update = service.updateStatus?.state ?? 'completed';
  const mishap = update.endsWith('paused')
    ? 'pause'
    : update.startsWith('rollback')
      ? 'roll-back'
      : restarts > 0 && 'restart';
  return {
    ...(mishap && { opposite: term(`would.not-${mishap}`, { name }) }),
    summary: steady.length < tasks.length ? term('would.loop', { name }) : term('would.count', { name, ...counts }),
    details: JSON.stringify([
      tasks.map((task) => stateOf(past, task)).sort(),
      new Set(running.map(({ nodeId }) => nodeId)).size,
      restarts,
      counts.running > counts.desired,
      update,
    ]),
  };
}

/** A global service's crash loop stays on its node, whereas others move around. */
const isSettled = (past: Past, task: Task): boolean =>
  stateOf(past, task) === 'running' || (!task.slot && active(task));

function ofNode(past: Past, node: Node, name: string): Outcome {
  const is = (state: string): Outcome => ({
    summary: term('would.be', { name, state: stateName(state) }),
    details: state,
  });
  if (node.status.state !== 'ready') return is(node.status.state);
  if (whyFrozen(past, node).length > 0)
    return { summary: term('would.freeze'), opposite: term('would.lead'), details: 'leaderless' };
  if (node.spec.Availability !== 'active') return is(node.spec.Availability);
  const tasks = past.list('task').filter((task) => task.nodeId === node.id && isSettled(past, task));
  const services =
    tasks.length > 0 ? tasks.map(({ serviceName }) => serviceName) : past.list('service').map(({ spec }) => spec.Name);
  return {
    summary: term('would.run', { name, tasks: tasks.length }),
    details: [
      tasks.length,
      formerNodesOf(past, node).length,
      ...services.sort(),
      whySilent(past, node).length > 0,
    ].join(),
  };
}

export function outcomeOf(past: Past, subject: Subject): Outcome {
  const { name, about } = subject;
  const object = findSubject(past, subject);
  if (!object || (about !== 'task' && !past.last('version', object.id)?.change.after))
    return { summary: term('would.be-absent', { name }), details: 'absent' };
  if ('role' in object) return ofNode(past, object, name);
  const outcome = 'slot' in object ? ofTask(past, object, name) : ofService(past, object, name);
  const tasks = 'slot' in object ? [object] : currentTasks(past, object);
  const isTroubled = tasks.some(
    (task) => stateOf(past, task) === 'running' && [...whyStale(past, task), ...whyUnhealthy(past, task)].length > 0,
  );
  const settings = 'slot' in object || about !== 'update' ? [] : settingsOf(past, object, taskSettings);
  const isFrozen = whyFrozen(past, object).length > 0;
  const details = [outcome.details, isTroubled, isFrozen, ...settings].join();
  return { ...outcome, details, ...(isFrozen && { opposite: term('would.lead') }) };
}
