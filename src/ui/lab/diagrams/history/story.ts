import type { TaskHistory } from '../../../../client/history/types.ts';
import type { Micros } from '../../../../client/phase.ts';
import type { ServiceView } from '../../../../lab/index.ts';
import { second } from '../../../../lab/time.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { Subject } from '../../why/subjects.ts';
import { duration } from './axis.ts';
import { endsBadly } from './bars.ts';
import { bornAt, isUnderWay, loop, predecessorOf, slotOf, steady } from './episodes.ts';
import { taskName, type HistoryScene } from './scene.ts';
import { visitsOn } from './visits.ts';
import { waitsOf } from './waits.ts';

/** The spec has it in nanoseconds. */
const restartDelayOf = ({ spec }: ServiceView): Micros => (spec.TaskTemplate.RestartPolicy?.Delay ?? 5e9) / 1000;

const runningFrom = ({ phases }: TaskHistory): Micros | undefined => phases.find(({ is }) => is === 'running')?.from;

const isWithin = ({ episode }: HistoryScene, at: Micros | undefined): boolean =>
  at !== undefined && at >= episode.from && at <= episode.until;

const begunIn = (scene: HistoryScene): TaskHistory[] => scene.tasks.filter((life) => isWithin(scene, bornAt(life)));
const endedIn = (scene: HistoryScene): TaskHistory[] => scene.tasks.filter(({ until }) => isWithin(scene, until));

/** A replacement that is rejected keeps its slot until the restart delay is over. */
const isWaitingOutDelay = ({ task }: TaskHistory): boolean =>
  task.state === 'rejected' && task.desiredState === 'ready';

/** A task that ended by itself, and that the restart policy left without a successor. */
export const unreplacedIn = (scene: HistoryScene): TaskHistory | undefined =>
  endedIn(scene).find((life) => {
    const { task, until } = life;
    return (
      scene.present?.mode.endsWith('job') === false &&
      /^(failed|rejected|complete)$/.test(task.state) &&
      !isWaitingOutDelay(life) &&
      scene.axis.now > until! + second &&
      scene.history.tasks.findLast((each) => slotOf(each) === slotOf(life)) === life &&
      !scene.history.tasks.some((each) => slotOf(each) === slotOf(life) && each.until === undefined)
    );
  });

/** What is going on in the episode. It has no figures, because screen readers announce each change. */
function whileItLasts(scene: HistoryScene): string | undefined {
  const { service, updates, episode, axis, w } = scene;
  const says = (text: string, host = ''): string => fill(text, { service: code(service), host: code(host) });
  const begun = begunIn(scene);
  const waits = waitsOf(scene).filter(({ from, until }) => from <= axis.until && until > axis.now);
  if (waits.some(({ is }) => is === 'leader')) return w.says.noLeader;
  if (episode.until < axis.now) return undefined;
  const update = updates.find(({ state, until }) => isUnderWay(state) && until === undefined);
  if (update?.state === 'rollback_started') return says(w.says.rollingBack);
  if (update) {
    const isRenewed = update.renewedAt !== undefined && begun.every(({ settledAt }) => settledAt !== undefined);
    return says(isRenewed ? w.says.watching : w.says.updating);
  }
  const silent = waits.find(({ is }) => is === 'heartbeats')?.host;
  if (silent) return says(w.says.silent, silent);
  const isOnItsWay = (life: TaskHistory): boolean => life.until === undefined && runningFrom(life) === undefined;
  const isPaused = waits.some(({ is }) => is === 'paused');
  return begun.some(isOnItsWay) && !isPaused && !isLooping(scene) ? says(w.says.starting) : undefined;
}

/** A loop that began before the episode goes on if the episode's own task has failed too. */
function isLooping(scene: HistoryScene): boolean {
  const begun = begunIn(scene);
  const hasCrashed = (life: TaskHistory | undefined): boolean =>
    life?.task.state === 'failed' && life.until! - (runningFrom(life) ?? life.until!) < steady;
  const crashesBefore = (life: TaskHistory): TaskHistory[] =>
    scene.history.tasks.filter((each) => slotOf(each) === slotOf(life) && bornAt(each) < bornAt(life)).slice(-loop);
  return begun.some(
    (life) =>
      begun.filter((each) => slotOf(each) === slotOf(life)).length >= loop ||
      (hasCrashed(life) && crashesBefore(life).filter(hasCrashed).length >= loop - 1),
  );
}

/** When a task stopped being of use: at its host's fault, or when it was told to stop, or else when it ended. */
function lostAt(life: TaskHistory, next: TaskHistory, { history }: HistoryScene): Micros {
  const silence = history.silences.findLast(
    ({ host, from, until = Infinity }) => host === life.host && from <= bornAt(next) && until >= bornAt(next),
  );
  return Math.min(silence?.from ?? Infinity, life.until ?? Infinity, bornAt(next));
}

