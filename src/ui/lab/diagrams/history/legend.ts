import type { ChartKey, ChartRow, PieceLook } from '../../../charts/chart.ts';
import type { Words } from './axis.ts';

/** Names the looks that are drawn, because most bars are too short for their labels. Waits that end by themselves are named where they are. */
export function legendOf(rows: readonly ChartRow[], w: Words): ChartKey[] {
  const items = rows.flatMap((row) =>
    row.items.filter(({ pieces }) => row.id !== 'waits' || pieces[0]?.look === 'stuck'),
  );
  const pieces = items.flatMap(({ pieces: own, colour }) => own.map((piece) => ({ ...piece, colour })));
  const keyOf = (look: PieceLook, text?: string): ChartKey[] => {
    const drawn = pieces.filter((each) => each.look === look);
    const names = text ?? [...new Set(drawn.flatMap(({ labels }) => labels?.at(-1) ?? []))].join(' / ');
    return drawn[0] && names ? [{ look, text: names, colour: drawn[0].colour }] : [];
  };
  const isChecked = pieces.some(({ labels }) => labels?.includes(w.phases.checking));
  const hasUpdateDelay = rows.some((row) => row.items.some(({ title }) => title === w.waits.delay));
  const crosses = [...new Set(items.flatMap(({ cross }) => cross ?? []))];
  return [
    ...keyOf('old', w.legend.replaced),
    ...keyOf('stopping', w.phases.stopping),
    ...keyOf('stuck'),
    ...keyOf('wait', [w.phases.delayed, ...(hasUpdateDelay ? [w.waits.delay] : [])].join(' / ')),
    ...keyOf('starting', isChecked ? w.legend.unchecked : w.phases.starting),
    ...keyOf('failing'),
    ...keyOf('new', w.phases.running),
    ...keyOf('failed', w.legend.failedRequest),
    ...(crosses.length > 0 ? [{ text: `✕ ${crosses.join(' / ')}` }] : []),
  ];
}
