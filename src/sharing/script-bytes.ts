import * as z from 'zod/mini';
import type { LabHeader, Script } from '../lab/index.ts';
import { count, matches, read } from '../validation/read.ts';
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

const head = z.object({
  lab: z.custom<LabHeader>(isHeader),
  /** Microseconds from the lab's start to the time at which it was shared. */
  until: count,
  name: z.exactOptional(z.string()),
  lesson: z.exactOptional(matches(/^[a-z\d-]{1,60}$/)),
  exercise: z.exactOptional(z.string()),
  /** These two are read separately, so that a lab opens even if they can't be shown. */
  poster: z.exactOptional(z.unknown()),
  test: z.exactOptional(z.unknown()),
});

/** Encodes a lab as bytes: docs/reference/sharing.md describes the format. */
export function scriptToBytes(lab: SharedLab): Uint8Array<ArrayBuffer> {
  const { script, until, name, lesson, exercise, poster, test } = lab;
  const { header, lines } = script;
  const out = new Writer();
  const first: z.infer<typeof head> = {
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

function headFrom(from: Reader): z.infer<typeof head> {
  const { data, error } = head.safeParse(jsonFrom(from));
  if (error) throw new DamagedError(`Its ${String(error.issues[0]?.path[0] ?? 'head')} is missing or invalid.`);
  return data;
}
