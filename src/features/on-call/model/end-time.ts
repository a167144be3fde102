import { second, type Micros } from '../../../emulator/sim/time.ts';
import { mayChangeResults } from '../../../lab/script/effective-input.ts';
import { isRecordedBefore } from '../../../lab/script/header.ts';
import type { Script, View } from '../../../lab/index.ts';
import { runningTasks } from '../../../lessons/checks/shared/lookup.ts';
import type { Incident } from './incident.ts';
import { healthySeconds } from './timing.ts';

/**
 * When the clock of a resolved attempt stops: at the moment when the test that the repair passed began. That is once the
 * other conditions held and the learner had made their last move. The mark that ends the attempt comes later, by however
 * long their device needed for the test.
 *
 * Version 1 has no such test, and attempts from before emulator 0.5 keep the time of their mark.
 *
 * @param script up to that mark
 * @param view the cluster at that mark
 */
export function resolvedAt({ id, usualTasks }: Incident, { header, lines }: Script, view: View): Micros {
  const marked = lines.at(-1)!.at;
  if (id.version === 1 || isRecordedBefore(header, 5)) return marked;
  const lastMove = lines.findLast(({ input }) => mayChangeResults(input))?.at ?? 0;
  const served = (view.traffic?.lastFailure?.at ?? 0) + healthySeconds * second;
  const complete = Object.entries(usualTasks).map(([service, usual]) => {
    const starts = runningTasks(view, service).map(({ since }) => since);
    return starts.toSorted((a, b) => a - b)[usual - 1] ?? marked;
  });
  return Math.min(marked, Math.max(lastMove, served, ...complete));
}