function outcomeOf(scene: HistoryScene): string {
  const { service, present, history, updates, w } = scene;
  const says = (text: string, n = 0, span = 0): string =>
    fill(text, { service: code(service), n, time: duration(span, w) }, scene.locale);
  const [begun, ended, unreplaced] = [begunIn(scene), endedIn(scene), unreplacedIn(scene)];
  if (unreplaced) return fill(w.says.unreplaced, { task: code(taskName(unreplaced)) });
  const last = updates.findLast(({ state, from }) => !isUnderWay(state) && isWithin(scene, from));
  if (last?.state.endsWith('paused')) return says(w.says.paused);
  if (last) {
    const begunAt = history.updates.findLast(({ until }) => until === last.from)?.from ?? last.from;
    const n = ended.filter(
      (life) => life.task.state === 'failed' && bornAt(life) >= begunAt && life.outdatedAt === undefined,
    ).length;
    const updated = n > 0 ? w.says.updatedBadly : w.says.updated;
    // Requests that failed before a rollback mustn't seem to be its fault.
    const hasFailed = ended.some((life) => life.until! <= begunAt + second && endsBadly(life));
    const rolledBack = hasFailed ? w.says.undone : w.says.rolledBack;
    return says(last.state === 'completed' ? updated : rolledBack, n, last.from - begunAt);
  }
  const alive = begun.filter(({ until }) => until === undefined);
  const hasRecovered =
    alive.length > 0 && alive.every((life) => scene.axis.now - (runningFrom(life) ?? Infinity) > steady);
  if (isLooping(scene)) {
    if (hasRecovered) return says(w.says.recovered, ended.length);
    // The spec only speaks for the present.
    return present && alive.length > 0 ? says(w.says.restarting, 0, restartDelayOf(present)) : says(w.says.restarted);
  }
  const waiting = ended.find(isWaitingOutDelay);
  if (waiting && present) return fill(w.says.delayed, { task: code(taskName(waiting)) });
  const completed = ended.filter(({ task }) => task.state === 'complete');
  if (present?.mode.endsWith('job') && completed.length > 0) return says(w.says.completed, completed.length);
  const started = begun.filter((life) => runningFrom(life) !== undefined);
  const losses = started.flatMap((life) => {
    const before = predecessorOf(life, scene.tasks);
    return before ? [{ from: lostAt(before, life, scene), until: runningFrom(life)! }] : [];
  });
  if (losses.length > 0) {
    const span = Math.max(...losses.map(({ until }) => until)) - Math.min(...losses.map(({ from }) => from));
    return says(w.says.replaced, losses.length, span);
  }
  if (started.length > 0) return says(w.says.started, started.length);
  return says(ended.length > 0 ? w.says.ended : w.says.steady, ended.length);
}

const failuresIn = (scene: HistoryScene) =>
  visitsOn(scene).filter(({ failure, at }) => failure && at >= scene.axis.origin);

export function sentenceOf(scene: HistoryScene): string {
  const { axis, w } = scene;
  const visits = visitsOn(scene);
  const n = failuresIn(scene).length;
  const isFailing = visits.slice(-4).some(({ failure }) => failure) && axis.now < axis.until;
  const visitors = visits.length === 0 || isFailing ? [] : [n === 0 ? w.says.noFailures : fill(w.says.failures, { n })];
  return whileItLasts(scene) ?? [outcomeOf(scene), ...visitors, ...othersStranded(scene)].join(' ');
}

/** After a fault, one service's recovery mustn't pass for that of all. */
function othersStranded(scene: HistoryScene): string[] {
  const { view, history, service, w } = scene;
  const stranded = Object.values(view.swarm?.tasks ?? {}).find(
    ({ serviceName, state, desiredState, error }) =>
      serviceName !== service && state === 'pending' && desiredState === 'running' && error !== '',
  );
  const hasFault = history.silences.some(({ from }) => isWithin(scene, from));
  return stranded && hasFault ? [fill(w.says.stranded, { service: code(stranded.serviceName) })] : [];
}

/** Something in the episode on screen, whatever has happened since. */
export function questionOf(scene: HistoryScene): Subject | undefined {
  const { present, service: name, history, updates } = scene;
  const update = updates.findLast(({ from }) => isWithin(scene, from));
  const [failure] = failuresIn(scene);
  const life = unreplacedIn(scene) ?? endedIn(scene)[0] ?? begunIn(scene)[0];
  // Failed requests are more of a puzzle than an update that went as planned.
  const isRoutine = failure !== undefined && /^(updating|completed)$/.test(update?.state ?? '');
  if (present && update && update === history.updates.at(-1) && !unreplacedIn(scene) && !isRoutine)
    return { question: { about: 'update', id: present.id }, name };
  if (failure) return { question: { about: 'visit', id: failure.id } };
  if (life) return { question: { about: 'task', id: life.task.id }, name: taskName(life) };
  return present && { question: { about: 'service', id: present.id }, name };
}
