import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type * as Causes from '../model/causes-met.ts';
import { formatIncidentId, type IncidentId } from '../model/id.ts';
import { withQuality } from '../model/repair-quality.ts';
import type { IncidentResult } from '../model/result.ts';
import { clockTime } from './traffic-graph.ts';
import type { UnfinishedIncident } from './state/on-call-history.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { incidentWords, onCallStartWords } from '../words/index.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { richText } from '../../../ui/controls/RichText.tsx';
import * as badgeCss from '../../../ui/controls/badge.module.css';
import * as css from './on-call-start.module.css';

/* The start screen's lists of incidents that the learner has opened before. */

const [shownUnfinished, shownResults] = [5, 10];

export const incidentHref = (id: IncidentId): string => `#incident=${formatIncidentId(id)}`;

export function incidentName({ seed, difficulty }: IncidentId, locale: Locale): string {
  const w = incidentWords[locale];
  return `${fill(w.number, { n: seed })} · ${w.difficulties[difficulty]}`;
}

const dateOf = (at: number, locale: Locale): string => new Date(at).toLocaleDateString(locale, { dateStyle: 'medium' });

export function OutcomeBadge({ locale, result }: { locale: Locale; result: IncidentResult }): JSX.Element {
  const w = onCallStartWords[locale];
  return (
    <span
      class={
        !result.resolved
          ? badgeCss.badge
          : result.sideEffects
            ? `${badgeCss.badge} ${badgeCss.warn}`
            : `${badgeCss.badge} ${badgeCss.ok}`
      }
    >
      <Icon name={result.resolved ? 'check' : 'cross'} size={12} />
      {result.resolved
        ? withQuality(fill(w.resolvedIn, { time: clockTime(result.took) }), result.sideEffects, locale)
        : w.gaveUp}
    </span>
  );
}

export function Unfinished(props: { locale: Locale; incidents: readonly UnfinishedIncident[] }): JSX.Element | null {
  const { locale, incidents } = props;
  const w = onCallStartWords[locale];
  if (incidents.length === 0) return null;
  return (
    <section aria-labelledby="unfinished-title">
      <h2 id="unfinished-title">{w.unfinished}</h2>
      <ol class={css.played}>
        {incidents.slice(0, shownUnfinished).map(({ id, at }) => (
          <li key={formatIncidentId(id)}>
            <a href={incidentHref(id)}>
              <b>{incidentName(id, locale)}</b>
              <small>{fill(w.began, { date: dateOf(at, locale) })}</small>
              <span class={`${badgeCss.badge} ${badgeCss.info}`}>{w.resume}</span>
            </a>
          </li>
        ))}
      </ol>
    </section>
  );
}

/** The list of causes is large, so it's loaded only for a history, which can also do without it. */
function useCauses(isWanted: boolean): typeof Causes | undefined {
  const [causes, setCauses] = useState<typeof Causes>();
  useEffect(() => {
    if (isWanted) import('../model/causes-met.ts').then(setCauses, () => undefined);
  }, [isWanted]);
  return causes;
}

export function RecentResults(props: { locale: Locale; results: readonly IncidentResult[] }): JSX.Element | null {
  const { locale, results } = props;
  const w = onCallStartWords[locale];
  const causes = useCauses(results.length > 0);
  if (results.length === 0) return null;
  const details = ({ at, hints, isFirstTry }: IncidentResult): string =>
    [dateOf(at, locale), hints > 0 && fill(w.hints, { n: hints }), !isFirstTry && w.retry].filter(Boolean).join(' · ');
  return (
    <section aria-labelledby="recent-title">
      <h2 id="recent-title">{w.recent}</h2>
      {causes && <p class={css.note}>{fill(w.causesMet, causes.causesMet(results.map(({ id }) => id)))}</p>}
      <ol class={css.played}>
        {results.slice(0, shownResults).map((result) => (
          <li key={`${formatIncidentId(result.id)} ${result.at}`}>
            <a href={incidentHref(result.id)}>
              <b>{incidentName(result.id, locale)}</b>
              <small>{details(result)}</small>
              <OutcomeBadge locale={locale} result={result} />
              {causes?.causeTitles(result.id).map((title) => (
                <small class={css.cause} key={title.en}>
                  {richText(title[locale])}
                </small>
              ))}
            </a>
          </li>
        ))}
      </ol>
    </section>
  );
}
