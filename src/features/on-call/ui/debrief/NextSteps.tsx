import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { formatIncidentId, type Difficulty } from '../../model/id.ts';
import { learnersCauses, pickIncident, type CourseLessons } from '../state/next-incident.ts';
import { preference } from '../../../../ui/storage/preferences.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { incidentDebriefWords } from '../../words/index.ts';
import { Icon } from '../../../../ui/controls/icons.tsx';
import * as css from './incident-review.module.css';

interface Props {
  locale: Locale;
  difficulty: Difficulty;
  lessons: CourseLessons;
  onRetry: () => void;
}

/** Try again, or go on to a new incident of the same difficulty. */
export function NextSteps({ locale, difficulty, lessons, onRetry }: Props): JSX.Element {
  const w = incidentDebriefWords[locale];
  const [hasFailed, setFailed] = useState(false);
  const next = async (): Promise<void> => {
    const isAnyCause = preference('any-cause') === 'true';
    const id = await pickIncident(difficulty, isAnyCause ? undefined : learnersCauses(lessons));
    // If the finished lessons cover no such incident, the start screen offers what else there is.
    location.assign(id ? `#incident=${formatIncidentId(id)}` : location.pathname);
  };
  return (
    <div class={css.waysOn}>
      <button type="button" class="btn" onClick={onRetry}>
        {w.tryAgain}
      </button>
      <button type="button" class="btn primary" onClick={() => void next().catch(() => setFailed(true))}>
        {w.next}
        <Icon name="next" size={14} />
      </button>
      {hasFailed && <p role="alert">{w.notLoaded}</p>}
    </div>
  );
}
