import type { HandedInLab, HandInClaim } from '../../on-call/model/shift/upload.ts';
import type { Input, LabHeader } from '../../../lab/index.ts';
import type { Agenda } from '../../plans/model/agenda.ts';
import type { Text } from '../../../i18n/text.ts';

/* Messages between the pages of a class and its server: JSON, described in docs/reference/class-server-reference.md. */

export type { HandedInLab, HandInClaim };

/** The folder of the server's addresses, from the root of the site. */
export const classPath = 'class/';
/** Raise this when a page of an older release could misread an answer. */
export const protocolVersion = 2;
/**
 * The most bytes of a lab that a page sends to the board. A file of 1 MB always fits, even if JSON escapes each of its
 * characters as six.
 */
export const maxLabBytes = 8_000_000;

/** Learners in one class: more than any classroom holds. */
export const maxLearners = 500;

/** Settings that a teacher chooses for a class. */
export interface ClassSettings {
  /** The folder of the lesson or challenge that learners start with; without one they get a free lab. */
  readonly lesson?: string;
  /** Days after the last input until the class ends, unless it has a fixed end. */
  readonly keepDays: number;
  /** When the class ends, in milliseconds since 1970. */
  readonly endsAt?: number;
}

/** When a class becomes read-only and when it's deleted, as things stand. Times are milliseconds since 1970. */
export interface Term {
  readonly endsAt: number;
  /** The date on which the teacher has chosen to have it deleted. */
  readonly deleteAt?: number;
  /** When the operator's retention period is over. With neither date, it's kept until its teacher deletes it. */
  readonly retainedUntil?: number;
}

/** How far a learner is in a lesson, as their own page sees it. */
export interface LearnerProgress {
  readonly lesson: string;
  /** The current step, and all that are solved. */
  readonly step: string;
  readonly solved: readonly string[];
  /** The steps that were solved only after their solution was shown. */
  readonly shown?: readonly string[];
  /** If the lesson has several revisions, the one in which the learner began. */
  readonly began?: number;
  /** The first condition of the step that does not hold: its name, and what is missing. */
  readonly unmet?: { readonly name: string; readonly text: Text };
  readonly hints: number;
  /** The last command that the learner ran. */
  readonly command?: string;
  /** Changes with each command, even if the same one is run again. */
  readonly commandId?: number;
  /** What the learner expects: for `STEP/PREDICTION`, the option. */
  readonly guesses?: Readonly<Record<string, string>>;
  /** The teacher has paused the class, but this lab's time runs. */
  readonly runs?: boolean;
  /** The incident of a shift that the learner is working on, counted from 0, and about how long it has taken so far. */
  readonly shift?: { readonly id: string; readonly index: number; readonly seconds: number };
}

/** What a learner's page sends when an incident of the class's shift has ended. Only the first one for each incident counts. */
export type IncidentHandIn = HandInClaim & HandedInLab;

/** The `lesson` of a hand-in's record. No lesson has a slash in its name. */
export const handInName = (shift: string, index: number): string => `shift/${shift}/${index}`;

/** The most characters of a condition's name and of other texts in `LearnerProgress`, and the most hints. */
export const progressLimits = { name: 500, text: 1000, hints: 1000 } as const;

/** How far a learner came in a lesson or challenge, in all of their labs and browsers together. */
export interface LessonRecord {
  readonly lesson: string;
  readonly solved: readonly string[];
  readonly hints: number;
  /** As in `LearnerProgress`. Both are left out while they are empty. */
  readonly shown?: readonly string[];
  readonly guesses?: Readonly<Record<string, string>>;
  /** As in `LearnerProgress`. A record that was begun without it never gets it. */
  readonly began?: number;
  /** Set in the record of an incident that was handed in. */
  readonly handIn?: HandInClaim;
}

/**
 * What a learner's page sends: the lines that their lab's script has gained. The server recognizes a batch that comes
 * twice by its number.
 */
