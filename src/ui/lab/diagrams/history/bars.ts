import type { TaskHistory, TaskPhase } from '../../../../client/history/types.ts';
import type { Micros } from '../../../../client/phase.ts';
import { visitsEvery } from '../../../../lab/view/visits.ts';
import { fill } from '../../../words/index.ts';
import type { ChartItem, Piece, PieceLook } from '../../../charts/chart.ts';
import { briefError } from '../../map/brief-error.ts';
import { code } from '../../map/model/code.ts';
import { shortImageName } from '../../map/model/services.ts';
import { stateWord } from '../../map/model/tasks.ts';
import { clipped, duration, isOn, momentOn, spanOn } from './axis.ts';
import { bornAt, isUnderWay, predecessorOf } from './episodes.ts';
import { shortHost, taskName, type HistoryScene } from './scene.ts';
import { visitsOn } from './visits.ts';

/* A task as a bar. */

interface Stretch {
  readonly from: Micros;
  readonly until: Micros;
  readonly is: TaskPhase | 'refusing' | 'failing' | 'cutOff';
}

const looks: Partial<Record<Stretch['is'], PieceLook>> = {
  pending: 'stuck',
  delayed: 'wait',
  starting: 'starting',
  checking: 'starting',
  stopping: 'stopping',
  unhealthy: 'failing',
  refusing: 'failing',
  failing: 'failing',
};

/** Divides a stretch where something begins and ends within it. */
const overlaid = (stretch: Stretch, { from, until, is }: Stretch): Stretch[] =>
  [
    { ...stretch, until: Math.min(stretch.until, from) },
    { is, from: Math.max(stretch.from, from), until: Math.min(stretch.until, until) },
    { ...stretch, from: Math.max(stretch.from, until) },
  ].filter((each) => each.until > each.from);

/** The longest that a task of a busy service waits for its next visit. */
const longestTurn = 40 * visitsEvery;

/** For as long as a task's requests failed, and no longer than there's evidence of that. */
function failuresOf(life: TaskHistory, { history }: HistoryScene): Stretch[] {
  const visits = history.visits.filter(({ taskId }) => taskId === life.task.id);
  // A task that starts while visitors are coming, and fails its first one, has never worked. A timeout says nothing of that.
  const startedAt = life.phases.find(({ is }) => is === 'running')?.from ?? bornAt(life);
  const isWatched = startedAt + 2 * visitsEvery >= (history.visits[0]?.at ?? 0);
  // Nor does one that comes much later, or after the task has ended. For a proxy, only failed visits count as its own.
  const [first] = visits;
  const isEarly = (first?.at ?? 0) < Math.min(life.until ?? Infinity, startedAt + longestTurn);
  const hasNeverWorked = isWatched && first?.failure !== 'timed out' && isEarly;
  const stretches: Stretch[] = [];
  for (const [i, { at, failure }] of visits.entries()) {
    if (!failure) continue;
    const goesOn = visits[i - 1]?.failure && at - visits[i - 1]!.at < longestTurn;
    const from = i === 0 && hasNeverWorked ? -Infinity : goesOn ? stretches.pop()!.from : at;
    stretches.push({
      from,
      until: Math.min(visits[i + 1]?.at ?? Infinity, at + visitsEvery),
      is: failure === 'refused' ? 'refusing' : 'failing',
    });
  }
  return stretches;
}

function stretchesOf(life: TaskHistory, scene: HistoryScene): Stretch[] {
  const { phases, until = Infinity } = life;
  const own = phases.map(({ from, is }, i): Stretch => ({ from, is, until: phases[i + 1]?.from ?? until }));
  // The successor of a rejected task is only created once the restart delay is over.
  const before = predecessorOf(life, scene.tasks);
  if (
    before?.task.state === 'rejected' &&
    before.task.specVersion === life.task.specVersion &&
    before.until !== undefined
  )
    own.unshift({ is: 'delayed', from: before.until, until: bornAt(life) });
  const cuts = scene.history.silences.flatMap(({ host, cause, from, until: end = Infinity }): Stretch[] =>
    host === life.host && cause === 'link' ? [{ is: 'cutOff', from, until: end }] : [],
  );
  return [...failuresOf(life, scene), ...cuts].reduce(
    (all, cover) => all.flatMap((each) => (each.is === 'running' ? overlaid(each, cover) : each)),
    own,
  );
}

