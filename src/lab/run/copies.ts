import type { Micros } from '../../emulator/sim/index.ts';
import type { Lab, Replayable } from '../lab.ts';

/** A lab cannot be copied, so this is a second one that will replay the first lines of its script. */
export function copyOf(lab: Replayable, lines: number | undefined): Lab {
  const copy = lab.blankCopy();
  copy.cluster.journal.close();
  copy.replay(lab.script().lines.slice(0, lines));
  return copy;
}

/** Yields the lab whenever it holds or has to pause. */
export function* advance(
  lab: Lab,
  until: Micros,
  isDone: () => boolean,
  shouldPause: () => boolean,
  isWanted = () => true,
): Generator<Lab, void> {
  while (isWanted() && lab.advance(until, () => isDone() || shouldPause()) !== 'reached' && !isDone()) yield lab;
}