export interface Batch {
  /** Grows with each batch of a learner. */
  readonly batch: number;
  /** Grows with each lab of a learner: a reset, a rewind and a reload start another one. */
  readonly lab: number;
  /** The lab's header, with its first batch. */
  readonly header?: LabHeader;
  /** Number of the first line, and how many there are. */
  readonly first: number;
  readonly count: number;
  /** The lab's time at the line before, and now. */
  readonly since: number;
  readonly now: number;
  /** The lines, written by `linesToText`. */
  readonly lines: string;
  /** The lab is too large for the board, so the page sends an empty one in its place. */
  readonly tooLarge?: boolean;
  readonly standing?: LearnerProgress;
  readonly hand: boolean;
  /** The learner lets the teacher type in their terminals. */
  readonly agreed: boolean;
}

/** What a teacher does to a class. */
export type TeacherAction =
  /** Learners may go as far as this step of the lesson (from 1); null: as far as they like. */
  | { readonly type: 'open'; readonly steps: number | null }
  | { readonly type: 'pause'; readonly paused: boolean }
  /** The class goes on with the lesson or challenge in this folder of the site. */
  | { readonly type: 'lesson'; readonly lesson: string; readonly title?: Text }
  | ({ readonly type: 'agenda' } & Agenda)
  /** Starts the shift with this ID for everyone; null ends it. */
  | {
      readonly type: 'shift';
      readonly shift: string | null;
      /** The time limit, without anyone's extra time. */
      readonly minutes?: number;
      /** When it started. The server sets this. */
      readonly since?: number;
    }
  /** Lowers raised hands, as a hint does too. */
  | { readonly type: 'lower' }
  | { readonly type: 'hint' | 'message'; readonly text: string }
  | { readonly type: 'fault'; readonly input: Input }
  /** All learners see this learner's cluster, or the teacher's; null: their own again. */
  | { readonly type: 'look'; readonly learner: string | null }
  /** Asks whether the teacher may type along. */
  | { readonly type: 'ask' }
  /** An input by the teacher into a learner's lab. */
  | { readonly type: 'input'; readonly input: Input };

export interface Action {
  readonly n: number;
  /** The learners that it is for; absent: the whole class. */
  readonly to?: readonly string[];
  /** What the teacher did. Class databases and archives store it under this name. */
  readonly deed: TeacherAction;
  /** The lesson or plan of an earlier meeting, which shouldn't lead anyone away from their homework. */
  readonly isPast?: boolean;
}

/** A learner on the board. Times are milliseconds of the server's clock. */
export interface LearnerRow {
  readonly id: string;
  readonly name: string;
  /** Set if `name` has a number after it because somebody else has the same one. */
  readonly realName?: string;
  readonly teacher: boolean;
  readonly joined: number;
  /** When the server last heard from the learner's page; 0 for someone on the roster who hasn't come yet. */
  readonly seen: number;
  readonly hand: boolean;
  /** Since when the hand is raised. */
  readonly handSince?: number;
  readonly agreed: boolean;
  readonly standing?: LearnerProgress;
  /** When the server first heard of `standing.command`. */
  readonly commandSince?: number;
  /** All lessons that the learner has opened in this class, in that order. */
  readonly records: readonly LessonRecord[];
  /** Since when the condition in `standing.unmet` has not held. */
  readonly heldSince?: number;
  readonly lab: number;
  readonly inputs: number;
  /** The learner's lab is too large to show. All other fields are up to date. */
  readonly tooLarge?: boolean;
  readonly identity?: Identity;
  /** Added to the time limit of every exam. */
  readonly extraMinutes?: number;
}

/** What a roster says about a person, so that an LMS recognizes them in the exported marks. */
export interface Identity {
  /** Moodle's "ID number" and Canvas's "SIS User ID". */
  readonly studentId?: string;
  readonly email?: string;
  /** Moodle's "Username" and Canvas's "SIS Login ID". */
  readonly login?: string;
  /** Canvas's own "ID". */
  readonly canvasId?: string;
  readonly section?: string;
}

