import { checkSteps, type Budget } from '../../sim/index.ts';
import { Failure } from '../shared/options.ts';
import type { Filter, Pattern } from './parser.ts';
import { deletePaths, get, getPath, setPath, type PathSegment } from './paths.ts';
import type { Sizes } from './sizes.ts';
import { compare, isArray, isObject, JqError, operations, truthy, typeOf, type Json } from './values.ts';

/** A value and its path in the input; undefined if it was computed. */
export interface Found {
  readonly value: Json;
  readonly path: readonly PathSegment[] | undefined;
}

/** A filter, which returns any number of values for one input. */
export type Run = (input: Found) => Iterable<Found>;

/** A built-in function, written in TypeScript. */
export type Native = (input: Found, args: readonly Run[], scope: Scope) => Iterable<Found>;

interface Closure {
  readonly params: readonly string[];
  readonly body: Filter;
  readonly scope: Scope;
}

/** The names that a filter may use. Scopes are immutable; a new name creates a new scope. */
export interface Scope {
  readonly variables: ReadonlyMap<string, Json>;
  /** By name and number of arguments: `map/1`. */
  readonly functions: ReadonlyMap<string, Closure | Run>;
  readonly natives: Readonly<Record<string, Native>>;
  readonly budget: Budget;
  readonly sizes: Sizes;
}

export const made = (value: Json): Found => ({ value, path: undefined });

const pathOf = ({ value, path }: Found): readonly PathSegment[] => {
  if (!path) throw new JqError(`Invalid path expression with result ${JSON.stringify(value)}`);
  return path;
};

/** The paths of a filter's results in the input. */
export function pathsOf(run: Run, value: Json): (readonly PathSegment[])[] {
  const paths = Array.from(run({ value, path: [] }), pathOf);
  // Changing a value at one path copies its containers, which may have an item for each of the other paths.
  checkSteps(paths.length ** 2 / 100);
  return paths;
}

export const into = ({ value, path }: Found, step: Json | PathSegment): Found => ({
  value: get(value, step),
  path: path && [...path, step as PathSegment],
});

/** The items of an array or the values of an object. */
export function* each(found: Found): Iterable<Found> {
  const { value } = found;
  if (isArray(value)) for (const n of value.keys()) yield into(found, n);
  else if (isObject(value)) for (const key of Object.keys(value)) yield into(found, key);
  else
    throw new JqError(
      `Cannot iterate over ${typeOf(value)}${value === null ? ' (null)' : ` (${JSON.stringify(value)})`}`,
    );
}

/** A value, and everything inside it. */
export function* recurse(found: Found): Iterable<Found> {
  yield found;
  if (isArray(found.value) || isObject(found.value)) for (const inner of each(found)) yield* recurse(inner);
}

const withVariables = (scope: Scope, more: Iterable<readonly [string, Json]>): Scope => ({
  ...scope,
  variables: new Map([...scope.variables, ...more]),
});

function* bind(pattern: Pattern, value: Json, scope: Scope): Iterable<Scope> {
  if ('name' in pattern) yield withVariables(scope, [[pattern.name, value]]);
  else {
    const parts: readonly (readonly [Json | Filter, Pattern])[] =
      'items' in pattern ? pattern.items.map((item, n) => [n, item]) : pattern.fields;
    yield* (function* rest(n: number, within: Scope): Iterable<Scope> {
      const part = parts[n];
      if (!part) {
        yield within;
        return;
      }
      const [key, inner] = part;
      const keys =
        typeof key === 'number' ? [key] : [...evaluate(key as Filter, made(value), within)].map((found) => found.value);
      for (const step of keys) for (const next of bind(inner, get(value, step), within)) yield* rest(n + 1, next);
    })(0, scope);
  }
}

/** Runs a filter on a value (models jq's language, see its manual). Throws JqError, and Failure for unknown names. */
export function* evaluate(filter: Filter, input: Found, scope: Scope): Iterable<Found> {
  scope.budget.spend(2);
  for (const found of resultsOf(filter, input, scope)) {
    scope.budget.spend(2);
    scope.sizes.count(found.value);
    yield found;
  }
}

