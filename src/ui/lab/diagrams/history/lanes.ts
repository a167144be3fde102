import type { TaskHistory } from '../../../../client/history/types.ts';
import { second } from '../../../../lab/time.ts';
import type { ChartItem, ChartRow } from '../../../charts/chart.ts';
import { code } from '../../map/model/code.ts';
import { isAboutHosts } from '../focus.ts';
import { clipped, spanOn } from './axis.ts';
import { barOf } from './bars.ts';
import { bornAt, slotOf } from './episodes.ts';
import { shortHost, taskName, type HistoryScene } from './scene.ts';
import { unreplacedIn } from './story.ts';

/** Whether a task can follow another in one row: that has ended, or it only waits for that to stop. */
function follows(next: TaskHistory, { phases, until = Infinity }: TaskHistory): boolean {
  const last = phases.at(-1)!;
  const upAt = next.phases.find(({ is }) => is !== 'starting' && is !== 'delayed')?.from ?? Infinity;
  return until <= bornAt(next) || (last.is === 'stopping' && last.from <= bornAt(next) + second && upAt >= until);
}

/** Where the restart policy has left a row empty. */
function gapAfter(life: TaskHistory | undefined, scene: HistoryScene): ChartItem[] {
  const { axis, w } = scene;
  if (!life || life !== unreplacedIn(scene)) return [];
  const { task, until: from = 0 } = life;
  const name = taskName(life);
  return [
    {
      id: `after ${task.id}`,
      title: w.unreplaced,
      pieces: clipped(axis, [{ from, until: Infinity, look: 'stuck', labels: [w.unreplaced] } as const]),
      lines: [{ text: spanOn(axis, from, Infinity, code(name)) }],
      question: { question: { about: 'task', id: task.id }, name },
    },
  ];
}

/** Tasks that are there at the same time get a row each. */
function rowsOf(
  id: string,
  name: string,
  tasks: readonly TaskHistory[],
  namesHost: boolean,
  scene: HistoryScene,
): ChartRow[] {
  const rows: TaskHistory[][] = [[]];
  for (const life of tasks) {
    const hasRoom = (row: readonly TaskHistory[]): boolean => row.length === 0 || follows(life, row.at(-1)!);
    const row =
      rows.find((each) => hasRoom(each) && each.some((other) => slotOf(other) === slotOf(life))) ?? rows.find(hasRoom);
    if (row) row.push(life);
    else rows.push([life]);
  }
  return rows.map((row, i) => ({
    id: `${id} ${i}`,
    name: code(name),
    isContinued: i > 0,
    items: [...row.map((life, j) => barOf(life, row[j - 1], namesHost, scene)), ...gapAfter(row.at(-1), scene)].filter(
      ({ pieces }) => pieces.length > 0,
    ),
  }));
}

/** A lane for each replica. A global service has one for each node, and so has any service if the focus names a host. */
export function lanesOf(scene: HistoryScene): ChartRow[] {
  const { tasks, hosts } = scene;
  if (tasks.every(({ task }) => task.slot === 0) || isAboutHosts(scene))
    return hosts.flatMap(({ name: host, node }) => {
      const own = tasks.filter((each) => each.host === host);
      return node || own.length > 0 ? rowsOf(host, shortHost(scene, host), own, false, scene) : [];
    });
  const slots = [...new Set(tasks.map(({ task }) => task.slot))].sort((a, b) => a - b);
  return slots.flatMap((slot) => {
    const own = tasks.filter(({ task }) => task.slot === slot);
    // A job's slots begin at 0.
    return rowsOf(`slot ${slot}`, `${own[0]!.task.serviceName}.${slot}`, own, true, scene);
  });
}
