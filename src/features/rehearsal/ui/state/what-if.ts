import type { Availability, BrokenRelease, Loss, Rehearsal } from '../../model/index.ts';
import { fill } from '../../../../ui/words/index.ts';
import type { RehearsalWords } from '../../words/index.ts';
import { groupsOf, type ListedFinding } from './findings.ts';

/* The results of the what-if trials, as the cells of tables. */

type Words = RehearsalWords['whatIf'];

/** From harmless to worst. */
const results = ['staysUp', 'rollsBack', 'degraded', 'interrupted', 'emptyVolume', 'down'] as const;

export interface Outcome {
  readonly result: (typeof results)[number];
  readonly detail: string;
  readonly trial: string;
}

export interface Cell extends Outcome {
  /** The finding that explains it. */
  readonly listed: ListedFinding | undefined;
}

export const scenarios = ['exits', 'silent', 'node'] as const;

export const isHarmless = ({ result }: Outcome): boolean => result === 'staysUp' || result === 'rollsBack';

function brokenOutcome({ kind, outcome, left, before }: BrokenRelease, w: Words): Outcome {
  const survives = outcome === 'rolled back' ? 'rollsBack' : 'staysUp';
  const result = left >= before ? survives : left === 0 ? 'down' : 'degraded';
  const detail = fill(result === 'rollsBack' ? w.tasksLeft : w.updates[outcome], { left, before });
  return { result, detail, trial: kind };
}

const lostIn = ({ ports }: Availability): number => ports.reduce((sum, { lost }) => sum + lost, 0);

function lossOutcome(loss: Loss, availability: Availability, w: Words): Outcome {
  const { service, without, isDown, isComplete } = availability;
  const trial = loss.of === 'registry' ? 'registry' : `node ${loss.node}`;
  const n = Math.max(1, Math.round(without));
  const has = (list: readonly { service: string }[]): boolean => list.some((each) => each.service === service);
  if (isDown) return { result: 'down', detail: fill(w.staysDown, { node: loss.node }), trial };
  if (has(loss.leftData)) return { result: 'emptyVolume', detail: fill(w.movesAfter, { n }), trial };
  if (without > 0) return { result: 'interrupted', detail: fill(w.backAfter, { n }), trial };
  if (has(loss.waiting) || (!loss.isLed && !isComplete)) return { result: 'degraded', detail: w.notReplaced, trial };
  const lost = lostIn(availability);
  return { result: 'staysUp', detail: lost > 0 ? fill(w.requestsFail, { n: lost }) : w.noInterruption, trial };
}

/** The worst that the loss of any one node does to a service. */
function worstLoss(losses: readonly Loss[], service: string, w: Words): Outcome | undefined {
  const rank = ({ result }: Outcome): number => results.indexOf(result);
  return losses
    .filter(({ of }) => of === 'node')
    .flatMap((loss) =>
      loss.services
        .filter((availability) => availability.service === service && availability.before > 0)
        .map((availability) => ({
          outcome: lossOutcome(loss, availability, w),
          cost: availability.without + lostIn(availability),
        })),
    )
    .sort((a, b) => rank(b.outcome) - rank(a.outcome) || b.cost - a.cost)[0]?.outcome;
}

/** A row for each service that was tested, with a cell for each of the `scenarios`. */
export function serviceRows(rehearsal: Rehearsal, w: Words): { service: string; cells: (Cell | undefined)[] }[] {
  const { changes, broken, losses } = rehearsal;
  const { caused, risks, accepted } = groupsOf(rehearsal);
  const cellOf = (service: string, scenario: (typeof scenarios)[number]): Cell | undefined => {
    const release = broken.find((each) => each.service === service && each.kind === scenario && each.before > 0);
    const outcome = scenario === 'node' ? worstLoss(losses, service, w) : release && brokenOutcome(release, w);
    const listed = [...caused, ...risks, ...accepted].find(
      ({ finding }) => finding.service === service && finding.moment?.trial.split(' ')[0] === scenario,
    );
    return outcome && { ...outcome, listed };
  };
  return changes
    .map(({ service }) => ({ service, cells: scenarios.map((scenario) => cellOf(service, scenario)) }))
    .filter(({ cells }) => cells.some(Boolean));
}

/** A row for each loss, with the services that it harms. */
export function lossRows(
  { losses }: Rehearsal,
  w: Words,
): { title: string; isLed: boolean; harmed: (Outcome & { service: string })[] }[] {
  return losses.map((loss) => ({
    title: fill(loss.of === 'registry' ? w.withRegistry : loss.leader ? w.leader : '{node}', { node: loss.node }),
    isLed: loss.isLed,
    harmed: loss.services
      .filter(({ before }) => before > 0)
      .map((availability) => ({ service: availability.service, ...lossOutcome(loss, availability, w) }))
      .filter((outcome) => !isHarmless(outcome)),
  }));
}
