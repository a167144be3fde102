import type { VisitHistory } from '../../../../client/history/types.ts';
import { visitsEvery } from '../../../../lab/view/visits.ts';
import { fill } from '../../../words/index.ts';
import type { ChartItem, ChartRow, Piece } from '../../../charts/chart.ts';
import { code } from '../../map/model/code.ts';
import { isOn, momentOn, type Axis } from './axis.ts';
import { taskName, type HistoryScene } from './scene.ts';

/** On a long axis, one mark stands for several requests. */
const mostMarks = 140;
/** Failures this close together are pressed as one, as a share of the axis. */
const nearby = 0.04;
const mostListed = 6;

export const visitsOn = ({ history, axis }: HistoryScene): VisitHistory[] =>
  history.visits.filter(({ at }) => isOn(axis, at));

/** Whether a request was refused because no task was there to take it. */
export const foundNoTask = ({ failure, taskId }: VisitHistory): boolean => failure === 'refused' && !taskId;

function marksOf(visits: readonly VisitHistory[], look: Piece['look'], { from, until }: Axis): Piece[] {
  const width = Math.max(visitsEvery, (until - from) / mostMarks);
  const places = new Set(visits.map(({ at }) => Math.floor((at - from) / width)));
  return [...places].map((i) => ({ look, from: from + i * width, until: Math.min(until, from + (i + 1) * width) }));
}

function itemOf(failed: readonly VisitHistory[], { axis, history, w }: HistoryScene): ChartItem {
  const lines = failed.slice(0, mostListed).map(({ id, at, failure, taskId }) => {
    const life = history.tasks.find(({ task }) => task.id === taskId);
    const what = life
      ? fill(w.failedAt, { failure: w.failures[failure!], task: code(taskName(life)) })
      : w.failures[failure!];
    return { text: momentOn(axis, at, what), question: { question: { about: 'visit', id } } as const };
  });
  const rest = failed.length - lines.length;
  return {
    id: `visit ${failed[0]!.id}`,
    title: fill(w.failedRequests, { n: failed.length }),
    pieces: marksOf(failed, 'failed', axis),
    lines: [...lines, ...(rest > 0 ? [{ text: fill(w.moreRequests, { n: rest }) }] : [])],
  };
}

export function visitsRow(scene: HistoryScene): ChartRow[] {
  const { axis, view, present, t, w } = scene;
  const visits = visitsOn(scene);
  const isVisited = present?.ports.some(({ PublishedPort }) => PublishedPort === view.visitors?.port);
  if (visits.length === 0 && !(view.visitors && isVisited)) return [];
  const failed = visits.filter(({ failure }) => failure);
  const groups: VisitHistory[][] = [];
  for (const [i, visit] of failed.entries())
    if (i > 0 && visit.at - failed[i - 1]!.at < nearby * (axis.until - axis.from)) groups.at(-1)!.push(visit);
    else groups.push([visit]);
  const answered = visits.filter(({ failure }) => !failure);
  return [
    {
      id: 'visitors',
      name: t.visitors.title,
      summary: fill(w.visitors, { n: visits.length, failed: failed.length }),
      pieces: marksOf(answered, 'answered', axis),
      items: groups.map((each) => itemOf(each, scene)),
    },
  ];
}
