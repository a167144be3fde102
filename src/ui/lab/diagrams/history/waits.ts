import type { UpdateHistory, VisitHistory } from '../../../../client/history/types.ts';
import type { Micros } from '../../../../client/phase.ts';
import { visitsEvery } from '../../../../lab/view/visits.ts';
import type { ChartItem, ChartRow } from '../../../charts/chart.ts';
import { code } from '../../map/model/code.ts';
import type { Subject } from '../../why/subjects.ts';
import { clipped, duration, spanOn } from './axis.ts';
import { bornAt, isUnderWay, predecessorOf } from './episodes.ts';
import type { HistoryScene } from './scene.ts';
import { foundNoTask, visitsOn } from './visits.ts';

/* What the manager or the visitors waited for. A restart delay is part of its task's bar instead. */

interface Wait {
  readonly is:
    | 'noTask'
    | 'heartbeats'
    | 'leader'
    | 'delay'
    | 'monitor'
    | 'monitorFailed'
    | 'monitorRollback'
    | 'paused';
  readonly from: Micros;
  /** Infinite while nobody knows. */
  until: Micros;
  readonly host?: string;
}

/** A slot's turn ends when its new task has settled and the delay is over. After the last, the new tasks are monitored. */
function waitsIn(update: UpdateHistory, { history }: HistoryScene): Wait[] {
  const { state, from, until = Infinity, delay, renewedAt } = update;
  const renewed = history.tasks.filter((life) => {
    const before = predecessorOf(life, history.tasks);
    return bornAt(life) >= from && bornAt(life) < until && before && before.task.specVersion !== life.task.specVersion;
  });
  const settled = renewed.map(({ settledAt = Infinity }) => settledAt).sort((a, b) => a - b);
  const delays: Wait[] = [];
  for (const at of delay > 0 ? settled : []) {
    const last = delays.at(-1);
    // The tasks of one batch settle a moment apart. Those of a crash loop don't wait for their turn.
    if (last && at <= last.until) last.until = at <= last.from + delay / 2 ? at + delay : last.until;
    else delays.push({ is: 'delay', from: at, until: at + delay });
  }
  const monitoredFrom = Math.max(renewedAt ?? Infinity, (settled.at(-1) ?? from) + delay);
  const next = history.updates[history.updates.indexOf(update) + 1];
  const hasFailed = next?.from === until && /^(paused|rollback_started)$/.test(next.state);
  const is = state === 'rollback_started' ? 'monitorRollback' : hasFailed ? 'monitorFailed' : 'monitor';
  return [...delays, { is, from: monitoredFrom, until } as const]
    .map((each) => ({ ...each, until: Math.min(each.until, until) }))
    .filter((each) => each.from < each.until);
}

export function waitsOf(scene: HistoryScene): Wait[] {
  const { history, updates } = scene;
  const elections = history.leaderless.map(({ from, until = Infinity }): Wait => ({ is: 'leader', from, until }));
  const heartbeats = history.silences.map(({ host, from, downAt, until }): Wait => {
    const end = downAt ?? until ?? Infinity;
    // Without a leader, nobody is waiting. A new one starts over.
    const election = elections.findLast((each) => each.from < end && each.until > from);
    const isOpen = election?.until === Infinity;
    return {
      is: 'heartbeats',
      host,
      from: isOpen ? from : (election?.until ?? from),
      until: isOpen ? election.from : end,
    };
  });
  const ofUpdates = updates.flatMap((update): Wait[] => {
    if (update.state.endsWith('paused')) return [{ is: 'paused', from: update.from, until: update.until ?? Infinity }];
    return isUnderWay(update.state) ? waitsIn(update, scene) : [];
  });
  return [...elections, ...heartbeats, ...ofUpdates].sort((a, b) => a.from - b.from);
}

/** While visitors found no task, unless another wait explains that. */
function gapsIn(scene: HistoryScene, others: readonly Wait[]): Wait[] {
  const gaps: Wait[] = [];
  const isBorn = ({ at }: VisitHistory): boolean => scene.tasks.some((life) => bornAt(life) <= at);
  for (const { at } of visitsOn(scene).filter(foundNoTask).filter(isBorn)) {
    const last = gaps.at(-1);
    if (last && at <= last.until + visitsEvery) last.until = at + visitsEvery;
    else gaps.push({ is: 'noTask', from: at, until: at + visitsEvery });
  }
  return gaps.filter(({ from, until }) =>
    others.every((other) => Math.min(until, other.until) - Math.max(from, other.from) < 2 * visitsEvery),
  );
}

function questionAbout({ is, host }: Wait, { present }: HistoryScene): Subject | undefined {
  if (host) return { question: { about: 'name', name: host }, name: host };
  return (
    present && {
      question: { about: is === 'leader' || is === 'noTask' ? 'service' : 'update', id: present.id },
      name: present.name,
    }
  );
}

/** The row stays while it's empty, so that the lanes don't move when a wait begins. */
export function waitsRow(scene: HistoryScene): ChartRow {
  const { axis, w } = scene;
  const waits = waitsOf(scene);
  const items = [...waits, ...gapsIn(scene, waits)]
    .sort((a, b) => a.from - b.from)
    .flatMap((wait): ChartItem[] => {
      const { is, from, until, host } = wait;
      const isOver = until <= axis.now;
      const labels = [
        w.waits[is],
        ...(isOver && is !== 'paused' && is !== 'monitorFailed' ? [duration(until - from, w)] : []),
      ];
      const look = is === 'paused' || is === 'leader' ? 'stuck' : 'wait';
      const pieces = clipped(axis, [{ from, until, labels, look } as const]);
      if (pieces.length === 0) return [];
      const lines = [{ text: spanOn(axis, from, until, code(host ?? scene.service)) }];
      return [{ id: `${is} ${host} ${from}`, title: w.waits[is], pieces, lines, question: questionAbout(wait, scene) }];
    });
  return { id: 'waits', name: w.waits.row, items, isSpacer: items.length === 0 };
}
