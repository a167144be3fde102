import type { ComponentChildren, JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { dailyIncident, type CalendarDay } from '../model/daily.ts';
import { formatIncidentId } from '../model/id.ts';
import { browserHistory, learnersCauses, type CourseLessons } from './state/next-incident.ts';
import { calendarDay, type PlayedIncidents } from './state/on-call-history.ts';
import type { Locale } from '../../../ui/words/index.ts';
import { incidentWords, onCallStartWords } from '../words/index.ts';
import { StartByNumber } from './StartByNumber.tsx';
import { StartNew } from './StartNew.tsx';
import { RecentResults, Unfinished } from './StartPlayed.tsx';
import { StartSafariNote } from './StartSafariNote.tsx';
import { StartToday } from './StartToday.tsx';
import * as css from './on-call-start.module.css';

interface Props {
  locale: Locale;
  lessons: CourseLessons;
  /** The address at which saved work is exported. */
  workHref: string;
  /** Further ways to start, each a `<section>` with an `<h2>`. */
  children?: ComponentChildren;
}

/** The on-call page until an incident is chosen. It depends on the date and on storage, so it can't be prerendered. */
export function Start({ locale, lessons, workHref, children }: Props): JSX.Element {
  const w = onCallStartWords[locale];
  const { today, played, ready } = useLearner(lessons);
  const { results = [], unfinished = [] } = played ?? {};
  const daily = formatIncidentId(dailyIncident(today));
  return (
    <div class={css.onCallStart}>
      <h1 id="_top">{incidentWords[locale].title}</h1>
      <p>{incidentWords[locale].intro}</p>
      <StartToday locale={locale} today={today} played={{ results, unfinished }} />
      <Unfinished locale={locale} incidents={unfinished.filter(({ id }) => formatIncidentId(id) !== daily)} />
      <StartNew locale={locale} ready={ready} />
      <StartByNumber locale={locale} />
      {children}
      <RecentResults locale={locale} results={results} />
      {played && <StartSafariNote locale={locale} />}
      {played ? (
        <p class={css.note}>
          {w.stored} <a href={workHref}>{w.toExport}</a>
        </p>
      ) : (
        <p class={css.note}>{w.blocked}</p>
      )}
    </div>
  );
}

interface Learner {
  readonly today: CalendarDay;
  /** Undefined if storage is blocked. */
  readonly played: PlayedIncidents | undefined;
  /** Undefined until they have finished a lesson. */
  readonly ready: ReadonlySet<string> | undefined;
}

const readLearner = (lessons: CourseLessons): Learner => ({
  today: calendarDay(new Date()),
  played: browserHistory().read(),
  ready: learnersCauses(lessons),
});

/** Milliseconds between checks for midnight. A single long timer would be late after the computer has slept. */
const dateCheckInterval = 30_000;

/** The date and the learner's stored work, updated overnight and when another tab changes something. */
function useLearner(lessons: CourseLessons): Learner {
  const [learner, setLearner] = useState(() => readLearner(lessons));
  useEffect(() => {
    const update = (): void => setLearner(readLearner(lessons));
    const gone = new AbortController();
    for (const type of ['storage', 'pageshow', 'visibilitychange'])
      addEventListener(type, update, { signal: gone.signal });
    const timer = setInterval(update, dateCheckInterval);
    return () => {
      gone.abort();
      clearInterval(timer);
    };
  }, [lessons]);
  return learner;
}
