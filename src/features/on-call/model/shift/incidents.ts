import { mix } from '../../../../emulator/sim/index.ts';
import { difficulties, maxSeed, type Difficulty, type IncidentId } from '../id.ts';
import { planIncident } from '../plan.ts';
import { formatShiftId, type ShiftId } from './id.ts';

/*
 * Picks the incidents of a shift. Links and hand-in files depend on the result, so it must never change for a released
 * version of the generator.
 */

/** How many seeds are considered for each position. */
const candidates = 200;

/** The shift's incidents, in order. No cause occurs twice, and applications repeat as little as possible. */
export function incidentsOf(shift: ShiftId): IncidentId[] {
  const chosen: IncidentId[] = [];
  const [usedCauses, usedApps] = [new Set<string>(), new Set<unknown>()];
  for (let index = 0; index < shift.length; index++) {
    const difficulty = difficultyAt(shift, index);
    let best: { id: IncidentId; plan: ReturnType<typeof planIncident>; repeats: number } | undefined;
    for (let n = 0; n < candidates && best?.repeats !== 0; n++) {
      const seed = (mix('shift', formatShiftId(shift), index, n)[0] % maxSeed) + 1;
      const id = { version: shift.version, difficulty, seed };
      const plan = planIncident(id);
      // A repeated cause is worse than a repeated application.
      const repeats =
        2 * plan.causes.filter((cause) => usedCauses.has(cause.id)).length + Number(usedApps.has(plan.app));
      if (!best || repeats < best.repeats) best = { id, plan, repeats };
    }
    chosen.push(best!.id);
    usedApps.add(best!.plan.app);
    for (const cause of best!.plan.causes) usedCauses.add(cause.id);
  }
  return chosen;
}

function difficultyAt({ level, length }: ShiftId, index: number): Difficulty {
  if (level !== 'mixed') return level;
  return difficulties[Math.round((index * (difficulties.length - 1)) / (length - 1))]!;
}
