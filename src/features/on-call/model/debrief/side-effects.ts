import type { LabPort, Script } from '../../../../lab/index.ts';
import { addedOutage } from './added-outage.ts';
import type { Debrief } from './debrief.ts';
import { findLooseEnds, type LooseEnd } from './loose-ends.ts';

/**
 * All that the review lists under "Side effects and loose ends". Pages and graders both call this, so they agree on
 * whether a repair was clean.
 *
 * @param script up to the mark that ended the attempt
 * @param port of a lab that has no other user
 * @throws Error if the emulator fails
 */
export async function findSideEffects(debrief: Debrief, script: Script, port: LabPort): Promise<LooseEnd[]> {
  const { incident, resolved } = debrief;
  const outage = await addedOutage(debrief, script, port);
  const lab = { ...script, now: script.lines.at(-1)!.at };
  return [...(outage ? [outage] : []), ...(await findLooseEnds({ incident, lab, resolved }, port))];
}

/** A repair is clean if this is 0. A necessary change to a network card is only a reminder: no lab can make it permanent. */
export const sideEffectCount = (found: readonly LooseEnd[]): number =>
  found.filter(({ kind }) => kind !== 'volatile').length;
