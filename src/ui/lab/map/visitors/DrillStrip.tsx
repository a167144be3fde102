import type { JSX } from 'preact';
import type { DrillEvent, DrillView } from '../../../../lab/index.ts';
import { richText } from '../../../controls/RichText.tsx';
import { fill, type Locale, type Messages } from '../../../words/index.ts';
import { useStage } from '../../context.tsx';
import { code } from '../model/code.ts';
import * as css from './visitors.module.css';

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

/** The latest event. Its title may be an expectation, which mustn't read as a fact while it isn't met. */
export function headline(
  { event, host, failed, isRetrying, end }: DrillView,
  locale: Locale,
  { drill: w }: Messages,
): string {
  const told = (title: DrillEvent['title']): string =>
    host === undefined ? title[locale] : fill(title[locale], { host: code(host) });
  // An event that found no host for its service never happened.
  if (failed && failed.mishap?.is !== 'notRunning') return fill(w.failed, { event: told(failed.title) });
  if (end || !event) return end ? w.over : w.calm;
  return isRetrying ? fill(w.waiting, { event: told(event) }) : told(event);
}

/** What is happening in a drill, and what it has cost so far. */
export function DrillStrip({ drill }: { drill: DrillView }): JSX.Element {
  const { locale, t } = useStage();
  const { end, output } = drill;
  return (
    <div class={css.drillStrip}>
      <b role="status">
        {richText(headline(drill, locale, t))}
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
