import * as z from 'zod/mini';
import { count, matches, read, type Fields } from '../../../../validation/read.ts';
import { whole, type Schema } from '../../../../validation/schemas.ts';
import { verdictTexts } from '../../../on-call/model/shift/verdict.ts';
import { maxExamMinutes } from '../../model/exam.ts';
import { actionFields, handIn, incident, item, name, override, points, standingFields, time } from '../requests.ts';
import type { learnerTables } from '../schema.ts';

/* The tables and columns in an archive, with what each may contain. This is a file format: only add to it. */

/** PostgreSQL can't store a null character, or index a long text. */
const plain = (most = Infinity): Schema<string> =>
  z.custom((value) => typeof value === 'string' && value.length <= most && !value.includes('\0'));

const json = (of: Schema, most = Infinity): Schema<string> =>
  z.custom((value) => {
    try {
      return typeof value === 'string' && value.length <= most && read(of, JSON.parse(value)) !== undefined;
    } catch {
      return false;
    }
  });

const [flag, integer] = [whole(0, 1), whole(0, 2 ** 31 - 1)];
const [id, short] = [matches(/^[\w-]{1,60}$/), plain(600)];
const steps = z.array(name);
const note = z.exactOptional(z.string());
const schedule = {
  due: z.exactOptional(time),
  points: z.exactOptional(points),
  // Only in format 1.
  excused: z.exactOptional(z.array(short)),
  isExam: z.exactOptional(z.boolean()),
  isWithdrawn: z.exactOptional(z.boolean()),
};

/** The `body` of a lesson's assignment. That of a shift has only the schedule. */
export const lessonAssignment = json(
  z.object({
    ...schedule,
    title: z.object({ en: z.string(), ko: z.string() }),
    path: matches(/^([a-z\d-]+\/){1,2}$/),
    parts: steps,
  }),
);
export const shiftAssignment = json(z.strictObject(schedule));

/** These have the column `class`, which an archive leaves out. */
export const classColumns = {
  actions: { n: integer, body: json(z.object(actionFields)) },
  assignments: { item, created: count, body: plain() },
  learners: {
    id,
    token_hash: id,
    name: short,
    real_name: z.exactOptional(z.nullable(short)),
    teacher: flag,
    joined: time,
    seen: time,
    batch: count,
    lab: count,
    inputs: integer,
    now: count,
    hand: flag,
    hand_since: z.nullable(time),
    agreed: flag,
    standing: z.nullable(json(z.object(standingFields))),
    held: z.nullable(short),
    held_since: z.nullable(time),
    too_large: flag,
    removed: z.nullable(time),
    removed_name: z.nullable(short),
    identity: z.nullable(json(z.record(z.string(), z.string()))),
    extra_minutes: whole(0, maxExamMinutes),
  },
} satisfies Record<string, Fields>;

const lessonRecord = z.object({
  solved: steps,
  hints: count,
  shown: z.exactOptional(steps),
  began: z.exactOptional(count),
  guesses: z.exactOptional(z.record(z.string(), z.string())),
  handIn: z.exactOptional(z.object({ ...incident, outcome: handIn.outcome, seconds: count })),
});
const result = z.object({
  verdict: z.literal(Object.keys(verdictTexts)),
  solved: steps,
  seconds: z.exactOptional(count),
  sideEffects: z.exactOptional(count),
  detail: note,
  emulator: note,
  fingerprint: note,
});

const learnerColumns = {
  tokens: { learner: id, hash: id },
  labs: { learner: id, lab: count, lesson: z.nullable(name), header: json(handIn.header) },
  lines: { learner: id, lab: count, first: integer, since: count, lines: handIn.lines },
  records: { learner: id, lesson: short, began: time, body: json(lessonRecord) },
  work: { learner: id, name: short, version: whole(0, 2 ** 40), body: plain() },
  submissions: {
    learner: id,
    id: short,
    item,
    part: name,
    received: time,
    file: z.nullable(short),
    result: z.nullable(json(result, 1_500)),
    body: json(z.object({})),
  },
  adjustments: { learner: id, item, due: z.nullable(time), override: z.nullable(json(override)) },
} satisfies Record<(typeof learnerTables)[number], Fields>;

export const archiveColumns: ReadonlyMap<string, Fields> = new Map(
  Object.entries({ ...classColumns, ...learnerColumns }),
);
