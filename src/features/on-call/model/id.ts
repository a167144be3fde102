/* What defines an incident. Pages import this file without the generator. */

export const difficulties = ['easy', 'medium', 'hard'] as const;
export type Difficulty = (typeof difficulties)[number];

/** The version of the generator that new incidents get. Earlier versions stay available: see `versions.ts`. */
export const generatorVersion = 2;

/** Seeds are whole numbers from 1 to this. Learners see the seed as the incident's number. */
export const maxSeed = 999_999;

/** From version 2 on, seeds that are this far apart have the same application and causes. The daily schedule uses that. */
export const mixtures = 5_000;

export interface IncidentId {
  readonly version: number;
  readonly difficulty: Difficulty;
  readonly seed: number;
}

/** The ID as it stands in addresses and files: `1-medium-4127`. */
export const formatIncidentId = ({ version, difficulty, seed }: IncidentId): string =>
  `${version}-${difficulty}-${seed}`;

/** `malformed`: the text isn't an incident's ID. `newer`: it comes from a later release. */
export type IncidentIdProblem = 'malformed' | 'newer';

/** Reads an ID. Case, surrounding spaces and punctuation that a chat program took into the link are ignored. */
export function parseIncidentId(text: string): IncidentId | IncidentIdProblem {
  const [, version, name, seed] = /^\s*(\d{1,4})-([a-z]+)-(\d{1,9})[\s.,;:!?)>\]]*$/.exec(text.toLowerCase()) ?? [];
  if (Number(version) > generatorVersion) return 'newer';
  const difficulty = difficulties.find((known) => known === name);
  if (!difficulty || Number(version) < 1 || Number(seed) < 1 || Number(seed) > maxSeed) return 'malformed';
  return { version: Number(version), difficulty, seed: Number(seed) };
}
