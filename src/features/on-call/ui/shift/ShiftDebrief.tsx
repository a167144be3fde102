import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Micros } from '../../../../client/phase.ts';
import type { LabStore } from '../../../../client/storage/lab-store.ts';
import { formatIncidentId } from '../../model/id.ts';
import type { Incident } from '../../model/incident.ts';
import { openLab } from '../../../../lab/worker/open.ts';
import { pageAddress } from '../../../../ui/layout/site-root.ts';
import type { EndedIncident } from '../state/incident.ts';
import { restoreIncident } from '../state/restore-incident.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import { commonWords } from '../../../../ui/words/sections/common.ts';
import { shiftWords } from '../../words/index.ts';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { IncidentReplay } from '../IncidentReplay.tsx';
import { OnCallPage, useFocusOnChange } from '../OnCallPage.tsx';
import { IncidentDebrief } from '../debrief/IncidentDebrief.tsx';
import { PathWalk } from '../debrief/PathWalk.tsx';
import * as css from './shift.module.css';

interface Props {
  locale: Locale;
  store: LabStore;
  incident: Incident;
  /** The learner's attempt, as written by `toText`. */
  lab: string;
  /** By the lesson's ID. */
  lessonTitles: Readonly<Record<string, string>>;
  onBack: () => void;
}

/** The debrief of one incident of a shift that is over. It replays the stored attempt first. */
export function ShiftDebrief({ locale, store, incident, lab, lessonTitles, onBack }: Props): JSX.Element {
  const w = shiftWords[locale];
  const [ended, setEnded] = useState<EndedIncident | 'failed'>();
  /** The moment at which a replay is open, or the walk through the shortest path. */
  const [detour, setDetour] = useState<Micros | 'path'>();
  useEffect(
    () => void restoreIncident(incident, lab, openLab).then(setEnded, () => setEnded('failed')),
    [incident, lab],
  );
  useFocusOnChange(detour);

  const toDebrief = (): void => setDetour(undefined);
  if (typeof ended === 'object' && detour === 'path') return <PathWalk {...{ locale, ended }} onBack={toDebrief} />;
  if (typeof ended === 'object' && typeof detour === 'number')
    return <IncidentReplay {...{ locale, ended }} at={detour} onBack={toDebrief} />;
  const lessons = Object.fromEntries(
    Object.entries(lessonTitles).map(([id, title]) => [id, { title, href: pageAddress(`${id}/`) }]),
  );
  return (
    <OnCallPage>
      <div class={css.shiftReview}>
        <button type="button" class="btn" onClick={onBack}>
          <Icon name="back" size={14} />
          {w.backToResult}
        </button>
        <p role="status">{ended === 'failed' ? w.noReview : !ended && commonWords[locale].loading}</p>
      </div>
      {typeof ended === 'object' && (
        <IncidentDebrief
          store={store}
          {...{ locale, ended, lessons }}
          link={pageAddress(`on-call/#incident=${formatIncidentId(incident.id)}`)}
          onReplay={setDetour}
          onWatch={() => setDetour('path')}
        />
      )}
    </OnCallPage>
  );
}
