import { useState } from 'preact/hooks';
import * as z from 'zod/mini';
import type { OwnValue } from '../../sharing/private/index.ts';
import { read } from '../../validation/read.ts';
import { inCourse } from '../storage/course-storage.ts';
import { localStore } from '../storage/safe-store.ts';

/*
 * Remembers which values the person has agreed to share, so that each is asked about once. Only a salted checksum of 32
 * bits is stored, which countless other values have too.
 */

const key = (): string => inCourse('swarmbox:confirmed');
const record = z.object({ salt: z.string(), sums: z.array(z.number()) });
/** Beyond this many, the oldest are asked about again. */
const mostSums = 5_000;

/** Fires on the window when the confirmed values have changed. */
export const confirmedEvent = 'swarmbox:confirmed';

const stored = (): z.infer<typeof record> =>
  read(record, localStore.readJson(key())) ?? { salt: crypto.getRandomValues(new Uint32Array(2)).join(), sums: [] };

/** FNV-1a. Pages over plain http have no `crypto.subtle`. */
function sumOf(salt: string, { value }: OwnValue): number {
  let sum = 0x81_1c_9d_c5;
  for (const byte of new TextEncoder().encode(salt + value)) sum = Math.imul(sum ^ byte, 0x01_00_01_93);
  return sum >>> 0;
}

/** Keeps those of some values that haven't been confirmed. */
export type Unconfirmed = (found: readonly OwnValue[]) => OwnValue[];

/** Goes by what has been confirmed up to now. */
export function unconfirmed(): Unconfirmed {
  const { salt, sums } = stored();
  const known = new Set(sums);
  return (found) => found.filter((each) => !known.has(sumOf(salt, each)));
}

/** Goes by what had been confirmed when the component appeared, so that a question stays in view after its answer. */
export const useUnconfirmed = (): Unconfirmed => useState(unconfirmed)[0];

export function setConfirmed(values: readonly OwnValue[], isConfirmed: boolean): void {
  const { salt, sums } = stored();
  const these = new Set(values.map((each) => sumOf(salt, each)));
  const all = [...sums.filter((sum) => !these.has(sum)), ...(isConfirmed ? these : [])];
  localStore.writeJson(key(), { salt, sums: all.slice(-mostSums) });
  dispatchEvent(new Event(confirmedEvent));
}
