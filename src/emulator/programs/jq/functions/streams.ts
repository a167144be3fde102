import { OverLimit } from '../../../sim/index.ts';
import { Failure } from '../../shared/options.ts';
import { each, into, made, pathsOf, recurse, type Found, type Run } from '../evaluate.ts';
import { type PathSegment } from '../paths.ts';
import { compare, truthy, typeOf, type Json, type Kind } from '../values.ts';
import { argument, asNumber, choices, passing, type Functions } from './native.ts';

/* jq's functions that select from the results of filters, or repeat filters. Selected values keep their paths. */

/** An outcome for a value: a result, or further values to explore before all others. */
type Exploration = { readonly result: Found } | { readonly next: Iterable<Found> };

/** Each level keeps a few kilobytes of suspended generators. */
const DEEPEST = 30_000;

/** Explores a value and all that follow from it, depth first. This is endless if `look` always finds more. */
function* explore(start: Found, look: (found: Found) => Iterable<Exploration>): Iterable<Found> {
  function* outcomes(all: Iterable<Found>): Iterator<Exploration, undefined> {
    for (const found of all) yield* look(found);
  }
  // An explicit stack, because programs nest deeper than JavaScript calls may.
  const open = [outcomes([start])];
  for (let top = open.at(-1); top; top = open.at(-1)) {
    const outcome = top.next().value;
    if (!outcome) open.pop();
    else if ('result' in outcome) yield outcome.result;
    else if (open.push(outcomes(outcome.next)) > DEEPEST) throw new OverLimit('depth');
  }
}

function* allPassing(all: Iterable<Found>, test: Run): Iterable<Found> {
  for (const found of all) yield* passing(found, test);
}

const loops: Functions = {
  'recurse/0': recurse,
  'recurse/1': (input, args) => explore(input, (found) => [{ result: found }, { next: argument(args)(found) }]),
  'recurse/2': (input, args) =>
    explore(input, (found) => [{ result: found }, { next: allPassing(argument(args)(found), argument(args, 1)) }]),
  'while/2': (input, args) =>
    explore(input, function* (found) {
      for (const still of passing(found, argument(args))) {
        yield { result: still };
        yield { next: argument(args, 1)(still) };
      }
    }),
  'until/2': (input, args) =>
    explore(input, function* (found) {
      for (const { value } of argument(args)(found))
        yield truthy(value) ? { result: found } : { next: argument(args, 1)(found) };
    }),
  *'repeat/1'(input, args) {
    for (;;) yield* argument(args)(input);
  },
};

/** The first `count` results of a filter, none if `count` is below one. */
function* limit(all: Iterable<Found>, count: number): Iterable<Found> {
  if (count <= 0) return;
  let left = count;
  for (const found of all) {
    yield found;
    if (--left <= 0) return;
  }
}

const last = (all: Iterable<Found>): Found[] => [...all].slice(-1);

const parts: Functions = {
  'empty/0': () => [],
  'first/0': (input) => [into(input, 0)],
  'first/1': (input, args) => limit(argument(args)(input), 1),
  'last/0': (input) => [into(input, -1)],
  'last/1': (input, args) => last(argument(args)(input)),
  'nth/1': (input, args) => choices(args, input, ([at = null]) => [into(input, at)]),
  // If there are fewer results, jq 1.6 returns the last one.
  'nth/2': (input, args) =>
    choices(args.slice(0, 1), input, ([at = null]) => last(limit(argument(args, 1)(input), asNumber(at) + 1))),
  'limit/2': (input, args) =>
    choices(args.slice(0, 1), input, ([count = null]) => limit(argument(args, 1)(input), asNumber(count))),
  'halt/0': () => {
    throw new Failure('', 0);
  },
};

function* range(from: number, to: number, by = 1): Iterable<Found> {
  if (by !== 0) for (let n = from; by > 0 ? n < to : n > to; n += by) yield made(n);
}

const ranges: Functions = {
  'range/1': (input, args) => choices(args, input, ([to]) => range(0, to as number)),
  'range/2': (input, args) => choices(args, input, ([from, to]) => range(from as number, to as number)),
  'range/3': (input, args) =>
    choices(args, input, ([from, to, by]) => range(from as number, to as number, by as number)),
};

/** Whether a test has the result `wanted` for any of the values. It reads only as many values as needed. */
function gives(all: Iterable<Found>, test: Run, wanted: boolean): boolean {
  for (const found of all) for (const { value } of test(found)) if (truthy(value) === wanted) return true;
  return false;
}

const itself: Run = (found) => [found];

function isAmong(value: Json, all: Iterable<Found>): boolean {
  for (const found of all) if (compare(found.value, value) === 0) return true;
  return false;
}

const questions: Functions = {
  'any/0': (input) => [made(gives(each(input), itself, true))],
  'any/1': (input, args) => [made(gives(each(input), argument(args), true))],
  'any/2': (input, args) => [made(gives(argument(args)(input), argument(args, 1), true))],
  'all/0': (input) => [made(!gives(each(input), itself, false))],
  'all/1': (input, args) => [made(!gives(each(input), argument(args), false))],
  'all/2': (input, args) => [made(!gives(argument(args)(input), argument(args, 1), false))],
  'isempty/1': (input, args) => [made([...limit(argument(args)(input), 1)].length === 0)],
  'IN/1': (input, args) => [made(isAmong(input.value, argument(args)(input)))],
  'IN/2': (input, args) => {
    for (const { value } of argument(args)(input)) if (isAmong(value, argument(args, 1)(input))) return [made(true)];
    return [made(false)];
  },
};

/** Functions that select values by type. */
const kinds: Readonly<Record<string, readonly Kind[]>> = {
  nulls: ['null'],
  booleans: ['boolean'],
  numbers: ['number'],
  strings: ['string'],
  arrays: ['array'],
  objects: ['object'],
  iterables: ['array', 'object'],
  scalars: ['null', 'boolean', 'number', 'string'],
  values: ['boolean', 'number', 'string', 'array', 'object'],
};

const only =
  (wanted: readonly Kind[]): Run =>
  (input) =>
    wanted.includes(typeOf(input.value)) ? [input] : [];

const filters: Functions = {
  'select/1': (input, args) => passing(input, argument(args)),
  ...Object.fromEntries(Object.entries(kinds).map(([name, wanted]) => [`${name}/0`, only(wanted)])),
};

/** The paths of all values inside a value that pass `test`. */
function* pathsInside({ value }: Found, test: Run): Iterable<Found> {
  const start: Found = { value, path: [] };
  for (const { path = [] } of allPassing(recurse(start), test)) if (path.length > 0) yield made(path);
}

const everywhere: Run = () => [made(true)];

const paths: Functions = {
  'path/1': (input, args) => pathsOf(argument(args), input.value).map((path) => made(path as Json)),
  'paths/0': (input) => pathsInside(input, everywhere),
  'paths/1': (input, args) => pathsInside(input, argument(args)),
  // Like jq's function, this omits null and false.
  'leaf_paths/0': (input) => pathsInside(input, only(kinds['scalars'] ?? [])),
  'getpath/1': (input, args) =>
    choices(args, input, ([path]) => [
      (path as readonly PathSegment[]).reduce<Found>(
        (found, step) =>
          found.value === null ? { value: null, path: found.path && [...found.path, step] } : into(found, step),
        input,
      ),
    ]),
};

export const streams = { ...loops, ...parts, ...ranges, ...questions, ...filters, ...paths };
