import type { TaskHistory } from '../../../../client/history/types.ts';
import type { Micros } from '../../../../client/phase.ts';
import { second } from '../../../../lab/time.ts';
import type { ChartRow } from '../../../charts/chart.ts';
import { code } from '../../map/model/code.ts';
import { barOf } from './bars.ts';
import { bornAt, slotOf } from './episodes.ts';
import { shortHost, taskName, type HistoryScene } from './scene.ts';

/** A task has its lane from its start, unless it only waits for its predecessor to stop. */
function handoverOf({ phases, until = Infinity }: TaskHistory, next: TaskHistory): Micros {
  const last = phases.at(-1)!;
  const isWaiting =
    last.is === 'stopping' && last.from <= bornAt(next) + second && (next.phases[1]?.from ?? Infinity) >= until;
  return isWaiting ? Math.max(until, bornAt(next)) : bornAt(next);
}

function rowOf(
  id: string,
  name: string,
  tasks: readonly TaskHistory[],
  scene: HistoryScene,
  namesHost: boolean,
): ChartRow {
  const handovers = tasks.map((life, i) => (tasks[i + 1] ? handoverOf(life, tasks[i + 1]!) : Infinity));
  const items = tasks.map((life, i) =>
    barOf(life, { from: handovers[i - 1] ?? 0, until: handovers[i]! }, namesHost, scene),
  );
  return { id, name: code(name), items: items.filter(({ pieces }) => pieces.length > 0) };
}

const bySlot = (tasks: readonly TaskHistory[]): [string, TaskHistory[]][] =>
  [...new Set(tasks.map(slotOf))]
    .sort((a, b) => Number(a) - Number(b))
    .map((slot) => [slot, tasks.filter((each) => slotOf(each) === slot)]);

/** A lane for each replica. A global service has one for each node, and so has any service if the focus names a host. */
export function lanesOf(scene: HistoryScene): ChartRow[] {
  const { tasks, hosts, focus } = scene;
  const isByNode = tasks.some(({ task }) => task.slot === 0) || hosts.some(({ name }) => focus.includes(name));
  if (!isByNode) return bySlot(tasks).map(([slot, own]) => rowOf(`slot ${slot}`, taskName(own[0]!), own, scene, true));
  return hosts.flatMap(({ name: host, node }) => {
    const name = shortHost(scene, host);
    const slots = bySlot(tasks.filter((each) => each.host === host));
    if (slots.length === 0) return node ? [rowOf(host, name, [], scene, false)] : [];
    return slots.map(([slot, own], i) => ({
      ...rowOf(`${host} ${slot}`, name, own, scene, false),
      isContinued: i > 0,
    }));
  });
}
