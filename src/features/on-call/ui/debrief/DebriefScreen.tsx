import type { JSX } from 'preact';
import type { Micros } from '../../../../client/phase.ts';
import type { LabStore } from '../../../../client/storage/lab-store.ts';
import { isDailyIncident } from '../../model/daily.ts';
import { formatIncidentId } from '../../model/id.ts';
import { shareText } from './incident-share.ts';
import { pageAddress } from '../../../../ui/layout/site-root.ts';
import type { EndedIncident } from '../state/incident.ts';
import type { CourseLessons } from '../state/next-incident.ts';
import { calendarDay, type OnCallHistory } from '../state/on-call-history.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { OnCallPage } from '../OnCallPage.tsx';
import { IncidentDebrief } from './IncidentDebrief.tsx';
import { ShareResult } from './ShareResult.tsx';
import { NextSteps } from './NextSteps.tsx';

interface Props {
  locale: Locale;
  ended: EndedIncident;
  store: LabStore;
  played: OnCallHistory;
  lessons: CourseLessons;
  /** By the lesson's ID. */
  lessonTitles: Readonly<Record<string, string>>;
  onReplay: (at: Micros) => void;
  onWatch: () => void;
  onRetry: () => void;
}

/** The debrief on the on-call page, where a result can be shared and another incident follows. */
export function DebriefScreen({ played, lessons, lessonTitles, onRetry, ...props }: Props): JSX.Element {
  const { locale, ended } = props;
  const { id } = ended.incident;
  const name = formatIncidentId(id);
  const link = pageAddress(`on-call/#incident=${name}`);
  const lessonLinks = Object.fromEntries(
    Object.entries(lessonTitles).map(([lesson, title]) => [lesson, { title, href: pageAddress(`${lesson}/`) }]),
  );
  // There is none if storage is blocked.
  const result = played.read()?.results.find((each) => formatIncidentId(each.id) === name && each.took === ended.took);
  const days = result ? [result.began, result.ended] : [calendarDay(new Date())];
  const context = {
    link,
    day: days.find((day) => isDailyIncident(id, day)),
    isFirstTry: result?.isFirstTry ?? true,
    sideEffects: ended.sideEffects.count,
  };
  return (
    <OnCallPage>
      <IncidentDebrief {...props} link={link} lessons={lessonLinks}>
        {(debrief) => (
          <>
            <ShareResult locale={locale} text={shareText(debrief, context, locale)} />
            <NextSteps {...{ locale, onRetry }} difficulty={id.difficulty} lessons={lessons} />
          </>
        )}
      </IncidentDebrief>
    </OnCallPage>
  );
}
