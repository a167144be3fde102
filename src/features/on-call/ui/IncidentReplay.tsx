import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Micros } from '../../../client/phase.ts';
import { LabStore } from '../../../client/storage/lab-store.ts';
import { MemoryBackend } from '../../../client/storage/memory.ts';
import type { EndedIncident } from './state/incident.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { incidentWords } from '../words/index.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { TimeBar } from '../../../ui/lab/time/TimeBar.tsx';
import { IncidentLayout } from './IncidentLayout.tsx';
import { IncidentPanel } from './IncidentPanel.tsx';
import { PhoneSummary } from './PhoneSummary.tsx';
import { useIncidentLab } from './use-incident-lab.ts';
import * as css from './incident.module.css';

interface Props {
  locale: Locale;
  ended: EndedIncident;
  /** The lab's time at which the replay opens, paused. */
  at: Micros;
  onBack: () => void;
}

/** A copy of an attempt's lab, with the full time bar. It's kept in memory, so nothing done here is recorded. */
export function IncidentReplay({ locale, ended: { incident, lab, took }, at, onBack }: Props): JSX.Element {
  const [store] = useState(() => new LabStore(new MemoryBackend()));
  const pagedAt = lab.now - took;
  // The learner's part begins with the report, and a lab that opens at the very end of its script would keep running.
  const startAt = Math.max(pagedAt, Math.min(at, lab.now - 1));
  const { page, attempt } = useIncidentLab(incident, { locale, name: 'replay', store, start: lab, startAt });
  page.timeline.origin = pagedAt;
  const w = incidentWords[locale];
  const time = (): Micros => attempt.sinceReport;
  const back = (
    <button type="button" class="btn primary" onClick={onBack}>
      <Icon name="back" size={14} />
      {w.replay.back}
    </button>
  );
  const summary = <PhoneSummary {...{ attempt, time }}>{back}</PhoneSummary>;
  const eyebrow = `${fill(w.number, { n: incident.id.seed })} · ${w.replay.title}`;
  return (
    <IncidentLayout {...{ page, summary }} timeBar={<TimeBar t={page.t} />}>
      <IncidentPanel {...{ attempt, time, eyebrow }} hasHints />
      <section class={css.incidentGoal} aria-label={w.replay.title}>
        <h2>{w.replay.title}</h2>
        <p>{w.replay.about}</p>
        <p>{back}</p>
      </section>
    </IncidentLayout>
  );
}
