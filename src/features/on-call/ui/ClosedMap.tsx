import type { JSX } from 'preact';
import { useLayoutEffect } from 'preact/hooks';
import { Icon } from '../../../ui/controls/icons.tsx';
import { useLab } from '../../../ui/lab/context.tsx';
import type { LabPage } from '../../../ui/lab/lab-page.ts';
import { incidentWords } from '../words/index.ts';
import type { IncidentAttempt } from './state/incident.ts';
import * as css from './incident.module.css';

/** Keeps the map closed on a hard incident, and on any without hints, until it ends or the learner opens the map. */
export function useClosedMap({ layout, locale }: LabPage, attempt: IncidentAttempt, hasHints: boolean): void {
  const { version, difficulty } = attempt.incident.id;
  const startsClosed = version > 1 && (difficulty === 'hard' || !hasHints);
  const isClosed = startsClosed && !attempt.ended && attempt.record.mapOpenedAt === undefined;
  useLayoutEffect(() => {
    layout.mapCover.value = isClosed ? <ClosedMap key={locale} {...{ attempt, hasHints }} /> : undefined;
  }, [layout, locale, attempt, hasHints, isClosed]);
}

function ClosedMap({ attempt, hasHints }: { attempt: IncidentAttempt; hasHints: boolean }): JSX.Element {
  const w = incidentWords[useLab().locale].map;
  const open = (): void => {
    attempt.openMap();
    // The button is about to go.
    (document.getElementById('map') ?? document.getElementById('text'))?.focus();
  };
  return (
    <div class={css.closedMap}>
      <p>{hasHints ? w.closed : w.closedInShift}</p>
      {hasHints && (
        <button type="button" class="btn s" disabled={attempt.status === 'opening'} onClick={open}>
          <Icon name="map" size={14} />
          {w.open}
        </button>
      )}
    </div>
  );
}
