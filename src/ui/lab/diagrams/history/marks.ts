import type { History } from '../../../../client/history/types.ts';
import type { Micros } from '../../../../client/phase.ts';
import { second } from '../../../../lab/time.ts';
import { effectOf } from '../../../../shell/command-effect.ts';
import { kindOf, onOneLine } from '../../../../shell/command-kind.ts';
import { fill } from '../../../words/index.ts';
import type { ChartMark } from '../../../charts/chart.ts';
import { isOn, momentOn } from './axis.ts';
import type { Episode } from './episodes.ts';
import { shortHost, type HistoryScene } from './scene.ts';

/** A command shows its effect within this time. */
const reaction = 5 * second;

const changesIn = ({ commands }: History, from: Micros, until: Micros): History['commands'] =>
  commands.filter(({ at, text }) => at >= from && at <= until && effectOf(text) === 'changed');

/** Times are told from the command that began an episode, or else from its first event. */
export const originOf = (history: History, { from }: Episode): Micros =>
  changesIn(history, from - reaction, from).at(-1)?.at ?? from;

/** The commands that changed something, the faults, and a rollback's start. */
export function marksOf(scene: HistoryScene): ChartMark[] {
  const { history, axis, updates, w } = scene;
  const mark = (at: Micros | undefined, text: string, whole = text, isFault = false): ChartMark[] =>
    at !== undefined && isOn(axis, at) ? [{ at, text, description: momentOn(axis, at, whole), isFault }] : [];
  const faults = history.silences.flatMap(({ host, cause, from, downAt, until }) => {
    const about = (at: Micros | undefined, text: string, isFault: boolean): ChartMark[] =>
      mark(at, fill(text, { host: shortHost(scene, host) }), fill(text, { host }), isFault);
    return [
      ...(cause === 'unknown' ? [] : about(from, w.marks[cause], true)),
      ...about(downAt, w.marks.down, true),
      ...about(until, w.marks.back, false),
    ];
  });
  return [
    ...changesIn(history, axis.from, axis.until).flatMap(({ at, text }) => mark(at, kindOf(text), onOneLine(text))),
    ...faults,
    ...updates.flatMap(({ state, from }) => (state === 'rollback_started' ? mark(from, w.marks.rollback) : [])),
  ].sort((a, b) => a.at - b.at);
}
