import * as z from 'zod/mini';
import { read } from '../../../../validation/read.ts';
import { list } from '../../../../validation/schemas.ts';
import { SharingError } from '../../../../sharing/index.ts';
import { jsonIn } from '../../../../text/json.ts';
import { shiftLengths } from '../../../on-call/model/shift/id.ts';
import { incidentHandIn } from '../../model/incident-hand-in.ts';
import type { WorkEntry } from '../../model/work/entries.ts';
import { callerOf } from '../caller.ts';
import type { Classes } from '../classes.ts';
import { takesHandIns } from '../hand-ins.ts';
import { Refused } from '../refused.ts';
import { handIn } from '../requests.ts';

const progress = z.object({
  finished: list(z.object({ outcome: handIn.outcome, seconds: handIn.seconds, lab: z.string() }), shiftLengths.max),
});

const finishedIn = (body: string) => read(progress, jsonIn(body))?.finished ?? [];

/** Hands in the finished incidents among a learner's work, in case the shift's own page was closed before it could. */
export async function handInStoredShifts(
  classes: Classes,
  token: string,
  entries: readonly WorkEntry[],
): Promise<void> {
  const { database, now } = classes;
  for (const { name, body } of entries) {
    const shift = /^swarmbox:shift:(.+)/.exec(name)?.[1];
    if (!shift || !(await takesHandIns(database, await callerOf(database, token), shift, now()))) continue;
    for (const [index, incident] of finishedIn(body).entries())
      try {
        await classes.handIn(token, await incidentHandIn(shift, index, incident));
      } catch (error) {
        // The work itself is stored all the same.
        if (!(error instanceof SharingError || error instanceof Refused)) throw error;
      }
  }
}
