import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useLab } from '../../../ui/lab/context.tsx';
import { announceIncident } from '../ui/announce-incident.ts';
import { useClosedMap } from '../ui/ClosedMap.tsx';
import { HintBox } from '../ui/HintBox.tsx';
import { IncidentGoal } from '../ui/IncidentGoal.tsx';
import { MenuBar } from '../../../ui/lab/LabMenu.tsx';
import { IncidentLayout } from '../ui/IncidentLayout.tsx';
import { PhoneSummary } from '../ui/PhoneSummary.tsx';
import { IncidentPanel } from '../ui/IncidentPanel.tsx';
import { IncidentTimeBar } from '../ui/IncidentTimeBar.tsx';
import type { IncidentAttempt } from '../ui/state/incident.ts';
import { fill } from '../../../ui/words/index.ts';
import { incidentPosterWords, incidentWords } from '../words/index.ts';
import { FrameLayout } from '../../../ui/embedded/FrameLayout.tsx';
import type { LabOptions } from '../../../ui/embedded/options.ts';
import { FramedDebrief } from './FramedDebrief.tsx';

interface Props extends Pick<LabOptions, 'locale' | 'controls' | 'lessonPage'> {
  attempt: IncidentAttempt;
  onDebrief: () => void;
}

/** An incident in a frame. Its debrief opens above the lab, which keeps running and answering the embedding page. */
export function FramedIncident({ attempt, locale, controls, lessonPage, onDebrief }: Props): JSX.Element {
  const page = useLab();
  const { ended, status, incident } = attempt;
  useClosedMap(page, attempt, true);
  const { goal } = incidentWords[locale];
  const [wantsDebrief, setWantsDebrief] = useState(false);
  useEffect(() => announceIncident(page, attempt), [page, attempt, locale]);
  useEffect(() => {
    if (status === 'opening') setWantsDebrief(false);
  }, [status]);
  const showDebrief = (): void => {
    onDebrief();
    setWantsDebrief(true);
  };
  const giveUp = (): void => {
    attempt.giveUp();
    showDebrief();
  };
  const title = fill(incidentPosterWords[locale].titles[incident.id.difficulty], { n: incident.id.seed });
  const timeBar = controls ? <IncidentTimeBar attempt={attempt} hasEarlierLabs /> : <MenuBar t={page.t} />;
  const summary = (
    <PhoneSummary attempt={attempt} time={() => attempt.elapsed}>
      {ended && (
        <button type="button" class="btn primary" onClick={showDebrief}>
          {goal.review}
        </button>
      )}
    </PhoneSummary>
  );
  return (
    <>
      <FrameLayout title={title}>
        <IncidentLayout {...{ page, summary, timeBar }}>
          <IncidentPanel attempt={attempt} eyebrow="" time={() => attempt.elapsed} hasHints>
            <HintBox attempt={attempt} />
          </IncidentPanel>
          <IncidentGoal
            attempt={attempt}
            canStartOver
            hasHints
            labels={{ onward: goal.review, giveUp: goal.giveUp }}
            onGiveUp={giveUp}
            onContinue={showDebrief}
          />
        </IncidentLayout>
      </FrameLayout>
      {ended && wantsDebrief && (
        <FramedDebrief {...{ ended, locale }} onCallPage={lessonPage} onClose={() => setWantsDebrief(false)} />
      )}
    </>
  );
}
