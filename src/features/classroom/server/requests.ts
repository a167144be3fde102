import { outcomes } from '../../on-call/model/shift/attempt.ts';
import { formatShiftId, parseShiftId, shiftLengths } from '../../on-call/model/shift/id.ts';
import type { Plain } from '../../../lab/script/guards.ts';
import type { Input, LabHeader } from '../../../lab/index.ts';
import {
  anything,
  count,
  entries,
  like,
  list,
  matching,
  oneOf,
  optional,
  read,
  record,
  text,
  boolean,
  variants,
  whole,
  type Fields,
  type ReadFields,
  type Schema,
} from '../../../lab/script/schema.ts';
import { isHeader } from '../../../lab/script/valid-header.ts';
import { isInput } from '../../../lab/script/valid-input.ts';
import { maxExamMinutes } from '../model/exam.ts';
import { maxPoints, maxReasonLength, shiftItem, shiftOf } from '../model/marks/assignments.ts';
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
  const found = read(record(fields), body);
  if (found === undefined) throw new Refused('not understood');
  return found;
}

const short = text(200);
export const name = matching(/^[a-z\d-]{1,60}$/, 'the name of a lesson or step');
/** The folder of a lesson or challenge, below that of the language. */
const folder = matching(/^(challenges\/)?[a-z\d-]{1,60}$/, 'the folder of a lesson or challenge');
export const orNull =
  <T>(of: Schema<T>): Schema<T | null> =>
  (value, place, mistakes) =>
    value === null ? null : of(value, place, mistakes);

/** The fields of a learner's request, and of a teacher's. */
export const learner = { token: short };
export const teacher = { code: short, key: short };

/** Milliseconds since 1970, before the year 3000. */
export const time = whole(0, Date.UTC(3000, 0));

export const settings = { lesson: optional(folder), keepDays: optional(whole(0, 7)), endsAt: optional(time) };

export const joining = {
  code: short,
  name: optional(short),
  language: optional(anything),
  key: optional(short),
  token: optional(short),
};

/** From which line on a lab is wanted, and which lab is known. */
export const part = { from: count, lab: optional(count) };

export const shiftId = like<string>((value) => {
  const id = typeof value === 'string' && value.length < 40 ? parseShiftId(value) : 'malformed';
  return typeof id === 'object' && formatShiftId(id) === value;
}, 'the ID of a shift');
/** What can be assigned: a lesson, a challenge or a shift. */
export const item: Schema<string> = (value, ...rest) => {
  const shift = typeof value === 'string' ? shiftOf(value) : undefined;
  return shift === undefined ? name(value, ...rest) : shiftItem(shiftId(shift, ...rest));
};
export const points = like<number>(
  (value) => typeof value === 'number' && value > 0 && value <= maxPoints && value === roundScore(value),
  'a number of points',
);
export const override = record({
  outOf: optional(points),
  score: like<number | 'excused'>(
    (score) => score === 'excused' || (typeof score === 'number' && score >= 0 && Number.isFinite(score)),
    'a score or "excused"',
  ),
  reason: like<string>(
    (reason) => typeof reason === 'string' && reason.trim() !== '' && reason.length <= maxReasonLength,
    'a reason',
  ),
});
/** An incident of a shift. */
export const incident = { shift: shiftId, index: whole(0, shiftLengths.max - 1) };

const sentence = text(progressLimits.text);
const paragraph = record({ ko: sentence, en: sentence });
export const standingFields = {
  lesson: name,
  step: name,
  solved: list(name, 50),
  shown: optional(list(name, 50)),
  began: optional(count),
  unmet: optional(record({ name: text(progressLimits.name), text: paragraph })),
  hints: whole(0, progressLimits.hints),
  command: optional(sentence),
  commandId: optional(count),
  guesses: optional(entries(text(60))),
  runs: optional(boolean),
  shift: optional(record({ id: shiftId, index: incident.index, seconds: count })),
};

const header = like<LabHeader>(isHeader, "a lab's header");
const encodedLines = matching(/^[\w-]*$/, 'lines as text');

export const handIn = { ...incident, outcome: oneOf(...outcomes), seconds: count, header, lines: encodedLines };

export const batch = {
  batch: count,
  lab: count,
  header: optional(header),
  first: count,
  count,
  since: count,
  now: count,
  lines: encodedLines,
  tooLarge: optional(boolean),
  standing: optional(record(standingFields)),
  hand: boolean,
  agreed: boolean,
} satisfies { readonly [K in keyof Batch]-?: Schema<unknown> };

const faults = ['power', 'engine', 'link', 'link.quality', 'disk', 'clock', 'registry'];
const input = like<Input>(isInput, 'an input');
const fault = like<Input>((value) => isInput(value) && faults.includes(value.type), 'a fault');

const title = record({ ko: text(agendaLimits.title), en: text(agendaLimits.title) });
const agendaItem = record({
  kind: oneOf('lesson', 'talk', 'joining', 'pause'),
  title,
  minutes: whole(1, agendaLimits.minutes),
  folder: optional(folder),
  steps: optional(list(name, 50)),
  who: optional(oneOf('shown', 'everybody', 'pairs', 'teams')),
  asks: optional(list(record({ asks: paragraph, answer: paragraph }), 10)),
});

const teacherAction = variants({
  open: { steps: orNull(whole(0, 50)) },
  pause: { paused: boolean },
  lesson: { lesson: folder, title: optional(title) },
  agenda: { items: list(agendaItem, agendaLimits.items), at: whole(0, agendaLimits.items), since: optional(count) },
  shift: { shift: orNull(shiftId), minutes: optional(whole(1, maxExamMinutes)), since: optional(time) },
  lower: {},
  hint: { text: text(2000) },
  message: { text: text(2000) },
  fault: { input: fault },
  input: { input },
  look: { learner: orNull(short) },
  ask: {},
} satisfies { readonly [K in TeacherAction['type']]: Fields });

/** What a teacher does, and the learners that it is for; undefined: the whole class. */
export const actionFields = { deed: teacherAction, to: optional(list(text(20), 500)) };
