import type { JSX } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import { useLab } from '../../site/components/lab/context.tsx';
import { announceIncident } from '../../site/components/on-call/announce-incident.ts';
import { HintBox } from '../../site/components/on-call/HintBox.tsx';
import { IncidentGoal } from '../../site/components/on-call/IncidentGoal.tsx';
import { IncidentPanel } from '../../site/components/on-call/IncidentPanel.tsx';
import { IncidentTimeBar } from '../../site/components/on-call/IncidentTimeBar.tsx';
import type { IncidentAttempt } from '../../site/state/incident.ts';
import { fill } from '../../site/words/index.ts';
import { incidentPosterWords, incidentWords } from '../../site/words/sections.ts';
import { FrameLayout } from '../lab/FrameLayout.tsx';
import type { LabOptions } from '../lab/options.ts';
import { FramedReview } from './FramedReview.tsx';

interface Props extends Pick<LabOptions, 'locale' | 'controls' | 'lessonPage'> {
  attempt: IncidentAttempt;
  onReview: () => void;
}

/** An incident in a frame. Its review opens above the lab, which keeps running and answering the embedding page. */
export function FramedIncident({ attempt, locale, controls, lessonPage, onReview }: Props): JSX.Element {
  const page = useLab();
  const { ended, status, incident } = attempt;
  const { goal } = incidentWords[locale];
  const [wantsReview, setWantsReview] = useState(false);
  useEffect(() => announceIncident(page, attempt), [page, attempt, locale]);
  useEffect(() => {
    if (status === 'opening') setWantsReview(false);
  }, [status]);
  const showReview = (): void => {
    onReview();
    setWantsReview(true);
  };
  const giveUp = (): void => {
    attempt.giveUp();
    showReview();
  };
  const title = fill(incidentPosterWords[locale].titles[incident.id.difficulty], { n: incident.id.seed });
  // The site's components take the language from the page, so only a new key makes them follow a change.
  const timeBar = controls && <IncidentTimeBar key={locale} attempt={attempt} />;
  return (
    <>
      <FrameLayout {...{ locale, title, timeBar }} view="split" hasLongText>
        <div class="incident" key={locale}>
          <IncidentPanel attempt={attempt} eyebrow="" time={() => attempt.elapsed} hasHints>
            <HintBox attempt={attempt} />
          </IncidentPanel>
          <IncidentGoal
            attempt={attempt}
            canStartOver
            labels={{ onward: goal.review, giveUp: goal.giveUp }}
            onGiveUp={giveUp}
            onContinue={showReview}
          />
        </div>
      </FrameLayout>
      {ended && wantsReview && (
        <FramedReview
          {...{ ended, locale }}
          connect={page.lab.connect}
          onCallPage={lessonPage}
          onClose={() => setWantsReview(false)}
        />
      )}
    </>
  );
}
