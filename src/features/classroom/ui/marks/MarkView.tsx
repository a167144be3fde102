import type { JSX } from 'preact';
import { fill } from '../../../../ui/words/index.ts';
import type { Entry } from '../../model/marks/assignments.ts';
import { isOver, outOf, pointsFor, type Moment } from '../../model/marks/entry.ts';
import type { MarkWords } from '../../words/index.ts';
import { scoreText } from './mark-text.ts';
import * as badgeCss from '../../../../ui/controls/badge.module.css';
import * as css from './marks.module.css';

/** A score, with a badge for anything that needs attention. */
export function MarkView({ w, entry, moment }: { w: MarkWords; entry: Entry; moment: Moment }): JSX.Element {
  const { mark, override, isExtended, due } = entry;
  const scored = (score: number, text: string): JSX.Element => (
    <span class={score === outOf(entry) ? `num ${css.fullMarks}` : 'num'}>{`${text} `}</span>
  );
  if (override?.score === 'excused') return <span class={`${badgeCss.badge} ${badgeCss.info}`}>{w.excused}</span>;
  if (override)
    return (
      <>
        {scored(override.score, `${override.score} / ${outOf(entry)}`)}
        <span class={`${badgeCss.badge} ${badgeCss.info}`}>{w.overridden}</span>
        {mark && pointsFor(entry, mark.score) > override.score && (
          <>
            {' '}
            <span class={`${badgeCss.badge} ${badgeCss.warn}`}>
              {fill(w.earned, { score: scoreText(entry, mark) })}
            </span>
          </>
        )}
      </>
    );
  const extension = isExtended && (
    <span class={`${badgeCss.badge} ${badgeCss.info}`}>{due === undefined ? w.waived : w.extended}</span>
  );
  if (!mark)
    return isOver(entry, moment) ? (
      <span class={`${badgeCss.badge} ${badgeCss.bad}`}>{w.missing}</span>
    ) : (
      extension || <span class="mute">{w.notStarted}</span>
    );
  const { score, late, isGrading, unconfirmed, sameAs } = mark;
  return (
    <>
      {scored(pointsFor(entry, score), scoreText(entry, mark))}
      {extension}
      {isGrading && <span class={badgeCss.badge}>{w.grading}</span>}
      {late && (
        <span class={`${badgeCss.badge} ${badgeCss.warn}`}>
          {late === score ? w.late : fill(w.partlyLate, { n: late })}
        </span>
      )}
      {unconfirmed && (
        <span class={`${badgeCss.badge} ${badgeCss.line}`}>{fill(w.unconfirmedCount, { n: unconfirmed })}</span>
      )}
      {sameAs && <span class={`${badgeCss.badge} ${badgeCss.line} ${badgeCss.warn}`}>{w.copied}</span>}
    </>
  );
}
