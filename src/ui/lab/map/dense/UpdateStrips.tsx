import type { JSX } from 'preact';
import type { View } from '../../../../lab/index.ts';
import type { Palette } from '../model/services.ts';
import { updateRows, type UpdateRow } from '../model/updates.ts';
import { fill, type Messages } from '../../../words/index.ts';
import { Hex } from '../../../controls/status.tsx';
import { WhyButton } from '../../why/WhyButton.tsx';
import * as badgeCss from '../../../controls/badge.module.css';
import * as css from '../map.module.css';

/** The updates under way. */
export function UpdateStrips(props: { swarms: readonly View[]; palette: Palette; t: Messages }): JSX.Element {
  const { swarms, palette, t } = props;
  return (
    <>
      {swarms.flatMap(updateRows).map((row) => (
        <UpdateStrip key={row.service.id} row={row} palette={palette} t={t} />
      ))}
    </>
  );
}

const looks = { old: 'old', pending: 'pending', starting: 'pending', ended: 'pending', done: 'new' } as const;
const tones: Readonly<Record<string, string>> = {
  updating: badgeCss.info,
  paused: badgeCss.warn,
  rollback_paused: badgeCss.bad,
};

/** An update under way: the old and the new image, and the state of each slot. */
function UpdateStrip({ row, palette, t }: { row: UpdateRow; palette: Palette; t: Messages }): JSX.Element {
  const colour = palette.of(row.service.id);
  const progress = [
    fill(t.updated, { done: row.done, all: row.all }),
    row.starting > 0 && fill(t.updateStarting, { n: row.starting }),
    row.pending > 0 && fill(t.updatePending, { n: row.pending }),
  ]
    .filter(Boolean)
    .join(', ');
  return (
    <div class={css.strip}>
      <b class="mono">{row.service.name}</b>
      <span class="mono">
        {row.from !== row.to && (
          <>
            {row.from} <span class="faint">→</span>{' '}
          </>
        )}
        {row.to}
      </span>
      <span class={css.slots} role="img" aria-label={progress}>
        {row.slots.map((slot, i) => (
          <Hex key={i} colour={colour} label={slot.label} look={looks[slot.stage]} failed={slot.failed} />
        ))}
      </span>
      <span class="grow" />
      <span class={`${badgeCss.badge} ${tones[row.state] ?? badgeCss.warn}`}>{row.state}</span>
      <span class="num">{progress}</span>
      <WhyButton question={{ about: 'update', id: row.service.id }} name={row.service.name} />
    </div>
  );
}
