import { unnumbered } from '../model/people.ts';
import type { Identity, LearnerProgress, LearnerRow, LessonRecord } from '../model/protocol.ts';
import type { Database } from './database.ts';
import { Refused } from './refused.ts';

/* The stored rows of classes and learners, and what a board gets to see of them. */

export interface ClassRow {
  code: string;
  key_hash: string;
  assistant_salt: string | null;
  assistant_hash: string | null;
  settings: string;
  door_open: number;
  used: number;
  ends_at: number;
  delete_at: number | null;
}

export interface StoredLearner {
  id: string;
  class: string;
  name: string;
  real_name: string | null;
  teacher: number;
  joined: number;
  seen: number;
  batch: number;
  lab: number;
  inputs: number;
  now: number;
  hand: number;
  agreed: number;
  standing: string | null;
  held: string | null;
  held_since: number | null;
  hand_since: number | null;
  too_large: number;
  removed: number | null;
  identity: string | null;
  extra_minutes: number;
  former_ids: string;
}

/** The JSON in the column `standing`. */
type StoredProgress = LearnerProgress & Pick<LearnerRow, 'commandSince'>;

/** A learner, with the columns of their class that requests need. */
export interface Caller extends StoredLearner {
  settings: string;
  used: number;
  ends_at: number;
  last_action: number | null;
  /** The learner's record of the lesson that the request is about. */
  record: string | null;
}

/** @throws Refused if there is no such class */
export async function classRow(database: Database, code: string): Promise<ClassRow> {
  const [found] = await database.read<ClassRow>('SELECT * FROM classes WHERE code = $1', code);
  if (!found) throw new Refused('no such class');
  return found;
}

/** Comes before the code of a class while it's being imported. No typed code can contain it. */
export const draftPrefix = 'IMPORTING ';

export const progressOf = ({ standing }: StoredLearner): StoredProgress | undefined =>
  standing === null ? undefined : (JSON.parse(standing) as StoredProgress);

function progressFields(stored: StoredLearner): Pick<LearnerRow, 'standing' | 'commandSince'> {
  const progress = progressOf(stored);
  if (!progress) return {};
  const { commandSince, ...standing } = progress;
  return { standing, ...(commandSince === undefined ? {} : { commandSince }) };
}

/** @param names those of the whole class. Databases before version 6 have no real names, so a namesake has to reveal them. */
export function realNameField(
  { name, real_name }: Pick<StoredLearner, 'name' | 'real_name'>,
  names: ReadonlySet<string>,
): Pick<LearnerRow, 'realName'> {
  const realName = real_name ?? (names.has(unnumbered(name)) ? unnumbered(name) : name);
  return realName === name ? {} : { realName };
}

export function rowFrom(
  stored: StoredLearner,
  records: readonly LessonRecord[],
  names: ReadonlySet<string>,
): LearnerRow {
  return {
    id: stored.id,
    name: stored.name,
    ...realNameField(stored, names),
    teacher: stored.teacher === 1,
    joined: stored.joined,
    seen: stored.seen,
    hand: stored.hand === 1,
    ...(stored.hand_since === null ? {} : { handSince: stored.hand_since }),
    agreed: stored.agreed === 1,
    ...progressFields(stored),
    records,
    ...(stored.held_since === null ? {} : { heldSince: stored.held_since }),
    lab: stored.lab,
    inputs: stored.inputs,
    ...(stored.too_large === 1 ? { tooLarge: true } : {}),
    ...(stored.identity !== null && { identity: JSON.parse(stored.identity) as Identity }),
    ...(stored.extra_minutes > 0 && { extraMinutes: stored.extra_minutes }),
  };
}
