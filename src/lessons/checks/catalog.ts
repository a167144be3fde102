import type { CheckDefinition, Sentences } from './define.ts';
import { combinationWords } from './definitions/combinations.ts';
import { drillWords } from './definitions/drills.ts';
import * as library from './definitions/index.ts';
import { sharedMessages, sharedTerms } from './shared/sentences.ts';

/** Every check that authors can write, sorted by its kind. */
export const definitions: readonly CheckDefinition[] = Object.values<object>(library)
  .filter((each): each is CheckDefinition => 'kind' in each)
  .sort((a, b) => (a.kind < b.kind ? -1 : 1));

type Group = 'goals' | 'messages' | 'terms';

/** The sentences of one group, in one table for each place that defines some. */
export const sentenceTables = (group: Group): Sentences[] =>
  [{ messages: sharedMessages, terms: sharedTerms }, combinationWords, drillWords, ...definitions].map(
    (each: Partial<Record<Group, Sentences>>) => each[group] ?? {},
  );

export const allSentences = (group: Group): Sentences =>
  Object.fromEntries(sentenceTables(group).flatMap((table) => Object.entries(table)));
