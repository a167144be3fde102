import type { JSX } from 'preact';
import type { DrillView } from '../../../../lab/index.ts';
import { richText } from '../../../controls/RichText.tsx';
import { fill, type Messages } from '../../../words/index.ts';
import { useLab } from '../../context.tsx';

/**
 * A drill's two numbers in words. Missing orders only count as lost at the end, because a restore may bring them back.
 * While a site is down, nobody can tell which orders it still has.
 */
export const tallyOf = ({ customers, noticed, orders, lost, isOutOfReach, end }: DrillView, { drill: w }: Messages) => [
  { text: fill(w.noticed, { n: noticed, all: customers }), isBad: noticed > 0 },
  (end ? end.failure : isOutOfReach) && lost === 0
    ? { text: w.unknown, isBad: true }
    : { text: fill(end ? w.lost : w.missing, { n: lost, all: orders }), isBad: lost > 0 },
];

/** What is happening in a drill, and what it has cost so far. */
export function DrillStrip({ drill }: { drill: DrillView }): JSX.Element {
  const { locale, t } = useLab();
  const { end, event, output } = drill;
  return (
    <div class="drill-strip">
      <b role="status">
        {end ? t.drill.over : richText(event?.[locale] ?? t.drill.calm)}
        {!end && output && (
          <>
            {' '}
            <samp>{output}</samp>
          </>
        )}
      </b>
      {tallyOf(drill, t).map(({ text, isBad }, i) => (
        <span key={i} class="num" data-bad={isBad || undefined}>
          {text}
        </span>
      ))}
    </div>
  );
}
