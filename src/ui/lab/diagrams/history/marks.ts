import type { Micros } from '../../../../client/phase.ts';
import { kindOf, onOneLine } from '../../../../shell/command-kind.ts';
import { fill } from '../../../words/index.ts';
import type { ChartMark } from '../../../charts/chart.ts';
import { isOn, momentOn } from './axis.ts';
import { shortHost, type HistoryScene } from './scene.ts';
import { statementsIn } from '../../../../shell/simple-commands.ts';
import { effectOf } from '../../../../shell/command-effect.ts';
import { runsDocker } from '../../../../shell/invocations.ts';

/** What a line changes first. Updates are told apart by their first two settings. */
function briefly(whole: string): string {
  const changes = statementsIn(whole).filter((each) => effectOf(each) === 'changed');
  const line = changes.find((each) => runsDocker(each)) ?? changes[0] ?? whole;
  const kind = kindOf(line);
  const options = kind === 'docker service update' ? line.slice(line.search(/\bupdate\b/)) : '';
  const flags = new Set(options.match(/(?<=\s)--(?!detach|quiet)[a-z-]+/g));
  const first = [...flags].toSorted((a, b) => Number(b === '--image') - Number(a === '--image')).slice(0, 2);
  return first.length > 0 ? ['update', ...first].join(' ') : kind;
}

/** The commands that changed something, the faults, and where the manager rolled back. */
export function marksOf(scene: HistoryScene): ChartMark[] {
  const { history, span, axis, updates, w } = scene;
  const mark = (at: Micros | undefined, text: string, whole = text, isFault = false): ChartMark[] =>
    at !== undefined && isOn(axis, at) ? [{ at, text, description: momentOn(axis, at, whole), isFault }] : [];
  const labelOf = span ? (line: string) => onOneLine(line).replace(/SWMTKN-1-\S+/, '…') : briefly;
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
    ...history.commands.flatMap(({ at, text }) => mark(at, labelOf(text).replace(/^docker /, ''), onOneLine(text))),
    ...faults,
    ...updates.flatMap(({ state, from }) => (state === 'rollback_started' ? mark(from, w.marks.rollback) : [])),
  ].sort((a, b) => a.at - b.at);
}
