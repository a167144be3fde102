import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { FastEvent } from '../../map/model/picture.ts';
import { isUpdating } from '../../map/model/services.ts';
import type { TaskRow } from '../../map/model/tasks.ts';
import { isJob, runsOf } from '../spec.ts';
import { believedOf } from './banner.ts';
import { hostOf, predecessorOf, reallyRuns, type ServiceScene } from './service.ts';
import { isSilent } from '../silence.ts';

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
  return host && fill(says.abandonedMany, { n, service: code(scene.service.name), host: code(host.name) });
};

const aboutHealth: Teller = ({ wanted, details, w: { says } }) => {
  const checked = wanted.flatMap(({ id, name }) =>
    details!.health[id] ? { task: code(name), ...details!.health[id] } : [],
  );
  const subject = checked.find(({ failures }) => failures > 0) ?? checked.find(({ status }) => status === 'starting');
  const texts = { healthy: says.failing, starting: says.unproven, unhealthy: says.unhealthy };
  return subject && fill(texts[subject.status], { task: subject.task });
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
  return text && fill(text, { service: code(service.name) });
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

const aboutJob: Teller = (scene) => {
  const {
    service,
    wanted,
    w: { says },
  } = scene;
  if (!isJob(service)) return undefined;
  const isActive = wanted.some(({ task }) => task?.state !== 'complete');
  const text =
    service.completed >= runsOf(service, wanted)
      ? says.jobDone
      : isActive || !scene.past.some(hasFailed)
        ? says.jobRunning
        : says.jobFailed;
  return fill(text, { service: code(service.name) });
};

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
    return fill(update.state !== 'completed' ? says.rolledBack : says.updated, {
      service: code(name),
    });
  const old = newest && newest.task!.createdAt > changedAt ? predecessorOf(scene, newest) : undefined;
  const [from, to] = [old, newest].map((row) => row && hostOf(scene, row)?.name);
  if (!newest || !from || !to) return undefined;
  return fill(from === to ? says.replaced : says.replacedElsewhere, {
    task: code(newest.name),
    from: code(from),
    to: code(to),
  });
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
    aboutLatest,
    aboutLostNode,
  ];
  const told = details && tellers.reduce<string | undefined>((text, tell) => text ?? tell(scene), undefined);
  const values = { service: code(service.name), n: believedOf(scene).length, all: service.desired };
  // The manager's own count is held back, and another one would be taken for it.
  if (!details && !isJob(service) && service.running > service.desired)
    return aboutLostNode(scene) ?? fill(says.located, values);
  const steady = service.mode === 'global' && values.n > 0 ? says.everywhere : says.steady;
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
