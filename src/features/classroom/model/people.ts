import { cleanName, maxNameLength } from '../../../text/clean-name.ts';
import type { Identity } from './protocol.ts';

/* Messages about the people in a class. */

/** The most characters of a name, and of each detail in an `Identity`. */
export const personLimits = { name: maxNameLength, detail: 200 } as const;

export interface RosterPerson {
  readonly name: string;
  readonly identity: Identity;
}

/** What an import does with a person. `completed`: they're in the class, and get the details that they lack. */
export interface RosterOutcome {
  readonly status: 'new' | 'known' | 'completed' | 'removed';
  /** Their name in the class, which has a number if somebody else has the same one. */
  readonly name: string;
}

/** The tokens for the personal links that a teacher hands out, by the learner's ID. */
export type LinkTokens = Readonly<Record<string, string>>;

/** The same for all spellings of a name, such as "Ann Lee" and "LEE, Ann", or "김지우" and "김 지우". */
export const nameKey = (name: string): string =>
  cleanName(name, Infinity)
    .normalize('NFKC')
    .toLowerCase()
    .replace(/^([가-힣]+),/, '$1')
    .replace(/^([^,]+),([^,]+)$/, '$2$1')
    .replaceAll(' ', '');

/** A name as earlier releases stored it, if its owner had typed it. */
export const shortened = (name: string): string => cleanName(name, 24);

/** A name without the number that the second person with it has been given. */
export const unnumbered = (name: string): string => name.replace(/ \d+$/, '');
