import { signal, type Signal } from '@preact/signals';
import type { LabPage } from '../../../../ui/lab/lab-page.ts';
import type { Locale } from '../../../../ui/words/index.ts';
import type { IncidentAttempt } from '../state/incident.ts';
import type { ShiftProgress } from './shift-progress.ts';

/** The incident of a shift that a page is showing. */
export interface OpenIncident {
  readonly index: number;
  readonly attempt: IncidentAttempt;
  readonly page: LabPage;
}

/**
 * How a teacher has set a shift. It's `asking` until the class has answered. With `timeUp` and `ended`, it's an exam on
 * which the learner can no longer work. With `signedOut`, it's an exam that is running, and nobody is signed in to take it.
 */
export type ShiftSetting = 'asking' | 'homework' | 'exam' | 'timeUp' | 'ended' | 'signedOut';

export interface OpenShift {
  readonly locale: Locale;
  readonly progress: ShiftProgress;
  readonly incident: Signal<OpenIncident | undefined>;
  /** The name to suggest for the hand-in file. Whoever knows the learner can set it. */
  readonly learnerName: Signal<string>;
  /** The learner's class sets these three. */
  readonly title: Signal<string | undefined>;
  readonly setting: Signal<ShiftSetting | undefined>;
  readonly areReviewsHeld: Signal<boolean>;
}

declare global {
  interface Document {
    openShift?: Signal<OpenShift | undefined>;
  }
}

/** The shift that the page is showing. Other scripts find it through the document, as they do its lab. */
export const currentShift = (): Signal<OpenShift | undefined> => (document.openShift ??= signal());
