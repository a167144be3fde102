import type { LabHeader } from '../../../../lab/index.ts';
import type { AttemptOutcome, Ending } from './attempt.ts';

/* An attempt that is handed in over the network instead of in a file. */

/** How an incident of a shift ended, according to the learner's page. */
export interface HandInClaim extends Ending {
  readonly shift: string;
  /** The incident's position in the shift, from 0. */
  readonly index: number;
}

/** The whole script of an attempt. Its lines are written by `linesToText`, from the lab's start. */
export interface HandedInLab {
  readonly header: LabHeader;
  readonly lines: string;
}

export type UploadedAttempt = HandedInLab & { readonly outcome: AttemptOutcome };
