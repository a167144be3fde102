import type { LabHeader, Script } from '../lab/index.ts';
import {
  anything,
  count,
  like,
  matching,
  optional,
  read,
  record,
  text,
  type Mistake,
  type Read,
} from '../lab/script/schema.ts';
import { isHeader } from '../lab/script/valid-header.ts';
import { DamagedError, Reader, Writer } from './bytes.ts';
import { jsonFrom, readLines, writeLines } from './line-bytes.ts';
import { poster as posterSchema, type Poster } from './poster.ts';
import { sharedTest, type SharedTest } from './shared-test.ts';

/** What a link or a file holds: a lab as it was at some instant. */
export interface SharedLab {
  readonly script: Script;
  /** The lab's time when it was shared, microseconds since the Unix epoch. */
  readonly until: number;
  /** The name that it had in the playground. */
  readonly name?: string;
  /** The lesson that it was made in. */
  readonly lesson?: string;
  /** The exercise that it was made in, as JSON text. */
  readonly exercise?: string;
  /** What the cluster looked like when it was shared. */
  readonly poster?: Poster;
  /** The result of the drill that its script ends with. A report card has all of a test's results, and an empty script. */
  readonly test?: SharedTest;
}

const head = record({
  lab: like<LabHeader>(isHeader, 'a cluster'),
  /** Microseconds from the lab's start to the time at which it was shared. */
  until: count,
  name: optional(text()),
  lesson: optional(matching(/^[a-z\d-]{1,60}$/, 'the name of a lesson')),
  exercise: optional(text()),
  /** These two are read separately, so that a lab opens even if they can't be shown. */
  poster: optional(anything),
  test: optional(anything),
});

/** Encodes a lab as bytes: docs/reference/sharing.md describes the format. */
export function scriptToBytes(lab: SharedLab): Uint8Array<ArrayBuffer> {
  const { script, until, name, lesson, exercise, poster, test } = lab;
  const { header, lines } = script;
  const out = new Writer();
  const first: Read<typeof head> = {
    lab: header,
    until: until - header.start,
    ...(name === undefined ? {} : { name }),
    ...(lesson === undefined ? {} : { lesson }),
    ...(exercise === undefined ? {} : { exercise }),
    ...(poster === undefined ? {} : { poster }),
    ...(test === undefined ? {} : { test }),
  };
  out.text(JSON.stringify(first));
  writeLines(out, lines, header.start);
  return out.bytes;
}

/** @throws DamagedError if the bytes are not a lab, SharingError if it has more than `maxLines` inputs */
export function scriptFromBytes(bytes: Uint8Array, maxLines: number): SharedLab {
  const from = new Reader(bytes);
  const { lab, until, poster: given, test: results, ...madeIn } = headFrom(from);
  const poster = read(posterSchema, given);
  const test = read(sharedTest, results);
  const lines = readLines(from, lab.start, 0, maxLines);
  if (from.remaining > 0) throw new DamagedError('Something follows its end.');
  return {
    script: { header: lab, lines },
    until: Math.max(lines.at(-1)?.at ?? 0, lab.start + until),
    ...madeIn,
    ...(poster ? { poster } : {}),
    ...(test ? { test } : {}),
  };
}

function headFrom(from: Reader): Read<typeof head> {
  const mistakes: Mistake[] = [];
  const found = head(jsonFrom(from), '', mistakes);
  for (const { place, what } of mistakes) throw new DamagedError(`${place || 'Its head'} ${what}.`);
  return found;
}
