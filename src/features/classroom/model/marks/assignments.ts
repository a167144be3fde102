import type { Text } from '../../../../i18n/text.ts';
import type { IncidentGrade } from '../../../on-call/model/shift/verdict.ts';
import type { Identity } from '../protocol.ts';

/* Homework, exams and their marks, as the server reports them. Times are milliseconds on the server's clock. */

/** The most assignments in a class, including withdrawn ones. */
export const maxAssignments = 200;

/** The most points that an assignment can be worth. */
export const maxPoints = 1000;

/** The `item` of a shift. That of a lesson or challenge is its ID, which never has a slash. */
export const shiftItem = (shift: string): string => `shift/${shift}`;

export const shiftOf = (item: string): string | undefined => /^shift\/(.*)$/s.exec(item)?.[1];

export interface Assignment {
  readonly item: string;
  readonly title: Text;
  /** Its page, relative to the folder of a language. */
  readonly path: string;
  /** What earns a mark: the IDs that the steps had when it was assigned, or the positions of a shift's incidents. */
  readonly parts: readonly string[];
  /** What it's worth, shared equally among its parts. By default, each part is worth one point. */
  readonly points?: number;
  readonly due?: number;
  /** For pages from before database version 6: the IDs of the learners whose due date is waived. A learner only gets their own. */
  readonly excused?: readonly string[];
  readonly isExam?: boolean;
  /** Only the teacher sees it, so that they can assign it again. */
  readonly isWithdrawn?: boolean;
}

/** What the replay of one lab has shown. */
export interface ReplayResult extends IncidentGrade {
  /** The parts that it earns. */
  readonly solved: readonly string[];
}

/** A learner's result in an assignment. Someone who never started has none, which is not the same as a zero. */
export interface Mark {
  /** In parts, like `late`, rather than in points. */
  readonly score: number;
  /** How much of the score arrived after the due date. */
  readonly late?: number;
  /** When the last part of the score arrived. */
  readonly received?: number;
  /** Labs are waiting to be replayed, so the score may still go up. */
  readonly isGrading?: boolean;
  /** How many more parts the learner's page reports as solved, without a lab whose replay confirms it. */
  readonly unconfirmed?: number;
  /** How many steps the learner's page reports as solved after opening the solution. */
  readonly shown?: number;
  /** For a shift, the result of each incident; null while it's being graded. */
  readonly grades?: readonly (IncidentGrade | null)[];
  /** Some of the other learners who have handed in the same keystrokes with the same timing. */
  readonly sameAs?: readonly string[];
}

/** A mark that the teacher has given. It takes the place of what the replays earn, including later ones. */
export interface Override {
  /** An excused assignment is left out of the learner's total. */
  readonly score: number | 'excused';
  /** The assignment's points when the score was given, if the teacher had set them. */
  readonly outOf?: number;
  /** The learner sees this too. */
  readonly reason: string;
}

/** What the teacher has changed in one assignment for one learner. */
export interface Adjustment {
  /** The learner's own due date. It counts if it's later than the class's. */
  readonly due?: number;
  readonly override?: Override;
}

/** The `due` of a learner whose due date is waived. */
export const noDeadline = Date.UTC(3000, 0);

export const maxReasonLength = 500;

export interface GradebookRow {
  readonly id: string;
  readonly name: string;
  /** As in `LearnerRow`. */
  readonly realName?: string;
  readonly identity: Identity;
  /** Both are by the assignment's item. `marks` has what the replays have earned, even where it's overridden. */
  readonly marks: Readonly<Record<string, Mark>>;
  readonly adjustments?: Readonly<Record<string, Adjustment>>;
}

/** A hand-in file that a teacher has added to the class. */
export interface StoredFile {
  readonly learner: string;
  readonly item: string;
  readonly file: string;
}

export interface Gradebook {
  /** In the order in which they were set. */
  readonly assignments: readonly Assignment[];
  readonly rows: readonly GradebookRow[];
  readonly files: readonly StoredFile[];
  /** Only for a class that belongs to a course of an LMS. */
  readonly lms?: LmsStatus;
}

/** Why a score hasn't reached the LMS. `denied`: the tool may not send any. `kept`: the LMS has another grade, which the server won't replace unasked. */
export type DeliveryProblem = 'unreachable' | 'refused' | 'denied' | 'kept';

export interface WaitingScore {
  readonly learner: string;
  readonly item: string;
  /** The activity's ID and title in the LMS. Several activities can have one assignment. */
  readonly link: string;
  readonly title: string;
  /** Absent if it hasn't been tried yet. */
  readonly problem?: DeliveryProblem;
  readonly detail?: string;
}

export interface LmsStatus {
  /** The course's, as it was at the first launch. */
  readonly name: string;
  /** The scores that haven't arrived. */
  readonly waiting: readonly WaitingScore[];
  /** The assignments that have no column in its gradebook. */
  readonly ungraded: readonly string[];
}

/** An assignment as it stands for one learner, with their own due date. */
export interface Entry extends Assignment {
  readonly mark?: Mark;
  readonly override?: Override;
  /** Their due date is later than the class's, or waived if they have none. */
  readonly isExtended?: boolean;
}

/** What a learner gets to know. */
export interface Homework {
  readonly now: number;
  /** When the class ends. */
  readonly endsAt: number;
  readonly assignments: readonly Entry[];
  /** The exam that is running, and when this learner's time is up. */
  readonly exam?: { readonly shift: string; readonly endsAt?: number };
}
