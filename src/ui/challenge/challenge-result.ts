import * as z from 'zod/mini';
import type { Day } from '../../client/storage/review-history.ts';
import { read } from '../../validation/read.ts';
import { number, type Schema } from '../../validation/schemas.ts';
import { fill } from '../words/index.ts';
import { inCourse } from '../storage/course-storage.ts';
import { localStore } from '../storage/safe-store.ts';

/** How a learner solved a challenge, as the browser stores it. */
export interface ChallengeResult {
  /** Virtual microseconds from the broken start to the solution. */
  readonly took: number;
  readonly commands: readonly { readonly host: string; readonly command: string }[];
  /** When it was solved last. Results from before 2.1.0 lack it. */
  readonly day?: Day;
}

/** The key of a challenge's result in localStorage. */
export const resultKey = (challenge: string): string => `swarmbox:challenge:${challenge}`;

const result: Schema<ChallengeResult> = z.object({
  took: number(0, Infinity),
  commands: z.array(z.object({ host: z.string(), command: z.string() })),
  day: z.exactOptional(z.string()),
});

/** A stored value as a result; undefined if it is invalid. */
export const asResult = (stored: unknown): ChallengeResult | undefined => read(result, stored);

/** Reads a result from the browser's storage; undefined where there is none, or it is invalid. */
export function readResult(key: string): ChallengeResult | undefined {
  return localStore.readJson(inCourse(key), asResult);
}

/** A span of virtual time (microseconds) in words such as `{m} min {s} s`. */
export function inMinutes(micros: number, words: string): string {
  const seconds = Math.round(micros / 1_000_000);
  return fill(words, { m: Math.floor(seconds / 60), s: seconds % 60 });
}
