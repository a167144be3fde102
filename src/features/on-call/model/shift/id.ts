import { difficulties, generatorVersion, maxSeed, type IncidentIdProblem } from '../id.ts';

/* What defines a shift: several incidents in a row, as an exam. Pages import this file without the generator. */

/** A `mixed` shift starts with easy incidents and ends with hard ones. */
export const shiftLevels = [...difficulties, 'mixed'] as const;
export type ShiftLevel = (typeof shiftLevels)[number];

/** The fewest and the most incidents in a shift. */
export const shiftLengths = { min: 2, max: 6 } as const;

export interface ShiftId {
  /** The version of the incident generator. */
  readonly version: number;
  readonly level: ShiftLevel;
  readonly length: number;
  readonly seed: number;
}

/** The ID as it appears in addresses and files: `1-medium-3-4127` is shift 4127, with three medium incidents. */
export const formatShiftId = ({ version, level, length, seed }: ShiftId): string =>
  `${version}-${level}-${length}-${seed}`;

/** The address of a shift, relative to the folder of a language. */
export const shiftPath = (shift: string): string => `on-call/#shift=${shift}`;

/** Reads an ID. Case, surrounding spaces and punctuation that a chat program took into the link are ignored. */
export function parseShiftId(text: string): ShiftId | IncidentIdProblem {
  const [, ...parts] = /^(\d{1,4})-([a-z]+)-(\d{1,2})-(\d{1,9})[\s.,;:!?)>\]]*$/.exec(text.trim().toLowerCase()) ?? [];
  const [version, length, seed] = [Number(parts[0]), Number(parts[2]), Number(parts[3])];
  if (version > generatorVersion) return 'newer';
  const level = shiftLevels.find((known) => known === parts[1]);
  const isInRange =
    version >= 1 && length >= shiftLengths.min && length <= shiftLengths.max && seed >= 1 && seed <= maxSeed;
  return level && isInRange ? { version, level, length, seed } : 'malformed';
}
