import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { dayOf, type Day } from '../../../client/storage/review-history.ts';
import type { Locale } from '../../../ui/words/index.ts';
import { agendaOn } from '../model/agenda.ts';
import type { Listed } from '../model/listed.ts';
import type { PracticeTexts } from '../model/texts.ts';
import { Abilities } from './Abilities.tsx';
import { Today, type Incident } from './Today.tsx';
import { watchWork } from './watch-work.ts';

export interface PracticeProps {
  locale: Locale;
  /** The address of the front page in the page's language, which is also the folder of the lessons. */
  siteRoot: string;
  listed: Listed;
  texts: PracticeTexts;
  /** Finds an incident that the learner is ready for, if there is one. */
  findIncident?: () => Promise<Incident | undefined>;
}

interface Moment {
  readonly today: Day;
  readonly incident?: Incident | undefined;
}

/** Today's tasks, and what the learner can do. Both depend on the date and on storage, so they can't be prerendered. */
export default function Practice({ findIncident, listed, ...shared }: PracticeProps): JSX.Element | null {
  const [moment, setMoment] = useState<Moment>();
  useEffect(() => {
    // The list waits for the incident, so that no row moves under the learner's finger. Without one, the rest still works.
    const refresh = async (): Promise<void> =>
      setMoment({ incident: await findIncident?.().catch(() => undefined), today: dayOf(new Date()) });
    return watchWork(() => void refresh());
  }, [findIncident]);
  if (!moment) return null;
  const { today, incident } = moment;
  return (
    <>
      <Today
        {...{ ...shared, today, incident }}
        agenda={agendaOn(today, listed, incident)}
        onAnswer={() => setMoment({ ...moment })}
      />
      <Abilities {...shared} lessons={listed.lessons} />
    </>
  );
}
