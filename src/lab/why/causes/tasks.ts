import type { Task } from '../../../emulator/swarm/objects.ts';
import { parseConstraints } from '../../../emulator/swarm/scheduler/constraint.ts';
import { restartOf } from '../../../emulator/swarm/service.ts';
import { active, terminal } from '../../../emulator/swarm/states.ts';
import { whyNoAddress } from './addresses.ts';
import { anyOf, inRole, latestFirst, type Cause } from '../cause.ts';
import { factsOf, whyContainerEnded, whyPaused, whyUnchecked, whyUnhealthy } from './containers.ts';
import { whyAbsent } from './hosts.ts';
import { whoChangedMatch, whyAvailable, whySilent, whyUnavailable } from './nodes.ts';
import { seconds, type Past } from '../past.ts';
import { refusalsFor, whyPending, whyPlaced } from './placement.ts';
import { whyFrozen } from './quorum.ts';
import { specChange, taskSettings, whoSet } from './settings.ts';

export const isOver = (task: Task): boolean => terminal(task) || !active(task);

/** Why a task has ended, or was told to. */
export function whyEnded(now: Past, { id }: Task): Cause {
  const version = now.lastChange('task', id, isOver);
  if (!version) return now.event('unknown.cause', {});
  const task = version.change.after!;
  const past = now.at(version);
  const facts = factsOf(past, task);
  const place = { host: version.leader, taskId: id };
  const service = past.get('service', task.serviceId);
  if (!service) return specChange(past, past.versions('service', task.serviceId).at(-1)!, taskSettings);
  const eviction = past.last('evicted', id);
  const reason = past.last('stop', id)?.reason;
  if (eviction || reason === 'unsuited') {
    const current = { ...task, spec: service.spec.TaskTemplate };
    const refusals = refusalsFor(
      past,
      current,
      past.known('node', task.nodeId)!,
      eviction?.requirement ?? 'constraints',
    );
    return past.event(
      'orchestrator.unsuited',
      { ...facts, reasons: refusals.map((each) => each.reason) },
      anyOf(refusals),
      place,
    );
  }
  if (reason === 'surplus')
    return past.event('orchestrator.surplus', facts, whoSet(past, service.id, /^Replicas/), place);
  if (reason === 'outdated') return past.event('updater.stopped', facts, whoSet(past, service.id, taskSettings), place);
  if (terminal(task) && task.status.state !== 'orphaned') return whyContainerEnded(past, task);
  return past.event(
    'orchestrator.node-lost',
    facts,
    // A node is removed after its tasks, in the same transaction.
    past.orUnknown(anyOf(whyUnavailable(now.at({ at: version.at, order: Infinity }), task.nodeId, ['drain']))),
    place,
  );
}

/** Why a task exists. */
export function whyCreated(now: Past, task: Task): Cause {
  const past = now.atCreationOf(task);
  const facts = factsOf(past, task);
  const place = { host: past.leaderOf(task) };
  if (now.known('task', task.id)?.imported) return past.event('agent.imported', facts, [], { taskId: task.id });
  const succession = past.last('successor', task.id);
  if (succession?.by === 'update')
    return past.event('updater.replaced', facts, whoSet(past, task.serviceId, taskSettings), place);
  // The predecessor is shut down in the same transaction.
  if (succession) return past.event('orchestrator.replaced', facts, [whyEnded(now, succession.previous)], place);
  const node = past.get('node', past.get('task', task.id)?.nodeId ?? '');
  const run = task.jobIteration ? whoSet(past, task.serviceId, /./) : [];
  if (!node)
    return past.event(
      'orchestrator.created',
      facts,
      latestFirst([...run, ...whoSet(past, task.serviceId, /^Replicas/)]).slice(0, 1),
      place,
    );
  const conditions = [
    ...run,
    ...whoSet(past, task.serviceId, /^Placement\.Constraints/),
    ...whyAvailable(past, node),
    ...parseConstraints(task.spec.Placement?.Constraints).flatMap((constraint) =>
      whoChangedMatch(past, node.id, constraint),
    ),
  ];
  return past.event(
    'orchestrator.global',
    facts,
    conditions.sort((a, b) => b.event!.order - a.event!.order).slice(0, 1),
    place,
  );
}

/** Notes that a task has a volume of its own, if an earlier task of its service used one of that name on another node. */
export function otherVolume(past: Past, task: Task): Cause[] {
  const volume = task.spec.ContainerSpec?.Mounts?.find(
    ({ Type, Source, VolumeOptions }) =>
      Type === 'volume' && Source && !VolumeOptions?.DriverConfig?.Options?.['device'],
  )?.Source;
  const container = past.last('container', task.id);
  const first =
    volume &&
    past
      .tasksOf(task.serviceId)
      .find(
        ({ id, spec }) =>
          past.last('container', id) && spec.ContainerSpec?.Mounts?.some(({ Source }) => Source === volume),
      );
  if (!container || !first || past.hostOf(first.nodeId) === container.host) return [];
  const facts = { ...factsOf(past, task), volume, other: past.hostOf(first.nodeId) };
  return [past.at(container).event('container.other-volume', facts, [whyCreated(past, task)], { taskId: task.id })];
}