/** Whether an update on the axis replaces it. */
export const isOld = ({ outdatedAt, until }: TaskHistory, { axis, updates }: HistoryScene): boolean =>
  outdatedAt !== undefined &&
  outdatedAt <= axis.until &&
  updates.some(
    (each) =>
      isUnderWay(each.state) &&
      (until !== undefined || each.until === undefined || updates.at(-1)!.state.endsWith('paused')),
  );

/** What tells it from the other tasks on the axis. */
function versionOf(life: TaskHistory, scene: HistoryScene): string[] {
  const { tasks, w } = scene;
  const { repository, tag } = shortImageName(life.task.image);
  if (tasks.some(({ task }) => task.image !== life.task.image)) return [repository + tag];
  return tasks.some((each) => isOld(each, scene)) ? [isOld(life, scene) ? w.oldSpec : w.newSpec] : [];
}

export const endsBadly = ({ task, phases }: TaskHistory): boolean =>
  task.state === 'failed' || task.state === 'rejected' || phases.at(-1)!.is === 'unhealthy';

/** @returns its words, and the name of its cross if it gets one */
function endingOf(life: TaskHistory, { history, w }: HistoryScene): { text: string; cross: string | undefined } {
  const { task, host, until } = life;
  if (history.silences.some((each) => each.host === host && each.cause === 'power' && each.from === until))
    return { text: w.lost, cross: w.legend.lostTask };
  const state = /^(failed|rejected|complete)$/.test(task.state) ? task.state : 'shutdown';
  const text = fill(task.exitCode ? w.exited : w.ended, { state: stateWord(state), code: task.exitCode ?? 0 });
  // One that is stopped for its health check may exit with 0, and then Docker doesn't call it failed.
  const cross = !endsBadly(life)
    ? undefined
    : /^(failed|rejected)$/.test(state)
      ? w.legend.failedTask
      : w.legend.unhealthyTask;
  return { text: task.error ? `${text}: ${code(briefError(task.error))}` : text, cross };
}

/**
 * @param before the task before it in its row. Until that has stopped, it's thin
 * @param namesHost whether its lane doesn't say where it runs
 */
export function barOf(
  life: TaskHistory,
  before: TaskHistory | undefined,
  namesHost: boolean,
  scene: HistoryScene,
): ChartItem {
  const { axis, colourOf, w } = scene;
  const { task, host, until } = life;
  const name = taskName(life);
  const wordsFor = (is: Stretch['is']): string =>
    is === 'refusing' || is === 'failing' || is === 'cutOff' ? w[is] : w.phases[is];
  const identity = [...versionOf(life, scene), ...(namesHost && host ? [shortHost(scene, host)] : [])];
  const stretches = stretchesOf(life, scene).filter((each) => clipped(axis, [each]).length > 0);
  const turn = before ? (before.until ?? Infinity) : 0;
  const pieces = stretches.flatMap((stretch): Piece[] => {
    const look = looks[stretch.is] ?? (isOld(life, scene) ? 'old' : 'new');
    const { is, from, until: end } = stretch;
    const length = is === 'delayed' ? [duration(Math.min(end, axis.now) - from, w)] : [];
    // A task that never works has nowhere else to show its version.
    const version =
      (is === 'checking' && !life.phases.some((each) => each.is === 'running')) ||
      (is === 'refusing' && endsBadly(life))
        ? versionOf(life, scene).map((each) => (is === 'refusing' ? each.replace(/^.*:/, '') : each))
        : [];
    const labels = is === 'running' ? identity : [...version, ...length, wordsFor(is)];
    return [
      { from, until: Math.min(end, turn), look, isThin: true },
      { from: Math.max(from, turn), until: end, look, labels },
    ];
  });
  const ending = until !== undefined && isOn(axis, until) ? endingOf(life, scene) : undefined;
  // Why its requests failed is more of a puzzle than where it runs.
  const failure = ending?.cross ? undefined : visitsOn(scene).find((each) => each.failure && each.taskId === task.id);
  return {
    id: task.id,
    title: host ? fill(w.task, { task: code(name), host: code(host) }) : code(name),
    pieces: clipped(axis, pieces),
    lines: [
      { text: code(task.image) },
      ...stretches.map((each) => ({ text: spanOn(axis, each.from, each.until, wordsFor(each.is)) })),
      ...(ending ? [{ text: momentOn(axis, until!, ending.text) }] : []),
    ],
    question: failure
      ? { question: { about: 'visit', id: failure.id } }
      : { question: { about: 'task', id: task.id }, name },
    thing: { kind: 'task', key: task.id },
    colour: colourOf(task.serviceId),
    hasFailed: ending?.cross !== undefined,
    ...(ending?.cross && { cross: ending.cross }),
  };
}
