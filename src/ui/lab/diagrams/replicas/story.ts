import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { FastEvent } from '../../map/model/picture.ts';
import { imageName, isUpdating } from '../../map/model/services.ts';
import type { TaskRow } from '../../map/model/tasks.ts';
import { aboutAlerts } from './alerts.ts';
import { believedOf, isJob, runsOf } from './banner.ts';
import { hostOf, predecessorOf, reallyRuns, reportTime, type ServiceScene } from './service.ts';
import { scalingOf } from '../scaling.ts';
import { isSilent } from '../silence.ts';
import { isForced } from './changes.ts';
import { aboutDeployment } from './deployment.ts';
import { aboutEndings } from './endings.ts';
import { isInStartPeriod } from './host.ts';
import { aboutListing } from './listing.ts';
import { aboutRetention } from './retention.ts';

type Teller = (scene: ServiceScene) => string | undefined;

const hasFailed = (row: TaskRow | undefined): boolean => row?.glyph === 'failed' || row?.glyph === 'rejected';

const aboutNodes: Teller = (scene) => {
  const {
    view,
    hosts,
    wanted,
    past,
    w: { says },
  } = scene;
  if (view.swarm!.leader === undefined) return says.noLeader;
  const silent = hosts.find((host) => isSilent(scene, host));
  if (silent) return fill(silent.host.powered ? says.silent : says.unnoticed, { host: code(silent.name) });
  // For an instant after a node is marked as down, its tasks have no successors yet.
  const lost = wanted.find((row) => row.task?.state === 'running' && hostOf(scene, row)?.status?.glyph === 'down');
  if (lost && scene.service.mode === 'replicated')
    return fill(says.replacingLost, { task: code(lost.name), host: code(hostOf(scene, lost)!.name) });
  const abandoned = past.filter((row) => reallyRuns(scene, row.task) && hostOf(scene, row)?.status?.glyph === 'down');
  const host = abandoned[0] && hostOf(scene, abandoned[0])!;
  const n = abandoned.filter((row) => hostOf(scene, row) === host).length;
  return (
    host &&
    fill(n > 1 ? says.abandonedMany : says.abandoned, {
      n,
      task: code(abandoned[0]!.name),
      service: code(scene.service.name),
      host: code(host.name),
    })
  );
};

const aboutHealth: Teller = ({ wanted, details, view, w: { says } }) => {
  const checked = wanted.flatMap(({ id, name }) =>
    details!.health[id] ? { task: code(name), health: details!.health[id] } : [],
  );
  const failing = checked.find(({ health }) => health.failures > 0);
  if (failing) {
    const text = { healthy: says.failing, starting: says.neverPassed, unhealthy: says.unhealthy }[
      failing.health.status
    ];
    return fill(text, { task: failing.task });
  }
  const starting = checked.find(({ health }) => health.status === 'starting');
  if (!starting) return undefined;
  const isExcused = isInStartPeriod(starting.health, view.clock.now) && starting.health.results.length > 0;
  return fill(isExcused ? says.excused : says.unproven, { task: starting.task });
};

const aboutUpdate: Teller = ({ service, wanted, w: { says } }) => {
  const areAllNew = wanted.every(({ task }) => task?.upToDate && task.state === 'running');
  const texts: Partial<Record<string, string>> = {
    updating: areAllNew ? says.watching : says.updating,
    paused: says.paused,
    rollback_started: says.rollingBack,
    rollback_paused: says.rollbackPaused,
  };
  const text = texts[service.update?.state ?? ''];
  const [from, to] = [service.previousSpec, service.spec].map((each) =>
    imageName(each?.TaskTemplate.ContainerSpec?.Image ?? ''),
  );
  return (
    text &&
    fill(text === says.rollingBack && from !== to ? says.rollingBackTo : text, {
      service: code(service.name),
      image: code(to!),
    })
  );
};

