import type { ChartKey, ChartRow, PieceLook } from '../../../charts/chart.ts';
import type { Words } from './axis.ts';

/** Names the looks that are drawn, because most bars are too short for their labels. */
export function legendOf(rows: readonly ChartRow[], w: Words): ChartKey[] {
  const items = rows.flatMap((row) => row.items);
  const pieces = items.flatMap(({ pieces: own, colour }) => own.map((piece) => ({ ...piece, colour })));
  const keyOf = (look: PieceLook, text?: string): ChartKey[] => {
    const drawn = pieces.filter((each) => each.look === look);
    const names = text ?? [...new Set(drawn.flatMap(({ labels }) => labels?.at(-1) ?? []))].join(' / ');
    return drawn[0] && names ? [{ look, text: names, colour: drawn[0].colour }] : [];
  };
  const isChecked = pieces.some(({ labels }) => labels?.includes(w.phases.checking));
  const waits = new Set(
    rows.flatMap((row) =>
      row.items
        .filter((item) => item.pieces.some(({ look }) => look === 'wait'))
        .map(({ title }) => (row.id === 'waits' ? title : w.phases.delayed)),
    ),
  );
  const crosses = [...new Set(items.flatMap(({ cross }) => cross ?? []))];
  return [
    ...keyOf('old', w.legend.replaced),
    ...keyOf('stopping', w.phases.stopping),
    ...keyOf('stuck'),
    ...keyOf('wait', [...waits].join(' / ')),
    ...keyOf('starting', isChecked ? w.legend.unchecked : w.phases.starting),
    ...keyOf('failing'),
    ...keyOf('new', w.phases.running),
    ...keyOf('failed', w.legend.failedRequest),
    ...(crosses.length > 0 ? [{ text: `✕ ${crosses.join(' / ')}` }] : []),
  ];
}
