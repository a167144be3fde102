import * as z from 'zod/mini';
import { outcomes } from '../../on-call/model/shift/attempt.ts';
import { formatShiftId, parseShiftId, shiftLengths } from '../../on-call/model/shift/id.ts';
import type { Plain } from '../../../lab/script/guards.ts';
import type { Input, LabHeader } from '../../../lab/index.ts';
import { count, isValid, matches, read, variants, type Fields, type ReadFields } from '../../../validation/read.ts';
import { list, string, whole, type Schema } from '../../../validation/schemas.ts';
import { isHeader } from '../../../lab/script/valid-header.ts';
import { isInput } from '../../../lab/script/valid-input.ts';
import { maxExamMinutes } from '../model/exam.ts';
import { maxPoints, maxReasonLength, shiftOf } from '../model/marks/assignments.ts';
import { roundScore } from '../model/marks/entry.ts';
import { maxLabBytes, progressLimits, type Batch, type TeacherAction } from '../model/protocol.ts';
import { agendaLimits } from '../../plans/model/agenda.ts';
import { Refused } from './refused.ts';

/* Reads every field of a request's body by a schema, since any program can send requests. */

/** The most bytes of a batch. One input can be as large as a whole lab, and base64 adds a third. */
export const maxBatchBody = 1.5 * maxLabBytes;

/**
 * The fields of a body.
 *
 * @throws Refused where one is missing or wrong
 */
export function fieldsOf<F extends Fields>(fields: F, body: Plain): ReadFields<F> {
  const found = read(z.object(fields), body);
  if (found === undefined) throw new Refused('not understood');
  return found as ReadFields<F>;
}

const short = string(200);
export const name = matches(/^[a-z\d-]{1,60}$/);
/** The folder of a lesson or challenge, below that of the language. */
const folder = matches(/^(challenges\/)?[a-z\d-]{1,60}$/);

/** The fields of a learner's request, and of a teacher's. */
export const learner = { token: short };
export const teacher = { code: short, key: short };

/** Milliseconds since 1970, before the year 3000. */
export const time = whole(0, Date.UTC(3000, 0));

export const settings = {
  lesson: z.exactOptional(folder),
  keepDays: z.exactOptional(whole(0, 7)),
  endsAt: z.exactOptional(time),
};

export const joining = {
  code: short,
  name: z.exactOptional(short),
  language: z.exactOptional(z.unknown()),
  key: z.exactOptional(short),
  token: z.exactOptional(short),
};

/** From which line on a lab is wanted, and which lab is known. */
export const part = { from: count, lab: z.exactOptional(count) };

export const shiftId = z.custom<string>((value) => {
  const id = typeof value === 'string' && value.length < 40 ? parseShiftId(value) : 'malformed';
  return typeof id === 'object' && formatShiftId(id) === value;
});
/** What can be assigned: a lesson, a challenge or a shift. */
export const item = z.custom<string>((value) => {
  const shift = typeof value === 'string' ? shiftOf(value) : undefined;
  return shift === undefined ? isValid(name, value) : isValid(shiftId, shift);
});
export const points = z.custom<number>(
  (value) => typeof value === 'number' && value > 0 && value <= maxPoints && value === roundScore(value),
);
export const override = z.object({
  outOf: z.exactOptional(points),
  score: z.custom<number | 'excused'>(
    (score) => score === 'excused' || (typeof score === 'number' && score >= 0 && Number.isFinite(score)),
  ),
  reason: z.custom<string>(
    (reason) => typeof reason === 'string' && reason.trim() !== '' && reason.length <= maxReasonLength,
  ),
});
/** An incident of a shift. */
export const incident = { shift: shiftId, index: whole(0, shiftLengths.max - 1) };

const sentence = string(progressLimits.text);
const paragraph = z.object({ ko: sentence, en: sentence });
export const standingFields = {
  lesson: name,
  step: name,
  solved: list(name, 50),
  shown: z.exactOptional(list(name, 50)),
  began: z.exactOptional(count),
  unmet: z.exactOptional(z.object({ name: string(progressLimits.name), text: paragraph })),
  hints: whole(0, progressLimits.hints),
  command: z.exactOptional(sentence),
  commandId: z.exactOptional(count),
  guesses: z.exactOptional(z.record(z.string(), string(60))),
  runs: z.exactOptional(z.boolean()),
  shift: z.exactOptional(z.object({ id: shiftId, index: incident.index, seconds: count })),
};

const header = z.custom<LabHeader>(isHeader);
const encodedLines = matches(/^[\w-]*$/);

export const handIn = { ...incident, outcome: z.literal(outcomes), seconds: count, header, lines: encodedLines };

export const batch = {
  batch: count,
  lab: count,
  header: z.exactOptional(header),
  first: count,
  count,
  since: count,
  now: count,
  lines: encodedLines,
  tooLarge: z.exactOptional(z.boolean()),
  standing: z.exactOptional(z.object(standingFields)),
  hand: z.boolean(),
  agreed: z.boolean(),
} satisfies { readonly [K in keyof Batch]-?: Schema };

const faults = ['power', 'engine', 'link', 'link.quality', 'disk', 'clock', 'registry'];
const input = z.custom<Input>(isInput);
const fault = z.custom<Input>((value) => isInput(value) && faults.includes(value.type));

const title = z.object({ ko: string(agendaLimits.title), en: string(agendaLimits.title) });
const agendaItem = z.object({
  kind: z.enum(['lesson', 'talk', 'joining', 'pause']),
  title,
  minutes: whole(1, agendaLimits.minutes),
  folder: z.exactOptional(folder),
  steps: z.exactOptional(list(name, 50)),
  who: z.exactOptional(z.enum(['shown', 'everybody', 'pairs', 'teams'])),
  asks: z.exactOptional(list(z.object({ asks: paragraph, answer: paragraph }), 10)),
});

const teacherAction = variants({
  open: { steps: z.nullable(whole(0, 50)) },
  pause: { paused: z.boolean() },
  lesson: { lesson: folder, title: z.exactOptional(title) },
  agenda: {
    items: list(agendaItem, agendaLimits.items),
    at: whole(0, agendaLimits.items),
    since: z.exactOptional(count),
  },
  shift: {
    shift: z.nullable(shiftId),
    minutes: z.exactOptional(whole(1, maxExamMinutes)),
    since: z.exactOptional(time),
  },
  lower: {},
  hint: { text: string(2000) },
  message: { text: string(2000) },
  fault: { input: fault },
  input: { input },
  look: { learner: z.nullable(short) },
  ask: {},
} satisfies { readonly [K in TeacherAction['type']]: Fields });

/** What a teacher does, and the learners that it is for; undefined: the whole class. */
export const actionFields = { deed: teacherAction, to: z.optional(list(string(20), 500)) };
