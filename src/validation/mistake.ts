import { fill } from '../i18n/text.ts';
import { nearest } from '../text/nearest.ts';
import { mistakes as english } from './words/en.ts';

/* A mistake in an author's file is data. It becomes a sentence only where it's shown, in the reader's language. */

export type MistakeWords = typeof english;

type Group = 'given' | 'wanted' | 'types' | 'others' | 'checks' | 'actions' | 'advice';
export type Code = { [G in Group]: `${G}.${keyof MistakeWords[G] & string}` }[Group];

/** A sentence or a part of one, with the values of its placeholders. */
export interface Phrase {
  readonly code: Code;
  readonly values?: Readonly<Record<string, string | number | Phrase>>;
}

export interface Flaw extends Phrase {
  /** For the codes of `wanted`: what the file has instead, if anything. */
  readonly given?: string | Phrase;
  readonly advice?: readonly Phrase[];
}

/** The keys and indexes that lead to a value. */
export type Path = readonly (string | number)[];

export interface Mistake extends Flaw {
  readonly path: Path;
  /** Where a syntax error is. Both count from 1. */
  readonly position?: { readonly line: number; readonly column: number };
}

export const phrase = (code: Code, values?: Phrase['values']): Phrase => ({ code, ...(values && { values }) });

export const quoted = (text: string): string => JSON.stringify(text.slice(0, 60));

/** Says what a value must be, and what it is instead. */
export function instead(wanted: Phrase, value: unknown): Flaw {
  if (value === undefined) return wanted;
  if (Array.isArray(value)) return { ...wanted, given: phrase(value.length > 0 ? 'given.a list' : 'given.emptyList') };
  if (typeof value === 'string') return { ...wanted, given: quoted(value) };
  const isLiteral = value === null || typeof value === 'number' || typeof value === 'boolean';
  return { ...wanted, given: isLiteral ? String(value) : phrase('given.an object') };
}

/** Advice with the known word that is closest to a mistyped one; empty if none is close. */
export function didYouMean(typed: unknown, known: readonly string[]): Phrase[] {
  const name = typeof typed === 'string' ? nearest(typed, known, { loose: true }) : undefined;
  return name === undefined ? [] : [phrase('advice.didYouMean', { name })];
}

function wordsFor({ code, values = {} }: Phrase, words: MistakeWords): string {
  const [group, key] = code.split('.') as [Group, never];
  const filled = Object.entries(values).map(([name, value]) => [name, textOf(value, words)] as const);
  return fill(words[group][key], Object.fromEntries(filled));
}

const textOf = <T extends string | number>(value: T | Phrase, words: MistakeWords): T | string =>
  typeof value === 'object' ? wordsFor(value, words) : value;

export const withPeriod = (sentence: string): string =>
  /\p{Sentence_Terminal}$/u.test(sentence) ? sentence : `${sentence}.`;

/** What is wrong, without the place. */
export function explain(flaw: Flaw, words = english): string {
  const { code, given, advice = [] } = flaw;
  let sentence = wordsFor(flaw, words);
  if (code.startsWith('wanted.')) {
    const template = given === undefined ? words.noValue : words.wrongValue;
    sentence = fill(template, { wanted: sentence, given: textOf(given ?? '', words) });
  }
  return advice.reduce((before, each) => `${withPeriod(before)} ${wordsFor(each, words)}`, sentence);
}

/** The keys of these fields are an author's own names. */
const dictionaries: readonly unknown[] = ['images', 'logins', 'answers'];

/** A path as JavaScript writes it: `steps[0].title`, `images["shop"].port`. */
export const placeOf = (path: Path): string =>
  path
    .map((key, i) =>
      typeof key === 'string' && /^[\w-]+$/.test(key) && !dictionaries.includes(path[i - 1])
        ? `${i > 0 ? '.' : ''}${key}`
        : `[${JSON.stringify(key)}]`,
    )
    .join('');

/**
 * A mistake of an exercise with its place: `hosts: must be …`.
 * @param inWords names a place such as `steps[0].title` in another way
 */
export function mistakeLine(mistake: Mistake, words = english, inWords = (place: string) => place): string {
  const place = mistake.position ? fill(words.line, mistake.position) : inWords(placeOf(mistake.path));
  return `${place || words.exercise}: ${explain(mistake, words)}`;
}