function* resultsOf(filter: Filter, input: Found, scope: Scope): Iterable<Found> {
  const run = (of: Filter, on = input): Iterable<Found> => evaluate(of, on, scope);
  switch (filter.is) {
    case 'identity':
      yield input;
      return;
    case 'recurse':
      yield* recurse(input);
      return;
    case 'literal':
      yield made(filter.value as Json);
      return;
    case 'variable': {
      const value = scope.variables.get(filter.name);
      if (value === undefined)
        throw new Failure(`error: ${filter.name} is not defined at <top-level>, line 1:\njq: 1 compile error`, 3);
      yield made(value);
      return;
    }
    case 'index':
      for (const of of run(filter.of)) for (const { value } of run(filter.by)) yield into(of, value);
      return;
    case 'slice':
      for (const of of run(filter.of))
        for (const end of filter.to ? run(filter.to) : [made(null)])
          for (const start of filter.from ? run(filter.from) : [made(null)])
            yield into(of, { start: start.value as number | null, end: end.value as number | null });
      return;
    case 'each':
      for (const of of run(filter.of)) yield* each(of);
      return;
    case 'pipe':
      for (const left of run(filter.left)) yield* run(filter.right, left);
      return;
    case 'comma':
      yield* run(filter.left);
      yield* run(filter.right);
      return;
    case 'and':
    case 'or':
      for (const left of run(filter.left))
        if (truthy(left.value) === (filter.is === 'or')) yield made(filter.is === 'or');
        else for (const right of run(filter.right)) yield made(truthy(right.value));
      return;
    case 'else':
      yield* otherwise(filter, input, scope);
      return;
    case 'binary':
      for (const right of run(filter.right))
        for (const left of run(filter.left)) yield made(operations[filter.op]?.(left.value, right.value) ?? null);
      return;
    case 'negate':
      for (const { value } of run(filter.of as Filter)) {
        if (typeof value !== 'number')
          throw new JqError(`${typeOf(value)} (${JSON.stringify(value)}) cannot be negated`);
        yield made(-value);
      }
      return;
    case 'array':
      yield made(filter.of ? Array.from(run(filter.of), ({ value }) => value) : []);
      return;
    case 'object':
      yield* objects(filter.entries, input, scope);
      return;
    case 'if':
      for (const { value } of run(filter.when)) yield* run(truthy(value) ? filter.then : filter.otherwise);
      return;
    case 'try':
      try {
        yield* run(filter.body);
      } catch (error) {
        if (!(error instanceof JqError)) throw error;
        if (filter.handler) yield* run(filter.handler, made(error.value));
      }
      return;
    case 'as':
      for (const { value } of run(filter.source))
        for (const inner of bind(filter.pattern, value, scope)) yield* evaluate(filter.body, input, inner);
      return;
    case 'reduce':
    case 'foreach':
      yield* fold(filter, input, scope);
      return;
    case 'assign':
      for (const { value } of run(filter.right))
        yield made(
          pathsOf((on) => run(filter.left, on), input.value).reduce(
            (all, path) => setPath(all, path, value),
            input.value,
          ),
        );
      return;
    case 'arithmetic':
      for (const { value } of run(filter.right))
        yield made(
          pathsOf((on) => run(filter.left, on), input.value).reduce((all, path) => {
            const old = getPath(all, path);
            const fresh =
              filter.op === '//' ? (truthy(old) ? old : value) : (operations[filter.op]?.(old, value) ?? null);
            return setPath(all, path, fresh);
          }, input.value),
        );
      return;
    case 'update':
      yield made(
        update(
          input.value,
          pathsOf((on) => run(filter.left, on), input.value),
          (value) => run(filter.right, made(value)),
        ),
      );
      return;
    case 'define': {
      const closure: { params: readonly string[]; body: Filter; scope: Scope } = { ...filter, scope };
      const inner = {
        ...scope,
        functions: new Map([...scope.functions, [`${filter.name}/${String(filter.params.length)}`, closure]]),
      };
      // The function may call itself.
      closure.scope = inner;
      yield* evaluate(filter.rest, input, inner);
      return;
    }
    case 'call':
      yield* call(filter.name, filter.args, input, scope);
      return;
    case 'text':
    case 'format':
      yield* formatted(filter, input, scope);
      return;
  }
}

function* otherwise({ left, right }: { left: Filter; right: Filter }, input: Found, scope: Scope): Iterable<Found> {
  let any = false;
  try {
    for (const found of evaluate(left, input, scope))
      if (truthy(found.value)) {
        any = true;
        yield found;
      }
  } catch (error) {
    if (!(error instanceof JqError)) throw error;
  }
  if (!any) yield* evaluate(right, input, scope);
}