const aboutShortage: Teller = (scene) => {
  const {
    service,
    wanted,
    w: { says },
  } = scene;
  const pending = wanted.find(({ task }) => task?.state === 'pending' && task.error);
  if (pending) return fill(says.pending, { task: code(pending.name) });
  const starting = wanted.filter(({ task }) => task && task.state !== 'running' && task.state !== 'complete');
  const [first] = starting;
  if (!first) {
    const missing = wanted.find(({ task }) => !task);
    const last = missing && scene.past.find(({ label }) => label === missing.label);
    // A task that is rejected during its restart delay is only replaced when that is over.
    const text = last?.task!.desiredState === 'shutdown' || !hasFailed(last) ? says.notReplaced : says.replacingFailed;
    return last && fill(text, { task: code(missing.name) });
  }
  const old = predecessorOf(scene, first);
  const lost = old && hostOf(scene, old);
  if (lost?.status?.glyph === 'down')
    return fill(says.replacingLost, { task: code(first.name), host: code(lost.name) });
  if (hasFailed(old) || old?.glyph === 'complete')
    return fill(hasFailed(old) ? says.replacingFailed : says.replacingEnded, { task: code(first.name) });
  return isJob(service) ? undefined : fill(says.starting, { service: code(service.name) });
};

const hasRunBefore = ({ view, service }: ServiceScene): boolean =>
  Object.values(view.swarm!.tasks).some(
    (task) => task.serviceId === service.id && task.jobIteration !== service.jobIteration,
  );

const aboutJob: Teller = (scene) => {
  const {
    service,
    wanted,
    w: { says },
  } = scene;
  if (!isJob(service)) return undefined;
  const isActive = wanted.some(({ task }) => task?.state !== 'complete');
  const text =
    service.completed >= runsOf(scene)
      ? hasRunBefore(scene)
        ? says.jobDoneAgain
        : says.jobDone
      : isActive || !scene.past.some(hasFailed)
        ? says.jobRunning
        : says.jobFailed;
  return fill(text, { service: code(service.name) });
};

/** A node that has got a global service's task in this step, and none of another service in focus. */
const aboutNewNode: Teller = (scene) => {
  const { view, service, details, focus, since = 0, w } = scene;
  const after = Math.max(since, (details!.services[service.id]?.changedAt ?? 0) + reportTime);
  const added = believedOf(scene).find((row) => row.task!.createdAt > after && !predecessorOf(scene, row));
  const host = service.mode === 'global' ? added && hostOf(scene, added) : undefined;
  const other = Object.values(view.swarm!.services).find(
    ({ id, name }) => focus.includes(name) && host?.tasks.every(({ serviceId }) => serviceId !== id),
  );
  return (
    other && fill(w.says.newNode, { host: code(host!.name), service: code(service.name), other: code(other.name) })
  );
};

/** With a single replica, the order of an update decides whether there's a gap. */
function updatedOf(scene: ServiceScene): string {
  const { service } = scene;
  const { says } = scene.w;
  if (service.desired !== 1 || service.ports.length === 0) return isForced(scene) ? says.forced : says.updated;
  return service.spec.UpdateConfig?.Order === 'start-first' ? says.updatedWithoutGap : says.updatedWithGap;
}

/** The latest change of a service that has all its tasks. */
const aboutLatest: Teller = (scene) => {
  const {
    service,
    details,
    w: { says },
  } = scene;
  const [newest] = believedOf(scene).sort((a, b) => b.task!.createdAt - a.task!.createdAt);
  const { update, name } = service;
  const changedAt = details!.services[service.id]?.changedAt ?? 0;
  const lastEnd = Math.max(
    update?.completedAt ?? 0,
    ...[...scene.wanted, ...scene.past].map(({ task }) => task?.since ?? 0),
  );
  if (lastEnd < (scene.since ?? 0)) return undefined;
  if (update?.completedAt !== undefined && update.completedAt >= Math.max(changedAt, newest?.task!.createdAt ?? 0))
    return fill(update.state !== 'completed' ? says.rolledBack : updatedOf(scene), {
      service: code(name),
    });
  const old = newest && newest.task!.createdAt > changedAt ? predecessorOf(scene, newest) : undefined;
  const [from, to] = [old, newest].map((row) => row && hostOf(scene, row)?.name);
  if (!newest || !from || !to) return undefined;
  const { node, trouble } = hostOf(scene, old!)!;
  const hasEndedLate = old!.task!.since > newest.task!.createdAt + reportTime;
  const isStopping = scene.past.some((row) => reallyRuns(scene, row.task) && hostOf(scene, row)?.name === from);
  if (from !== to && hasEndedLate && !trouble && node?.state === 'ready' && node.availability === 'active')
    return fill(isStopping ? says.returning : says.returned, { host: code(from) });
  return fill(from === to ? says.replaced : says.replacedElsewhere, {
    task: code(newest.name),
    from: code(from),
    to: code(to),
  });
};

