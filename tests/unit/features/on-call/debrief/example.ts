import { generateIncident } from '../../../../../src/features/on-call/model/generate.ts';
import type { Incident } from '../../../../../src/features/on-call/model/incident.ts';
import type { Activity, ActivityRecord } from '../../../../../src/features/on-call/model/debrief/activity.ts';
import { effectOf } from '../../../../../src/shell/command-effect.ts';
import { debriefOf, type Debrief } from '../../../../../src/features/on-call/model/debrief/debrief.ts';
import { calmSeconds } from '../../../../../src/features/on-call/model/timing.ts';

/* Debriefs of made-up attempts. Times are in seconds since the report. */

export const at = (seconds: number): number => (1000 + seconds) * 1_000_000;

/** An incident with as many faults as asked for, whatever its seed contains. */
export function incidentWith(faults: number): Incident {
  const incident = generateIncident({ version: 1, difficulty: 'easy', seed: 4127 });
  const [fault] = incident.faults;
  return { ...incident, faults: [fault, ...Array.from({ length: faults - 1 }, () => fault)] };
}

export function ran(seconds: number, text: string, { took = 0.1, exit = 0 } = {}): Activity {
  const end = { at: at(seconds + took), exit };
  return { kind: 'command', at: at(seconds), effect: effectOf(text), host: 'swarm-manager', text, end };
}

interface Attempt extends Partial<Pick<ActivityRecord, 'activities' | 'hints' | 'sightings'>> {
  faults?: number;
  seconds?: number;
  resolved?: boolean;
  /** How many of ten requests fail in the period that begins at a time, once the faults have begun at −1:00. */
  failed?: (seconds: number) => number;
}

export function exampleDebrief(attempt: Attempt): Debrief {
  const { faults = 1, seconds = 395, resolved = true, failed = () => 3, ...parts } = attempt;
  const start = -60 - calmSeconds;
  const periods = Array.from({ length: (seconds + 60 - start) / 5 }, (_, i) => start + 5 * i).map((from) => ({
    from: at(from),
    requests: 10,
    failed: from < -60 ? 0 : failed(from),
  }));
  const record = { pagedAt: at(0), end: { at: at(seconds), resolved }, activities: [], hints: [], sightings: [] };
  return debriefOf(incidentWith(faults), { ...record, ...parts }, { since: at(start), periods })!;
}
