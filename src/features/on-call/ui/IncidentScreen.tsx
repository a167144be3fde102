import { effect } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Micros } from '../../../client/phase.ts';
import type { LabStore } from '../../../client/storage/lab-store.ts';
import { retireLab } from '../../../client/storage/lab-write.ts';
import { generateIncident } from '../model/generate.ts';
import type { IncidentId } from '../model/id.ts';
import type { EndedIncident, IncidentAttempt } from './state/incident.ts';
import type { CourseLessons } from './state/next-incident.ts';
import { OnCallHistory } from './state/on-call-history.ts';
import { fill, type Locale, type Messages } from '../../../ui/words/index.ts';
import { incidentWords } from '../words/index.ts';
import { IncidentReplay } from './IncidentReplay.tsx';
import { IncidentWorkbench } from './IncidentWorkbench.tsx';
import { useFocusOnChange } from './OnCallPage.tsx';
import { PathWalk } from './debrief/PathWalk.tsx';
import { DebriefScreen } from './debrief/DebriefScreen.tsx';

interface Props {
  t: Messages;
  locale: Locale;
  id: IncidentId;
  store: LabStore;
  lessons: CourseLessons;
  lessonTitles: Readonly<Record<string, string>>;
}

/** Where the learner is within an incident. It's kept in the browser's history, so it survives a reload. */
interface Place {
  /** The debrief is open. Entries in browsers' histories already use this name. */
  readonly isReview?: boolean;
  readonly replayAt?: Micros;
  /** The shortest path is being run. */
  readonly isWatching?: boolean;
}

const currentPlace = (): Place => (history.state as Place | null) ?? {};

/** One incident: its workbench, then its debrief and the replays that start from there. */
export default function IncidentScreen({ locale, id, store, lessons, lessonTitles }: Props): JSX.Element {
  const [incident] = useState(() => generateIncident(id));
  const [ended, setEnded] = useState<EndedIncident>();
  const [place, setPlace] = useState(currentPlace);
  const name = incident.lesson.id;
  const played = new OnCallHistory(store.values);
  const go = (next: Place, how: 'pushState' | 'replaceState' = 'replaceState'): void => {
    history[how](next, '');
    setPlace(next);
  };
  useEffect(() => {
    const { title } = document;
    const follow = (): void => setPlace(currentPlace());
    document.title = `${fill(incidentWords[locale].number, { n: incident.id.seed })} | ${title}`;
    addEventListener('popstate', follow);
    return () => {
      document.title = title;
      removeEventListener('popstate', follow);
    };
  }, [incident, locale]);
  // After a reload, the workbench has to restore the result before there can be a debrief.
  const debriefed = place.isReview ? ended : undefined;
  useFocusOnChange(debriefed && place);

  if (debriefed && place.replayAt !== undefined)
    return (
      <IncidentReplay
        key={place.replayAt}
        locale={locale}
        ended={debriefed}
        at={place.replayAt}
        onBack={() => history.back()}
      />
    );

  if (debriefed && place.isWatching)
    return <PathWalk locale={locale} ended={debriefed} onBack={() => history.back()} />;

  if (debriefed) {
    const onReplay = (at: Micros): void => go({ isReview: true, replayAt: at }, 'pushState');
    const onRetry = (): void =>
      void store
        .update((labs) => retireLab(labs, name))
        .catch(() => undefined)
        .then(() => go({}));
    const onWatch = (): void => go({ isReview: true, isWatching: true }, 'pushState');
    return (
      <DebriefScreen
        {...{ locale, store, played, lessons, lessonTitles, onReplay, onWatch, onRetry }}
        ended={debriefed}
      />
    );
  }

  const follow = (attempt: IncidentAttempt): (() => void) =>
    effect(() => {
      const { status } = attempt;
      if (status === 'working') played.begin(id, new Date());
      if ((status === 'ready' || status === 'working') && currentPlace().isReview) go({});
    });
  const record = (result: EndedIncident): void => {
    played.end(id, result, new Date());
    setEnded(result);
    const { resolved, sideEffects } = result;
    if (resolved)
      void sideEffects.run().then(() => {
        if (sideEffects.count !== undefined) played.addSideEffects(id, result, sideEffects.count);
      });
  };
  return (
    <IncidentWorkbench
      {...{ locale, incident, store }}
      hints
      isFirstVisit={!played.has(id)}
      onOpen={follow}
      onResult={record}
      onEnd={() => go({ isReview: true })}
    />
  );
}
