import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import type { LabStore } from '../../../client/storage/lab-store.ts';
import type { Incident } from '../model/incident.ts';
import type { EndedIncident, IncidentAttempt } from './state/incident.ts';
import type { LabPage } from '../../../ui/lab/lab-page.ts';
import type { Locale } from '../../../ui/words/index.ts';
import { incidentWords } from '../words/index.ts';
import { announceIncident } from './announce-incident.ts';
import { useClosedMap } from './ClosedMap.tsx';
import { HintBox } from './HintBox.tsx';
import { IncidentGoal } from './IncidentGoal.tsx';
import { IncidentLayout } from './IncidentLayout.tsx';
import { IncidentPanel } from './IncidentPanel.tsx';
import { IncidentTimeBar, WaitButton } from './IncidentTimeBar.tsx';
import { PhoneSummary } from './PhoneSummary.tsx';
import { useIncidentLab } from './use-incident-lab.ts';

interface Props {
  locale: Locale;
  incident: Incident;
  hints: boolean;
  store: LabStore;
  /** The name under which the lab is saved. By default it's the ID of the incident's lesson. */
  name?: string;
  canStartOver?: boolean;
  /** Whether no saved lab is expected. One that turns up is still opened. */
  isFirstVisit?: boolean;
  /** Replace the line above the title, "See the review" and "Give up and see the review". */
  labels?: { readonly eyebrow?: string; readonly onward?: string; readonly giveUp?: string };
  /** Called once the lab is opening, for code that follows it. May return a function that is called when it closes. */
  onOpen?: (attempt: IncidentAttempt, page: LabPage) => (() => void) | undefined;
  /** Called as soon as the result is known, and again when a reload has restored it. */
  onResult?: (ended: EndedIncident) => void;
  /** Called when the learner gives up, or presses the button that leads on from an incident that has ended. */
  onEnd: (ended: EndedIncident) => void;
}

/** An incident to work on. It runs one lab from mounting to unmounting, so each incident needs a `key` of its own. */
export function IncidentWorkbench(props: Props): JSX.Element {
  const {
    locale,
    incident,
    hints,
    store,
    name = incident.lesson.id,
    canStartOver = true,
    isFirstVisit = false,
  } = props;
  const { page, attempt } = useIncidentLab(incident, { locale, name, store, isFirstVisit });
  useClosedMap(page, attempt, hints);
  const { goal } = incidentWords[locale];
  const labels = { onward: goal.review, giveUp: goal.giveUp, ...props.labels };
  const { ended } = attempt;
  const latest = useRef(props);
  latest.current = props;
  const isGivingUp = useRef(false);
  useLayoutEffect(() => latest.current.onOpen?.(attempt, page), [attempt, page]);
  useEffect(() => announceIncident(page, attempt), [page, attempt]);
  useLayoutEffect(() => {
    if (!ended) return;
    void page.lab.save();
    latest.current.onResult?.(ended);
    if (isGivingUp.current) latest.current.onEnd(ended);
    isGivingUp.current = false;
  }, [ended, page]);

  const giveUp = (): void => {
    isGivingUp.current = true;
    attempt.giveUp();
  };
  const goOn = (): void => ended && props.onEnd(ended);
  const time = (): number => attempt.elapsed;
  const summary = (
    <PhoneSummary {...{ attempt, time }}>
      {ended ? (
        <button type="button" class="btn primary" onClick={goOn}>
          {labels.onward}
        </button>
      ) : (
        <WaitButton attempt={attempt} />
      )}
    </PhoneSummary>
  );
  return (
    <IncidentLayout
      {...{ page, summary }}
      timeBar={<IncidentTimeBar attempt={attempt} hasEarlierLabs={canStartOver} />}
    >
      <IncidentPanel {...{ attempt, time }} eyebrow={labels.eyebrow} hasHints={hints}>
        {hints && <HintBox attempt={attempt} />}
      </IncidentPanel>
      <IncidentGoal {...{ attempt, canStartOver, labels }} hasHints={hints} onGiveUp={giveUp} onContinue={goOn} />
    </IncidentLayout>
  );
}
