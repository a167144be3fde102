import { checkSteps, listLength } from '../../../sim/index.ts';
import { TypedRegExp } from '../../../text/regex.ts';
import { made, type Found, type Run } from '../evaluate.ts';
import { described, JqError, operations, type Json } from '../values.ts';
import { argument, asText, choices, type Functions } from './native.ts';

/* jq's functions with regular expressions. Those of Oniguruma are similar enough to JavaScript's. */

function expression(source: Json, flags: string): RegExp {
  const text = asText(source, `${described(source)} cannot be matched, as it is not a string`);
  const letters = ['g', 'u', ...(flags.includes('i') ? ['i'] : []), ...(flags.includes('s') ? ['s'] : [])].join('');
  try {
    return new TypedRegExp(flags.includes('x') ? text.replace(/\s+|#.*$/gm, '') : text, letters);
  } catch {
    throw new JqError(`${text} (at offset 0) is not a valid regex`);
  }
}

interface Search {
  readonly text: string;
  readonly matches: readonly RegExpExecArray[];
}

/** The properties of a search function. */
interface SearchOptions {
  /** The index of the argument with flags; undefined if the function has none. */
  readonly flagsAt?: number;
  /** Whether it finds every match, as with the flag `g`. */
  readonly every?: boolean;
}

/** Searches the input for each combination of a pattern, which may be `[pattern, flags]`, and flags. */
const searching =
  (use: (search: Search, args: readonly Run[]) => Iterable<Found>, { flagsAt, every = false }: SearchOptions = {}) =>
  (input: Found, args: readonly Run[]): Iterable<Found> =>
    choices(
      [argument(args), ...(flagsAt === undefined ? [] : [argument(args, flagsAt)])],
      input,
      ([pattern = null, given = null]) => {
        const text = asText(input.value, `${described(input.value)} cannot be matched, as it is not a string`);
        const [source = null, flags = given] = Array.isArray(pattern) ? (pattern as Json[]) : [pattern];
        const letters = typeof flags === 'string' ? flags : '';
        const matches: RegExpExecArray[] = [];
        for (const found of text.matchAll(expression(source, letters))) {
          listLength(matches.push(found));
          if (!every && !letters.includes('g')) break;
        }
        return use({ text, matches }, args);
      },
    );

const captures = (match: RegExpExecArray): Json =>
  match.slice(1).map((text: string | undefined, n) => ({
    offset: text === undefined ? -1 : match.index + match[0].indexOf(text),
    length: text?.length ?? 0,
    string: text ?? null,
    name: Object.entries(match.groups ?? {})[n]?.[0] ?? null,
  }));

/** The text that the named groups matched. */
const named = ({ groups = {} }: RegExpExecArray): Json =>
  Object.fromEntries(Object.entries(groups).map(([name, text]: [string, string | undefined]) => [name, text ?? null]));

const test = ({ matches }: Search): Found[] => [made(matches.length > 0)];

const match = ({ matches }: Search): Found[] =>
  matches.map((each) =>
    made({ offset: each.index, length: each[0].length, string: each[0], captures: captures(each) }),
  );

const capture = ({ matches }: Search): Found[] => matches.map((each) => made(named(each)));

const scan = ({ matches }: Search): Found[] =>
  matches.map((each) =>
    made(each.length > 1 ? each.slice(1).map((text: string | undefined) => text ?? null) : each[0]),
  );

function parts({ text, matches }: Search): string[] {
  const starts = [0, ...matches.map((each) => each.index + each[0].length)];
  return starts.map((start, n) => text.slice(start, matches[n]?.index));
}

const splits = (search: Search): Found[] => parts(search).map(made);

const stepsPerReplacement = 40;

/** Replaces every match by the filter's result for its named groups; returns a text for each combination of results. */
function* sub(search: Search, [, by]: readonly Run[]): Iterable<Found> {
  checkSteps(search.matches.length * stepsPerReplacement);
  const [before = '', ...after] = parts(search);
  const fresh = search.matches.map(
    (each): Run =>
      () =>
        by?.(made(named(each))) ?? [],
  );
  yield* choices(fresh, made(null), (texts) => [
    made(
      texts.reduce((done, text, n) => operations['+']?.(operations['+'](done, text), after[n] ?? '') ?? null, before),
    ),
  ]);
}

export const regexes: Functions = {
  'test/1': searching(test),
  'test/2': searching(test, { flagsAt: 1 }),
  'match/1': searching(match),
  'match/2': searching(match, { flagsAt: 1 }),
  'capture/1': searching(capture),
  'capture/2': searching(capture, { flagsAt: 1 }),
  'scan/1': searching(scan, { every: true }),
  'split/2': searching((search) => [made(parts(search))], { flagsAt: 1, every: true }),
  'splits/1': searching(splits, { every: true }),
  'splits/2': searching(splits, { flagsAt: 1, every: true }),
  'sub/2': searching(sub),
  'sub/3': searching(sub, { flagsAt: 2 }),
  'gsub/2': searching(sub, { every: true }),
  'gsub/3': searching(sub, { flagsAt: 2, every: true }),
};
