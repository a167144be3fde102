import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';

/* baseline.json: what each recording scored with the first seed, and which other seeds it needed. */

/** By recording number. */
export type Baseline = Readonly<Record<string, { readonly matching: number; readonly otherSeeds: readonly number[] }>>;

const path = join(import.meta.dirname, 'baseline.json');

export const readBaseline = (): Baseline => JSON.parse(readFileSync(path, 'utf8')) as Baseline;

/** Writes one line for each recording, as Prettier does. */
export function writeBaseline(baseline: Baseline): void {
  const lines = Object.entries(baseline).map(
    ([number, { matching, otherSeeds }]) =>
      `  "${number}": { "matching": ${matching}, "otherSeeds": [${otherSeeds.join(', ')}] }`,
  );
  writeFileSync(path, `{\n${lines.sort().join(',\n')}\n}\n`);
}

/**
 * The recordings that lost matching steps, as `09: from 47 to 45`, if the total fell. Losses that other recordings make
 * up for are what chance does. Recordings that only one side has don't count.
 */
export function regressions(before: Baseline, after: Baseline): string[] {
  const pairs = Object.entries(after).flatMap(([number, { matching: to }]) => {
    const from = before[number]?.matching;
    return from === undefined ? [] : [{ number, from, to }];
  });
  if (pairs.reduce((sum, { from, to }) => sum + to - from, 0) >= 0) return [];
  return pairs.filter(({ from, to }) => to < from).map(({ number, from, to }) => `${number}: from ${from} to ${to}`);
}