function* objects(entries: readonly (readonly [Filter, Filter])[], input: Found, scope: Scope, n = 0): Iterable<Found> {
  const entry = entries[n];
  if (!entry) {
    yield made({});
    return;
  }
  for (const key of evaluate(entry[0], input, scope)) {
    if (typeof key.value !== 'string') throw new JqError(`Object keys must be strings`);
    for (const { value } of evaluate(entry[1], input, scope))
      for (const rest of objects(entries, input, scope, n + 1))
        yield made({ [key.value]: value, ...(rest.value as object) });
  }
}

function* fold(filter: Extract<Filter, { is: 'reduce' | 'foreach' }>, input: Found, scope: Scope): Iterable<Found> {
  for (const start of evaluate(filter.start, input, scope)) {
    let state = start;
    for (const { value } of evaluate(filter.source, input, scope))
      for (const inner of bind(filter.pattern, value, scope)) {
        let last: Found | undefined;
        for (const next of evaluate(filter.update, state, inner)) {
          last = next;
          if (filter.is === 'foreach') yield* filter.extract ? evaluate(filter.extract, next, inner) : [next];
        }
        state = last ?? made(null);
      }
    if (filter.is === 'reduce') yield state;
  }
}

/** `|=`: replaces the value at each path by the first result, or deletes it if there is none. */
export function update(
  of: Json,
  paths: readonly (readonly PathSegment[])[],
  run: (value: Json) => Iterable<Found>,
): Json {
  let all = of;
  const gone: (readonly PathSegment[])[] = [];
  for (const path of paths) {
    const [first] = run(getPath(all, path));
    if (first) all = setPath(all, path, first.value);
    else gone.push(path);
  }
  return deletePaths(all, gone, compare);
}

function* call(name: string, args: readonly Filter[], input: Found, scope: Scope): Iterable<Found> {
  const key = `${name}/${String(args.length)}`;
  const runs = args.map(
    (arg): Run =>
      (on) =>
        evaluate(arg, on, scope),
  );
  const found = scope.functions.get(key);
  if (typeof found === 'function') yield* found(input);
  else if (found) yield* enter(found, runs, input);
  else {
    const native = Object.hasOwn(scope.natives, key) ? scope.natives[key] : undefined;
    if (!native) throw new Failure(`error: ${key} is not defined at <top-level>, line 1:\njq: 1 compile error`, 3);
    yield* native(input, runs, scope);
  }
}

/** Calls a defined function, once for each value of its parameters with a `$`. */
function* enter(
  { params, body, scope }: Closure,
  runs: readonly Run[],
  input: Found,
  n = 0,
  inner = scope,
): Iterable<Found> {
  const [param, run] = [params[n], runs[n]];
  if (param === undefined || !run) {
    yield* evaluate(body, input, inner);
    return;
  }
  const plain = param.replace(/^\$/, '');
  const named = (as: Run): Scope => ({ ...inner, functions: new Map([...inner.functions, [`${plain}/0`, as]]) });
  if (plain === param) yield* enter({ params, body, scope }, runs, input, n + 1, named(run));
  else
    for (const { value } of run(input))
      yield* enter(
        { params, body, scope },
        runs,
        input,
        n + 1,
        withVariables(
          named(() => [made(value)]),
          [[param, value]],
        ),
      );
}

function* formatted(filter: Extract<Filter, { is: 'text' | 'format' }>, input: Found, scope: Scope): Iterable<Found> {
  const name = filter.is === 'format' ? filter.name : (filter.format ?? '@text');
  const native = scope.natives[name];
  if (!native)
    throw new Failure(`error: ${name.slice(1)} is not a valid format at <top-level>, line 1:\njq: 1 compile error`, 3);
  if (filter.is === 'format') {
    yield* native(input, [], scope);
    return;
  }
  const { texts, parts } = filter;
  yield* (function* rest(n: number): Iterable<Found> {
    const part = parts[n];
    if (!part) {
      yield made(texts[n] ?? '');
      return;
    }
    for (const found of evaluate(part, input, scope))
      for (const { value } of native(found, [], scope))
        for (const tail of rest(n + 1)) yield made(`${texts[n] ?? ''}${value as string}${tail.value as string}`);
  })(0);
}
