import type { Micros } from '../../client/phase.ts';
import type { RecordedRun } from '../../client/player/recorded-run.ts';
import type { DrillView } from '../../lab/index.ts';

/** When an event began, and the drill as it was then. */
export interface StagedEvent {
  readonly at: Micros;
  readonly drill: DrillView;
}

/** The events that a recording of a drill has so far. Of those that begin at one moment, only the last is seen. */
export function eventsIn({ timedViews }: RecordedRun): StagedEvent[] {
  const events: StagedEvent[] = [];
  for (const { at, view } of timedViews) {
    const { drill } = view;
    if (drill?.event && drill.event.en !== events.at(-1)?.drill.event?.en) events.push({ at, drill });
  }
  return events;
}