/** Why a task that the managers list as assigned or running isn't doing its work; empty if it is. */
export function whyStale(past: Past, task: Task): Cause[] {
  const node = past.get('node', task.nodeId);
  const frozen = whyFrozen(past, task);
  // Without a leader, no node can report, but those that are up still do their work.
  const silence = !node
    ? []
    : anyOf(frozen.length > 0 ? whyAbsent(past, past.hostOf(node.id), node.id) : whySilent(past, node));
  if (silence.length > 0) return [past.event('dispatcher.unaware', factsOf(past, task), [...silence, ...frozen])];
  return whyPaused(past, past.last('container', task.id)?.about ?? '');
}

/** Why a pending task's slot needs a node. Replacing a task that was pending too, or never started, made no difference. */
function whyVacant(past: Past, task: Task): Cause[] {
  const creation = [whyCreated(past, task)];
  const previous = past.known('task', past.last('successor', task.id)?.previous.id ?? '');
  if (!previous || past.last('container', previous.id)) return creation;
  return [
    ...(past.last('placement', previous.id)?.chosen ? [] : whyVacant(past, previous)),
    ...inRole('context', creation),
  ];
}

/** Why a task is on its node. A global service's task is there for the same reason as those that it replaced. */
function whyThere(past: Past, task: Task, creation: readonly Cause[]): readonly Cause[] {
  if (task.imported || !past.last('placement', task.id)?.task.nodeId) return whyPlaced(past, task, creation);
  const firsts = past
    .atCreationOf(task)
    .tasksOf(task.serviceId)
    .filter(({ id, nodeId }) => nodeId === task.nodeId && !past.last('successor', id));
  // Each run of a job starts afresh.
  const first = firsts.at(task.jobIteration ? 0 : -1);
  return [whyCreated(past, first ?? task), ...inRole('context', creation)];
}

function whyOver(past: Past, task: Task): Cause {
  const end = whyEnded(past, task);
  const restart = past.last('restart', task.id);
  if (!restart || restart.isAllowed) return end;
  const { condition, maxAttempts: attempts } = restartOf(task);
  const isByCondition =
    condition === 'none' || (condition === 'on-failure' && restart.task.status.state === 'complete');
  const policy = whoSet(
    past.atCreationOf(task),
    task.serviceId,
    isByCondition ? /^RestartPolicy\.Condition/ : /^RestartPolicy\.(Max|Window)/,
  );
  return past
    .at(end.event!.order > restart.order ? end.event! : restart)
    .event(
      isByCondition ? 'orchestrator.no-restart' : 'orchestrator.gave-up',
      { ...factsOf(past, task), condition, attempts },
      [end, ...policy],
      { host: past.leaderOf(task) },
    );
}

/** Why a task is in its present state. */
export function whyTask(past: Past, task: Task): Cause {
  if (isOver(task)) return whyOver(past, task);
  const facts = factsOf(past, task);
  const place = { taskId: task.id };
  const creation = [whyCreated(past, task)];
  const { state } = task.status;
  if (state === 'new') {
    const lack = [task.id, task.serviceId].flatMap((id) => whyNoAddress(past, id)).slice(0, 1);
    return past.event('allocator.waiting', facts, [...lack, ...whyFrozen(past, task), ...creation], {
      ...place,
      host: past.leaderOf(task),
    });
  }
  if (state === 'pending') return whyPending(past, task, whyVacant(past, task));
  const [trouble] = [...whyStale(past, task), ...whyUnhealthy(past, task)];
  if (trouble) return trouble;
  const container = past.last('container', task.id);
  if (state === 'running')
    return past
      .at(container ?? past.moment)
      .event(
        'agent.started',
        facts,
        [...whyThere(past, task, creation), ...inRole('context', otherVolume(past, task))],
        place,
      );
  if (container && state === 'starting')
    return past.event('health.waiting', facts, [...whyUnchecked(past, task), ...creation], place);
  const delay = past.last('successor', task.id)?.delay;
  if (task.desiredState === 'ready')
    return past.event(
      delay ? 'agent.delay' : 'agent.predecessor',
      { ...facts, seconds: seconds(delay ?? 0) },
      [...whyFrozen(past, task), ...creation],
      place,
    );
  const attachments = past.get('node', task.nodeId)?.attachments ?? {};
  const lack = task.networks.some(({ network }) => !attachments[network.id]) ? whyNoAddress(past, task.nodeId) : [];
  return past.event('agent.preparing', facts, [...lack, ...creation], place);
}