/** A learner whom the teacher has removed, and can bring back. */
export type RemovedLearner = Pick<LearnerRow, 'id' | 'name'>;

/** What the server sends to a board: first all learners, then those who have changed or left. */
export interface BoardNews {
  readonly now: number;
  /** `rows` has all learners; otherwise only those that have changed. */
  readonly whole: boolean;
  readonly rows: readonly LearnerRow[];
  readonly gone: readonly string[];
  /** Everyone who can be brought back, starting with the latest. */
  readonly removed: readonly RemovedLearner[];
  readonly doorOpen: boolean;
  readonly settings: ClassSettings;
  readonly term: Term;
  /** The teacher's actions that are still in effect, such as a pause. */
  readonly lasting: readonly TeacherAction[];
}

/** How the server introduces itself. */
export interface ServerInfo {
  readonly swarmbox: 'class';
  readonly version: number;
  /** The site's address for other devices in the room. */
  readonly address?: string;
  /** Creating or importing a class takes a password. */
  readonly needsPassword?: boolean;
  /** How many days ahead a class's last day can be. */
  readonly maxDays: number;
  /** The server's time. */
  readonly now: number;
}

export interface JoinAnswer {
  readonly code: string;
  readonly id: string;
  readonly token: string;
  readonly name: string;
  readonly settings: ClassSettings;
  readonly term: Term;
  readonly hasEnded: boolean;
  /** The class belongs to a course of an LMS, so its activities lead back in. */
  readonly isInLms: boolean;
  /** The IDs of the learners who were merged into this one. */
  readonly formerIds: readonly string[];
  /** The teacher's actions that are still in effect, such as a pause. */
  readonly actions: readonly Action[];
  /** The number of the last action. */
  readonly last: number;
}

/** What a ticket is redeemed for: a learner's token, or the key of a board. */
export type Credentials =
  | { readonly token: string }
  | {
      readonly code: string;
      readonly key: string;
      /** The same for all of one person's launches from a platform. It opens nothing. */
      readonly person: string;
    };

/** The answer to a batch. `resend`: lines before this batch are missing, from this number on. */
export interface BatchAnswer {
  /** The highest number of a batch that the server has stored for this learner. */
  readonly batch: number;
  /** The batch was not stored because its number was too low. */
  readonly ignored?: boolean;
  readonly resend?: number;
  /** The number of the last action, if the page has heard later ones: the database was restored from a backup. */
  readonly rewoundTo?: number;
  readonly actions: readonly Action[];
}

/** A learner's lab as far as the server has it, or what was added to it from a line on. */
export interface SentLab {
  readonly lab: number;
  readonly header: LabHeader;
  readonly lesson?: string;
  readonly now: number;
  readonly parts: readonly { readonly first: number; readonly since: number; readonly lines: string }[];
}

/** Why the server refuses something, as `{ "error": … }`. */
export type Refusal =
  | 'no such class'
  /** The answer also has `"removed": true` for as long as the teacher can bring the learner back. */
  | 'no such learner'
  | 'door closed'
  | 'class full'
  /** The class is read-only. */
  | 'class ended'
  /** The hand-in is for a shift that isn't assigned, or for an exam that has ended or whose time is up. */
  | 'shift over'
  | 'not allowed'
  /** The server asks for a password before it creates a class. */
  | 'wrong password'
  /** The ticket has been redeemed, or is too old. */
  | 'ticket used'
  | 'name taken'
  /** A merge would drop one of two marks that the teacher has set. */
  | 'marks differ'
  | 'no such lesson'
  | 'too many assignments'
  /** The class would end in the past, or later than the server allows. */
  | 'date passed'
  | 'too long'
  /** The class would be deleted before it ends. */
  | 'deleted too soon'
  /** An archive can't be imported. */
  | 'class exists'
  | 'damaged archive'
  /** A proxy in front names another host than the page's address does. */
  | 'other host'
  | 'not understood'
  | 'too large'
  | 'busy';
