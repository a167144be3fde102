import { fill } from '../../words/index.ts';
import { swarmDiagramWords } from '../../words/sections.ts';
import { hexagonsOf, listOf, tallyOf } from '../map/model/brief.ts';
import { code } from '../map/model/code.ts';
import type { HostRow } from '../map/model/hosts.ts';
import type { HostPicture, Picture, Shape } from '../map/model/picture.ts';
import { separateSwarms } from '../map/model/plain-picture.ts';
import { fold, groupWaiting, withoutNode, type TaskRow } from '../map/model/tasks.ts';
import type { Scene } from './diagram.ts';

const presentTasks = ({ tasks, view }: HostRow): TaskRow[] => fold(tasks, view.clock.now).rows;

/** What runs on a host, in a few lines. Tasks have a line each only if those of every host fit. */
export function briefWorkload(row: HostRow, { hosts, view, locale }: Scene): Shape[] {
  const isNarrow = hosts.length > 3;
  const lines = (isNarrow ? 2 : 4) - (view.visitors ? 1 : 0);
  const fits = hosts.every((each) => presentTasks(each).length + each.containers.length <= lines);
  const tasks = presentTasks(row).filter(
    ({ look, glyph }) => fits || look !== 'past' || glyph === 'failed' || glyph === 'rejected',
  );
  const containers = row.containers.slice(0, fits ? undefined : Math.max(0, lines - (tasks.length > 0 ? 3 : 1)));
  const unlisted = row.containers.length - containers.length;
  const w = swarmDiagramWords[locale];
  const tally = isNarrow ? fill(w.tasks, { n: tasks.length }) : tallyOf(tasks, 2);
  const shapes: (Shape | false)[] = [
    fits && tasks.length > 0 && { is: 'tasks', tasks, size: 'medium' },
    !fits && tasks.length > 0 && { is: 'text', text: tally },
    !fits && tasks.length > 0 && hexagonsOf(tasks, hosts.length > 5 ? 2 : isNarrow ? 3 : 7),
    containers.length > 0 && { is: 'containers', containers },
    unlisted > 0 && { is: 'text', text: fill(w.containers, { n: unlisted }), tone: 'quiet' },
  ];
  return shapes.filter((shape) => shape !== false);
}

/** Only what runs where, for a diagram that has nothing else to show. */
export function workloadPicture(scene: Scene, sentence: string): Picture {
  const { view, hosts, t } = scene;
  const hostOf = (row: HostRow): HostPicture => {
    const work = briefWorkload(row, scene);
    return { tiers: [work.length > 0 || !row.node ? work : [{ is: 'text', text: t.noTasks, tone: 'quiet' }]] };
  };
  const drawn = Object.fromEntries(hosts.map((row) => [row.name, hostOf(row)]));
  const waiting = groupWaiting(withoutNode(view, t)).map(({ name, word }) => `${code(name)} ${word}`);
  const below: Shape[] =
    waiting.length > 0 ? [{ is: 'text', text: `${t.unassigned}: ${listOf(waiting, 4)}`, tone: 'warn' }] : [];
  return { above: separateSwarms(hosts, t), hosts: drawn, below, sentence };
}
