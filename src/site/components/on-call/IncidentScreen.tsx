import { effect } from '@preact/signals';
import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Micros } from '../../../client/phase.ts';
import type { LabStore } from '../../../client/storage/lab-store.ts';
import { generateIncident } from '../../../incidents/generate.ts';
import type { IncidentId } from '../../../incidents/id.ts';
import { forgetIncidentLab, pruneIncidentLabs } from '../../state/incident-labs.ts';
import type { EndedIncident, IncidentAttempt } from '../../state/incident.ts';
import { OnCallHistory } from '../../state/on-call-history.ts';
import { fill, type Locale, type Messages } from '../../words/index.ts';
import { incidentWords } from '../../words/sections.ts';
import { richText } from '../RichText.tsx';
import { IncidentReplay } from './IncidentReplay.tsx';
import { IncidentWorkbench } from './IncidentWorkbench.tsx';
import { OnCallPage, useFocusOnChange } from './OnCallPage.tsx';

interface Props {
  t: Messages;
  locale: Locale;
  id: IncidentId;
  store: LabStore;
  siteRoot: string;
}

/** Where the learner is within an incident. It's kept in the browser's history, so it survives a reload. */
interface Place {
  readonly isReview?: boolean;
  readonly replayAt?: Micros;
}

const currentPlace = (): Place => (history.state as Place | null) ?? {};

/** One incident: its workbench, then its review and the replays that start from there. */
export default function IncidentScreen({ locale, id, store }: Props): JSX.Element {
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
    // If storage fails, the lab reports it.
    pruneIncidentLabs(store, name).catch(() => undefined);
    return () => {
      document.title = title;
      removeEventListener('popstate', follow);
    };
  }, [incident, locale, store, name]);
  // After a reload, the workbench has to restore the result before there can be a review.
  const reviewed = place.isReview ? ended : undefined;
  useFocusOnChange(reviewed && place);

  if (reviewed && place.replayAt !== undefined)
    return (
      <IncidentReplay
        key={place.replayAt}
        locale={locale}
        ended={reviewed}
        at={place.replayAt}
        onBack={() => history.back()}
      />
    );

  if (reviewed) {
    const onReplay = (at: Micros): void => go({ isReview: true, replayAt: at }, 'pushState');
    const onRetry = (): void =>
      void forgetIncidentLab(store, name)
        .catch(() => undefined)
        .then(() => go({}));
    return (
      <OnCallPage>
        <Causes {...{ locale, onReplay, onRetry }} ended={reviewed} />
      </OnCallPage>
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
  };
  return (
    <IncidentWorkbench
      {...{ locale, incident, store }}
      hints
      onOpen={follow}
      onResult={record}
      onEnd={() => go({ isReview: true })}
    />
  );
}

function Causes(props: {
  locale: Locale;
  ended: EndedIncident;
  onReplay: (at: Micros) => void;
  onRetry: () => void;
}): JSX.Element {
  const { locale, ended, onReplay, onRetry } = props;
  const w = incidentWords[locale];
  return (
    <div class="on-call-notice">
      <h1 id="_top">{ended.incident.title[locale]}</h1>
      {ended.incident.faults.map(({ cause, explanation }) => (
        <p key={cause}>{richText(explanation[locale])}</p>
      ))}
      <p class="row">
        <button type="button" class="btn" onClick={() => onReplay(ended.lab.now - ended.took)}>
          {w.replay.title}
        </button>
        <button type="button" class="btn" onClick={onRetry}>
          {w.goal.startOver}
        </button>
      </p>
    </div>
  );
}
