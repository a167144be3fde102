import { bounded, type Co } from '../../sim/index.ts';
import { Failure } from '../shared/options.ts';
import { callBuiltin } from './builtins.ts';
import type { Expr } from './parser.ts';
import { regexOf, type Runtime } from './runtime.ts';
import type { Scope } from './state.ts';
import { calculate, isNumber, Jump, toNumber, usesAsArray, type Value } from './values.ts';

/** Evaluates an expression, with its side effects. */
export function* evaluate(awk: Runtime, e: Expr): Co<Value> {
  const { state } = awk;
  switch (e.t) {
    case 'num':
    case 'str':
      return e.value;
    case 'regex':
      return Number(state.regex(e.source).test(state.record));
    case 'var':
      return state.get(e.name);
    case 'index': {
      const table = state.array(e.name);
      const key = yield* keyOf(awk, e.keys);
      const found = table.get(key);
      if (found === undefined) table.set(key, '');
      return found ?? '';
    }
    case 'field':
      return { input: state.field(toNumber(yield* evaluate(awk, e.of))) };
    case 'group': {
      const [only] = e.items;
      return e.items.length === 1 && only ? yield* evaluate(awk, only) : yield* keyOf(awk, e.items);
    }
    case 'assign': {
      const value = yield* evaluate(awk, e.value);
      if (e.op === '') return yield* assign(awk, e.to, value);
      return yield* assign(awk, e.to, calculate(e.op, toNumber(yield* evaluate(awk, e.to)), toNumber(value)));
    }
    case 'cond':
      return yield* evaluate(awk, state.isTrue(yield* evaluate(awk, e.test)) ? e.yes : e.no);
    case 'unary': {
      const value = yield* evaluate(awk, e.a);
      return e.op === '!' ? Number(!state.isTrue(value)) : e.op === '-' ? -toNumber(value) : toNumber(value);
    }
    case 'step': {
      const old = toNumber(yield* evaluate(awk, e.a));
      const next = old + (e.op === '++' ? 1 : -1);
      yield* assign(awk, e.a, next);
      return e.prefix ? next : old;
    }
    case 'in':
      return Number(state.array(e.name).has(yield* keyOf(awk, e.keys)));
    case 'binary':
      return yield* binary(awk, e);
    case 'getline':
      return yield* getline(awk, e);
    case 'call':
      return e.user ? yield* callFunction(awk, e) : state.heap.count(yield* callBuiltin(awk, e));
  }
}

/** The key of an array's item: several values are joined by SUBSEP. */
export function* keyOf(awk: Runtime, keys: readonly Expr[]): Co<string> {
  const parts: string[] = [];
  for (const key of keys) parts.push(awk.state.text(yield* evaluate(awk, key)));
  return awk.state.heap.count(parts.join(awk.state.textOf('SUBSEP')));
}

/** Sets a variable, an array's item or a field. */
export function* assign(awk: Runtime, to: Expr, value: Value): Co<Value> {
  const { state } = awk;
  if (to.t === 'var') state.set(to.name, value);
  else if (to.t === 'index') state.array(to.name).set(yield* keyOf(awk, to.keys), value);
  else if (to.t === 'field') state.setField(toNumber(yield* evaluate(awk, to.of)), state.text(value));
  return value;
}

function* binary(awk: Runtime, e: Expr & { t: 'binary' }): Co<Value> {
  const { state } = awk;
  const left = yield* evaluate(awk, e.a);
  if (e.op === '&&' || e.op === '||') {
    if (state.isTrue(left) === (e.op === '||')) return Number(e.op === '||');
    return Number(state.isTrue(yield* evaluate(awk, e.b)));
  }
  if (e.op === '~' || e.op === '!~') {
    const regex = yield* regexOf(awk, e.b);
    return Number(regex.test(state.text(left)) === (e.op === '~'));
  }
  const right = yield* evaluate(awk, e.b);
  if (e.op === 'concat') return bounded(state.text(left) + state.text(right));
  if (!/^[<>=!]/.test(e.op)) return calculate(e.op, toNumber(left), toNumber(right));
  const numeric =
    (isNumber(left) || left === '') && (isNumber(right) || right === '') && !(left === '' && right === '');
  const [x, y] = numeric ? [toNumber(left), toNumber(right)] : [state.text(left), state.text(right)];
  return Number({ '<': x < y, '<=': x <= y, '==': x === y, '!=': x !== y, '>': x > y, '>=': x >= y }[e.op]);
}

/** `getline`: 1 for a line, 0 at the end, -1 for a missing file. */
function* getline(awk: Runtime, e: Expr & { t: 'getline' }): Co<Value> {
  const from = e.file ?? e.command;
  let line: string | undefined;
  if (from) {
    const name = awk.state.text(yield* evaluate(awk, from));
    const reader = yield* awk.files.reader(name, e.command !== undefined);
    if (!reader) return -1;
    line = yield* reader.lines.next();
    if (line === undefined && reader.child) yield* awk.self.wait(reader.child);
  } else line = yield* awk.records.next();
  if (line === undefined) return 0;
  if (e.into) yield* assign(awk, e.into, { input: line });
  else awk.state.record = line;
  return 1;
}

/** Calls a function that the awk program defines. */
function* callFunction(awk: Runtime, e: Expr & { t: 'call' }): Co<Value> {
  const { state } = awk;
  const found = awk.functions.get(e.name);
  if (!found) throw new Failure(`function ${e.name} never defined`, 2);
  const parameters: Scope = new Map();
  for (const [i, name] of found.params.entries()) {
    const arg = e.args[i];
    // A plain name that is (or will be) an array is passed by reference.
    const known = arg?.t === 'var' ? state.find(arg.name) : undefined;
    if (known instanceof Map) parameters.set(name, known);
    else if (arg?.t === 'var' && known === undefined && usesAsArray(found.body, name))
      parameters.set(name, state.array(arg.name));
    else parameters.set(name, arg ? yield* evaluate(awk, arg) : '');
  }
  state.enter(parameters);
  try {
    yield* awk.execute(found.body);
  } catch (error) {
    if (!(error instanceof Jump) || error.kind !== 'return') throw error;
    return error.value;
  } finally {
    state.leave();
  }
  return '';
}
