import type { Micros } from '../../../../emulator/sim/index.ts';
import type { TrafficPeriod, TrafficView } from '../../../../lab/index.ts';
import type { Fault, GuidedCommand, Incident } from '../incident.ts';
import { brokenAt } from '../timing.ts';
import { hintCount, type Activity, type ActivityRecord, type OpenedHint } from './activity.ts';
import { impactsOf, periodLength, type Impact } from './impact.ts';

/* The debrief of an incident that has ended, as data. Times are the lab's. */

export interface ActivityEvent {
  readonly kind: 'activity';
  readonly at: Micros;
  readonly activity: Activity;
  readonly impact: Impact | undefined;
  /** The faults that its output was the first to reveal, by index. */
  readonly revealed: readonly { readonly fault: number; readonly line: string }[];
}

export type DebriefEvent =
  | ActivityEvent
  | { readonly kind: 'broke'; readonly at: Micros; readonly fault: Fault }
  | ({ readonly kind: 'hint' } & OpenedHint)
  | { readonly kind: 'paged' | 'map' | 'why' | 'resolved' | 'gaveUp'; readonly at: Micros };

/** A row of the timeline: an event, or a run of looks that revealed nothing. */
export type DebriefRow =
  | DebriefEvent
  | { readonly kind: 'looks'; readonly at: Micros; readonly events: readonly ActivityEvent[] };

/** A step of the shortest path: one command of a diagnosis, or all commands of a repair. */
export interface PathStep {
  readonly commands: readonly Pick<GuidedCommand, 'host' | 'line'>[];
  readonly purpose: GuidedCommand['purpose'];
  /** Its output shows a fault that none of the learner's commands showed. */
  readonly wasMissed: boolean;
}

export interface Debrief {
  readonly incident: Incident;
  readonly resolved: boolean;
  readonly pagedAt: Micros;
  readonly endedAt: Micros;
  /** When the last of the faults was shown; undefined if one never was. */
  readonly shownAt: Micros | undefined;
  readonly counts: { readonly commands: number; readonly hints: number; readonly shown: number };
  readonly events: readonly DebriefEvent[];
  /** For each fault, its shortest diagnosis and its first repair. */
  readonly paths: readonly (readonly PathStep[])[];
  /** The requests up to the end. */
  readonly periods: readonly TrafficPeriod[];
}

/** Longer runs of looks are folded into one row. */
const mostLooksInARow = 3;

/**
 * Undefined until the incident has ended.
 * @param stoppedAt when the clock stopped, if that was before the end: see `resolvedAt`
 */
export function debriefOf(
  incident: Incident,
  record: ActivityRecord,
  traffic: TrafficView,
  stoppedAt?: Micros,
): Debrief | undefined {
  const { pagedAt, end, activities, hints, sightings, mapOpenedAt, whyOpenedAt } = record;
  if (pagedAt === undefined || !end) return undefined;
  const endedAt = stoppedAt ?? end.at;
  const brokeAt = brokenAt(traffic);
  // The lab may have run on. Without later periods, the debrief is the same whenever it's made.
  const periods = traffic.periods.filter(({ from }) => from + periodLength < endedAt);
  const impacts = impactsOf(
    activities,
    periods.filter(({ from }) => from >= brokeAt),
  );
  const actions = activities.map((activity, index): ActivityEvent => {
    const revealed = sightings.flatMap((seen, fault) => (seen?.activity === index ? [{ fault, line: seen.line }] : []));
    return { kind: 'activity', at: activity.at, activity, impact: impacts.get(activity), revealed };
  });
  const help = hints.map((hint): DebriefEvent => ({ kind: 'hint', ...hint }));
  if (mapOpenedAt !== undefined) help.push({ kind: 'map', at: mapOpenedAt });
  if (whyOpenedAt !== undefined) help.push({ kind: 'why', at: whyOpenedAt });
  const shown = sightings.filter((sighting) => sighting !== undefined);
  return {
    incident,
    resolved: end.resolved,
    pagedAt,
    endedAt,
    shownAt: shown.length === incident.faults.length ? Math.max(...shown.map(({ at }) => at)) : undefined,
    counts: {
      commands: activities.filter(({ kind }) => kind === 'command').length,
      hints: hintCount(record),
      shown: shown.length,
    },
    events: [
      ...incident.faults
        .map((fault, i): DebriefEvent => ({ kind: 'broke', at: record.brokeAt?.[i] ?? brokeAt, fault }))
        .sort((a, b) => a.at - b.at),
      { kind: 'paged', at: pagedAt },
      ...[...actions, ...help].sort((a, b) => a.at - b.at),
      { kind: end.resolved ? 'resolved' : 'gaveUp', at: endedAt },
    ],
    paths: incident.faults.map((fault, index) => pathOf(fault, sightings[index] !== undefined)),
    periods,
  };
}

function pathOf({ diagnosis, repairs: [repair] }: Fault, wasShown: boolean): PathStep[] {
  const looks = diagnosis.map(({ host, line, purpose }, index) => ({
    commands: [{ host, line }],
    purpose,
    wasMissed: !wasShown && index === diagnosis.length - 1,
  }));
  return [...looks, { commands: repair.commands, purpose: repair.name, wasMissed: false }];
}

/** The rows of the timeline. */
export function foldLooks(events: readonly DebriefEvent[]): DebriefRow[] {
  const rows: DebriefRow[] = [];
  let looks: ActivityEvent[] = [];
  const endRun = (): void => {
    if (looks.length > mostLooksInARow) rows.push({ kind: 'looks', at: looks[0]!.at, events: looks });
    else rows.push(...looks);
    looks = [];
  };
  for (const event of events) {
    if (event.kind === 'activity' && signOf(event) === 'looked') looks.push(event);
    else {
      endRun();
      rows.push(event);
    }
  }
  endRun();
  return rows;
}

/** Which of the three signs an activity gets in the graph, the timeline and the shared text. */
export const signOf = ({ activity, revealed }: ActivityEvent): Activity['effect'] | 'revealed' =>
  revealed.length > 0 ? 'revealed' : activity.effect;