const aboutNamesake: Teller = ({ service, history, since = Infinity, w }) =>
  history.tasks.some(
    ({ task, until = Infinity }) => task.serviceName === service.name && task.serviceId !== service.id && until > since,
  ) && service.createdAt >= since
    ? fill(w.says.namesake, { service: code(service.name) })
    : undefined;

const aboutScaling: Teller = (scene) => {
  const { service, details, w } = scene;
  const { from, to = 0 } = scalingOf(service, details!.services[service.id]?.changedAt ?? 0, scene) ?? {};
  if (from === undefined || to === 0 || believedOf(scene).length !== to) return undefined;
  const text = from === 0 ? w.says.scaledBack : from < to ? w.says.scaledUp : w.says.scaledDown;
  return fill(text, { service: code(service.name), from, to, n: Math.abs(to - from) });
};

/** A node that is still Down, after its tasks have been replaced. It holds without the details too. */
function aboutLostNode(scene: ServiceScene): string | undefined {
  const { service, past, w } = scene;
  const lost = past.map((row) => hostOf(scene, row)).find((host) => host?.status?.glyph === 'down');
  const isWhole = service.mode === 'replicated' && believedOf(scene).length === service.desired;
  return lost && isWhole && service.desired > 0
    ? fill(w.says.lostNode, { host: code(lost.name), service: code(service.name) })
    : undefined;
}

export function sentenceOf(scene: ServiceScene): string {
  const {
    service,
    details,
    w: { says },
  } = scene;
  const isPaused = service.update?.state.endsWith('paused');
  const tellers = [
    aboutNodes,
    ...(isPaused ? [aboutUpdate] : []),
    ...(isUpdating(service) ? [] : [aboutHealth]),
    aboutUpdate,
    aboutShortage,
    aboutJob,
    aboutAlerts,
    aboutEndings,
    aboutNewNode,
    aboutLatest,
    aboutDeployment,
    aboutListing,
    aboutRetention,
    aboutScaling,
    aboutNamesake,
    aboutLostNode,
  ];
  const told = details && tellers.reduce<string | undefined>((text, tell) => text ?? tell(scene), undefined);
  const values = { service: code(service.name), n: believedOf(scene).length, all: service.desired };
  // The manager's own count is held back, and another one would be taken for it.
  if (!details && !isJob(service) && service.running > service.desired)
    return aboutLostNode(scene) ?? fill(says.located, values);
  const some = service.mode === 'global' ? says.everywhere : says.steady;
  const steady = values.n > 0 ? some : service.mode === 'global' ? says.steady : says.scaledToZero;
  return (
    told ??
    (isJob(service)
      ? fill(says.jobCount, { ...values, n: service.completed })
      : fill(details && values.n === values.all ? steady : says.count, values))
  );
}

/** Tasks that were created together, a moment after a command. */
export interface Batch {
  readonly tasks: readonly TaskRow[];
  readonly event: FastEvent;
}

/** The tasks of one reconciliation are created within this many microseconds. */
const sameMoment = 200_000;

/** The newest tasks, if they were created and assigned at once. Restarts and updates are slow enough to watch. */
export function batchOf(scene: ServiceScene): Batch | undefined {
  const {
    service,
    wanted,
    details,
    w: { event: w },
  } = scene;
  if (!details || isJob(service) || isUpdating(service)) return undefined;
  const at = Math.max(...wanted.map(({ task }) => task?.createdAt ?? 0));
  const tasks = wanted.filter(({ task }) => task && task.createdAt > at - sameMoment);
  const [first] = tasks;
  const isLatest = at > (details.services[service.id]?.changedAt ?? 0) - sameMoment;
  if (!first || !isLatest || tasks.some((row) => !hostOf(scene, row) || row.glyph === 'orphaned')) return undefined;
  const old = predecessorOf(scene, first);
  const left = old && hostOf(scene, old);
  if (old && (left?.node?.availability !== 'drain' || hasFailed(old))) return undefined;
  const values = { n: tasks.length, service: code(service.name), host: code(left?.name ?? '') };
  const steps = [left ? w.drained : w.created, w.assigned, w.started].map((text) => fill(text, values));
  return { tasks, event: { id: first.id, at, steps } };
}
