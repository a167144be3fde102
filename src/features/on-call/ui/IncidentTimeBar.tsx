import type { JSX } from 'preact';
import type { IncidentAttempt } from './state/incident.ts';
import { incidentWords } from '../words/index.ts';
import { Icon } from '../../../ui/controls/icons.tsx';
import { useLab } from '../../../ui/lab/context.tsx';
import { LabMenu } from '../../../ui/lab/LabMenu.tsx';
import { EarlierLabsSlot } from '../../../ui/lab/time/TimeMenu.tsx';
import * as timeCss from '../../../ui/lab/time/time.module.css';

interface Props {
  attempt: IncidentAttempt;
  /** In a shift, they'd be a way to turn back time. */
  hasEarlierLabs: boolean;
}

/** An incident's time can be paused or skipped, but not turned back. */
export function IncidentTimeBar({ attempt, hasEarlierLabs }: Props): JSX.Element {
  const { lab, timeline, locale, t } = useLab();
  const w = incidentWords[locale].time;
  const { status, ended } = attempt;
  const { isPaused } = lab.time;
  const isWaiting = status === 'ready' || (status === 'opening' && isPaused);
  const [label, note] = isWaiting
    ? [w.start, w.notStarted]
    : isPaused
      ? [t.resume, w.paused]
      : [t.pause, ended ? w.ended : w.running];
  return (
    <div class={timeCss.time} role="group" aria-label={t.time}>
      <button
        type="button"
        class="btn"
        aria-disabled={!lab.isReady}
        onClick={() => (isWaiting ? attempt.start() : lab.isReady && lab.time.setPaused(!isPaused))}
      >
        <Icon name={isPaused ? 'play' : 'pause'} />
        {label}
      </button>
      <WaitButton attempt={attempt} />
      <p class="mute grow">{note}</p>
      <LabMenu t={t}>{hasEarlierLabs && timeline.earlierLabs.length > 0 && <EarlierLabsSlot t={t} />}</LabMenu>
    </div>
  );
}

export function WaitButton({ attempt }: { attempt: IncidentAttempt }): JSX.Element {
  const { lab, locale } = useLab();
  return (
    <button type="button" class="btn" aria-disabled={!lab.isReady} onClick={() => attempt.wait()}>
      {incidentWords[locale].time.wait}
    </button>
  );
}
