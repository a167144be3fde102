import type { UpdateHistory } from '../../../../client/history/types.ts';
import type { Micros } from '../../../../client/phase.ts';
import type { ChartItem, ChartRow } from '../../../charts/chart.ts';
import { code } from '../../map/model/code.ts';
import type { Subject } from '../../why/subjects.ts';
import { clipped, duration, spanOn } from './axis.ts';
import { bornAt, isUnderWay, slotOf } from './episodes.ts';
import type { HistoryScene } from './scene.ts';

/* What the manager waited for. A restart delay is part of its task's bar instead. */

interface Wait {
  readonly is: 'heartbeats' | 'delay' | 'monitor' | 'paused';
  readonly from: Micros;
  /** Infinite while nobody knows. */
  until: Micros;
  readonly host?: string;
}

/** A slot's turn ends when its new task has settled and the delay is over. After the last, the new tasks are monitored. */
function waitsIn(
  { from, until = Infinity, delay, renewedAt }: UpdateHistory,
  { history, service }: HistoryScene,
): Wait[] {
  const own = history.tasks.filter(({ task }) => task.serviceName === service);
  const renewed = own.filter((life) => {
    const before = own.findLast((each) => slotOf(each) === slotOf(life) && bornAt(each) < bornAt(life));
    return bornAt(life) >= from && bornAt(life) < until && before && before.task.specVersion !== life.task.specVersion;
  });
  const settled = renewed.map(({ settledAt = Infinity }) => settledAt).sort((a, b) => a - b);
  const delays: Wait[] = [];
  for (const at of delay > 0 ? settled : []) {
    const last = delays.at(-1);
    if (last && at <= last.until) last.until = at + delay;
    else delays.push({ is: 'delay', from: at, until: at + delay });
  }
  const monitoredFrom = Math.max(renewedAt ?? Infinity, (settled.at(-1) ?? from) + delay);
  return [...delays, { is: 'monitor', from: monitoredFrom, until } as const]
    .map((each) => ({ ...each, until: Math.min(each.until, until) }))
    .filter((each) => each.from < each.until);
}

export function waitsOf(scene: HistoryScene): Wait[] {
  const { history, updates, view } = scene;
  const heartbeats = history.silences.flatMap(({ host, from, downAt, until }): Wait[] => {
    // Without a leader, nobody is waiting.
    const end = downAt ?? until ?? (view.swarm?.leader === undefined ? from : Infinity);
    return [{ is: 'heartbeats', host, from, until: end }];
  });
  const ofUpdates = updates.flatMap((update): Wait[] => {
    if (update.state.endsWith('paused')) return [{ is: 'paused', from: update.from, until: update.until ?? Infinity }];
    return isUnderWay(update.state) ? waitsIn(update, scene) : [];
  });
  return [...heartbeats, ...ofUpdates].sort((a, b) => a.from - b.from);
}

function questionAbout({ host }: Wait, { view, service }: HistoryScene): Subject | undefined {
  if (host) return { question: { about: 'name', name: host }, name: host };
  const id = Object.values(view.swarm?.services ?? {}).find(({ name }) => name === service)?.id;
  return id === undefined ? undefined : { question: { about: 'update', id }, name: service };
}

/** The row stays while it's empty, so that the lanes don't move when a wait begins. */
export function waitsRow(scene: HistoryScene): ChartRow {
  const { axis, w } = scene;
  const items = waitsOf(scene).flatMap((wait): ChartItem[] => {
    const { is, from, until, host } = wait;
    const isOver = until <= axis.now;
    const labels = [w.waits[is], ...(isOver && is !== 'paused' ? [duration(until - from, w)] : [])];
    const pieces = clipped(axis, [{ from, until, labels, look: is === 'paused' ? 'stuck' : 'wait' } as const]);
    if (pieces.length === 0) return [];
    const lines = [{ text: spanOn(axis, from, until, code(host ?? scene.service)) }];
    return [{ id: `${is} ${host} ${from}`, title: w.waits[is], pieces, lines, question: questionAbout(wait, scene) }];
  });
  return { id: 'waits', name: w.waits.row, items };
}
