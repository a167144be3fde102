import type { TaskHistory } from '../../../../client/history/types.ts';
import type { Micros } from '../../../../client/phase.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import { duration } from './axis.ts';
import { bornAt, isUnderWay, slotOf } from './episodes.ts';
import type { HistoryScene } from './scene.ts';
import { visitsOn } from './visits.ts';
import { waitsOf } from './waits.ts';

/** So many tasks in one slot make a crash loop. */
const loop = 3;

const runningFrom = ({ phases }: TaskHistory): Micros | undefined => phases.find(({ is }) => is === 'running')?.from;

/** What is going on in the episode. It has no figures, because screen readers announce each change. */
function whileItLasts(scene: HistoryScene, begun: readonly TaskHistory[]): string | undefined {
  const { service, updates, episode, axis, w } = scene;
  const says = (text: string, host = ''): string => fill(text, { service: code(service), host: code(host) });
  const isLasting = episode.until >= axis.now;
  const update = updates.find(({ state, until }) => isUnderWay(state) && until === undefined);
  const waits = waitsOf(scene).filter(({ from, until }) => from <= axis.now && until > axis.now);
  if (update && isLasting) {
    if (update.state === 'rollback_started') return says(w.says.rollingBack);
    const isRenewed = update.renewedAt !== undefined && begun.every(({ settledAt }) => settledAt !== undefined);
    return says(isRenewed ? w.says.watching : w.says.updating);
  }
  const silent = waits.find(({ is }) => is === 'heartbeats')?.host;
  if (silent && isLasting) return says(w.says.silent, silent);
  const isLooping = begun.some((life) => begun.filter((each) => slotOf(each) === slotOf(life)).length >= loop);
  if (isLooping && !updates.some(({ state }) => isUnderWay(state))) return says(w.says.restarting);
  const isOnItsWay = (life: TaskHistory): boolean => life.until === undefined && runningFrom(life) === undefined;
  return isLasting && begun.some(isOnItsWay) ? says(w.says.starting) : undefined;
}

function outcomeOf(scene: HistoryScene, begun: readonly TaskHistory[]): string {
  const { service, tasks, updates, episode, axis, w } = scene;
  const says = (text: string, n = 0, end = 0): string =>
    fill(text, { service: code(service), n, time: duration(end - axis.origin, w) }, scene.locale);
  const isWithin = (at: Micros | undefined): boolean => at !== undefined && at >= episode.from && at <= episode.until;
  const last = updates.findLast(({ state, from }) => !isUnderWay(state) && isWithin(from));
  if (last) {
    const text =
      last.state === 'completed' ? w.says.updated : last.state.endsWith('paused') ? w.says.paused : w.says.rolledBack;
    return says(text, 0, last.from);
  }
  const started = begun.filter((life) => runningFrom(life) !== undefined);
  const successors = started.filter((life) =>
    tasks.some((each) => slotOf(each) === slotOf(life) && bornAt(each) < bornAt(life)),
  );
  if (successors.length > 0)
    return says(w.says.replaced, successors.length, Math.max(...successors.map((life) => runningFrom(life)!)));
  if (started.length > 0) return says(w.says.started, started.length);
  const ended = tasks.filter(({ until }) => isWithin(until));
  return says(ended.length > 0 ? w.says.ended : w.says.steady, ended.length);
}

export function sentenceOf(scene: HistoryScene): string {
  const { tasks, episode, w } = scene;
  const begun = tasks.filter((life) => bornAt(life) >= episode.from && bornAt(life) <= episode.until);
  const visits = visitsOn(scene);
  const n = visits.filter(({ failure, at }) => failure && at >= scene.axis.origin).length;
  const isFailing = visits.slice(-4).some(({ failure }) => failure) && scene.axis.now < scene.axis.until;
  const visitors = visits.length === 0 || isFailing ? [] : [n === 0 ? w.says.noFailures : fill(w.says.failures, { n })];
  return whileItLasts(scene, begun) ?? [outcomeOf(scene, begun), ...visitors].join(' ');
}
