import {
  boolean,
  count,
  entries,
  exactly,
  like,
  list,
  matching,
  oneOf,
  optional,
  read,
  record,
  text,
  whole,
  type Fields,
  type Schema,
} from '../../../../lab/script/schema.ts';
import { verdictTexts } from '../../../on-call/model/shift/verdict.ts';
import { maxExamMinutes } from '../../model/exam.ts';
import {
  actionFields,
  handIn,
  incident,
  item,
  name,
  orNull,
  override,
  points,
  standingFields,
  time,
} from '../requests.ts';
import type { learnerTables } from '../schema.ts';

/* The tables and columns in an archive, with what each may contain. This is a file format: only add to it. */

/** PostgreSQL can't store a null character, or index a long text. */
const plain = (most = Infinity): Schema<string> =>
  like((value) => typeof value === 'string' && value.length <= most && !value.includes('\0'), 'text');

const json = (of: Schema<unknown>, most = Infinity): Schema<string> =>
  like((value) => {
    try {
      return typeof value === 'string' && value.length <= most && read(of, JSON.parse(value)) !== undefined;
    } catch {
      return false;
    }
  }, 'JSON');

const [flag, integer] = [whole(0, 1), whole(0, 2 ** 31 - 1)];
const [id, short] = [matching(/^[\w-]{1,60}$/, 'an ID or a hash'), plain(600)];
const steps = list(name);
const note = optional(text());
const schedule = {
  due: optional(time),
  points: optional(points),
  // Only in format 1.
  excused: optional(list(short)),
  isExam: optional(boolean),
  isWithdrawn: optional(boolean),
};

/** The `body` of a lesson's assignment. That of a shift has only the schedule. */
export const lessonAssignment = json(
  record({
    ...schedule,
    title: record({ en: text(), ko: text() }),
    path: matching(/^([a-z\d-]+\/){1,2}$/, 'a folder'),
    parts: steps,
  }),
);
export const shiftAssignment = json(exactly(schedule));

/** These have the column `class`, which an archive leaves out. */
export const classColumns = {
  actions: { n: integer, body: json(record(actionFields)) },
  assignments: { item, created: count, body: plain() },
  learners: {
    id,
    token_hash: id,
    name: short,
    real_name: optional(orNull(short)),
    teacher: flag,
    joined: time,
    seen: time,
    batch: count,
    lab: count,
    inputs: integer,
    now: count,
    hand: flag,
    hand_since: orNull(time),
    agreed: flag,
    standing: orNull(json(record(standingFields))),
    held: orNull(short),
    held_since: orNull(time),
    too_large: flag,
    removed: orNull(time),
    removed_name: orNull(short),
    identity: orNull(json(entries(text()))),
    extra_minutes: whole(0, maxExamMinutes),
  },
} satisfies Record<string, Fields>;

const lessonRecord = record({
  solved: steps,
  hints: count,
  shown: optional(steps),
  began: optional(count),
  guesses: optional(entries(text())),
  handIn: optional(record({ ...incident, outcome: handIn.outcome, seconds: count })),
});
const result = record({
  verdict: oneOf(...Object.keys(verdictTexts)),
  solved: steps,
  seconds: optional(count),
  sideEffects: optional(count),
  detail: note,
  emulator: note,
  fingerprint: note,
});

const learnerColumns = {
  tokens: { learner: id, hash: id },
  labs: { learner: id, lab: count, lesson: orNull(name), header: json(handIn.header) },
  lines: { learner: id, lab: count, first: integer, since: count, lines: handIn.lines },
  records: { learner: id, lesson: short, began: time, body: json(lessonRecord) },
  work: { learner: id, name: short, version: whole(0, 2 ** 40), body: plain() },
  submissions: {
    learner: id,
    id: short,
    item,
    part: name,
    received: time,
    file: orNull(short),
    result: orNull(json(result, 1_500)),
    body: json(record({})),
  },
  adjustments: { learner: id, item, due: orNull(time), override: orNull(json(override)) },
} satisfies Record<(typeof learnerTables)[number], Fields>;

export const archiveColumns: ReadonlyMap<string, Fields> = new Map(
  Object.entries({ ...classColumns, ...learnerColumns }),
);
