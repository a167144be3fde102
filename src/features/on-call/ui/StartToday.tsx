import type { JSX } from 'preact';
import { dailyIncident, type CalendarDay } from '../model/daily.ts';
import { formatIncidentId, type IncidentId } from '../model/id.ts';
import { countedDay, streakOf } from '../model/streak.ts';
import { dayLength, type PlayedIncidents } from './state/on-call-history.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { onCallStartWords } from '../words/index.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { incidentHref, incidentName, OutcomeBadge } from './StartPlayed.tsx';
import * as css from './on-call-start.module.css';

interface Props {
  locale: Locale;
  today: CalendarDay;
  played: PlayedIncidents;
}

/** The incident of the day, with the learner's streak. */
export function StartToday({ locale, today, played: { results, unfinished } }: Props): JSX.Element {
  const w = onCallStartWords[locale];
  const id = dailyIncident(today);
  const isToday = (each: { id: IncidentId }): boolean => formatIncidentId(each.id) === formatIncidentId(id);
  const attempts = results.filter(isToday);
  const result = attempts.find(({ isFirstTry }) => isFirstTry) ?? attempts[0];
  const { days, isAtRisk } = streakOf(results, today);
  const isLost = result !== undefined && countedDay(result) !== today;
  const note = isLost ? w.notCounted : isAtRisk ? w.atRisk : days > 0 ? w.streakRule : w.noStreak;
  const date = new Date(today * dayLength).toLocaleDateString(locale, { dateStyle: 'full', timeZone: 'UTC' });
  return (
    <section class={css.today} aria-labelledby="today-title">
      <h2 id="today-title">{w.today}</h2>
      <p>
        {date} · <span class="nowrap">{incidentName(id, locale)}</span>
      </p>
      <p class={css.note}>{w.sameForAll}</p>
      <div class="row">
        <a class={result ? 'btn' : 'btn primary'} href={incidentHref(id)}>
          {unfinished.some(isToday) ? w.resume : result ? w.open : w.start}
          <Icon name="next" size={14} />
        </a>
        {result && <OutcomeBadge locale={locale} result={result} />}
      </div>
      <p class={css.streak}>
        {days > 0 && !(isLost && isAtRisk) && <b>{fill(w.streak, { n: days })} </b>}
        <span class={css.note}>{note}</span>
      </p>
    </section>
  );
}
