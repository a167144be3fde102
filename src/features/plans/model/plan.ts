import type { Text } from '../../../i18n/text.ts';

/* Types of `src/features/plans/content/`: how to teach a class for some hours or days. Not exported from index.ts, so that no lesson loads them. */

/** Who works: the teacher alone, everybody on a cluster of their own, or two or more people at one. */
export type Who = 'shown' | 'everybody' | 'pairs' | 'teams';

/** A lesson, or some of its steps. Its minutes and its questions are those of the lesson. */
export interface LessonPart {
  readonly lesson: string;
  /** By default all steps. */
  readonly steps?: readonly string[];
  readonly who: Who;
  /** What to leave out when time is short: the whole part, or some of its steps. */
  readonly late?: 'all' | readonly string[];
  /** The challenge for those who are done early; by default one that the lesson leads to. */
  readonly fast?: string;
}

export interface ChallengePart {
  readonly challenge: string;
  readonly who: Who;
  readonly late?: 'all';
}

/** Something to talk about, without a lab. */
export interface Talk {
  readonly talk: Text;
  /** Learners open the site and join the class during this part. */
  readonly joining?: true;
  readonly minutes: number;
  readonly asks: readonly Discussion[];
}

export interface Pause {
  readonly pause: 'short' | 'lunch';
  readonly minutes: number;
}

export type Part = LessonPart | ChallengePart | Talk | Pause;

export interface Discussion {
  readonly asks: Text;
  readonly answer: Text;
}

export interface Plan {
  /** The last part of its page's address. */
  readonly id: string;
  readonly title: Text;
  readonly aim: Text;
  /** How long a day of the class is, with its breaks. */
  readonly minutes: number;
  readonly days: readonly (readonly Part[])[];
}
