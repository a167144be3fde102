import { second, type Co } from '../../sim/index.ts';
import { TypedRegExp } from '../../text/regex.ts';
import { strftime } from '../../text/strftime.ts';
import { Failure } from '../shared/options.ts';
import type { Expr } from './parser.ts';
import { sprintf } from './printf.ts';
import { regexOf, type Runtime } from './runtime.ts';
import { squareRoot, toNumber, type Value } from './values.ts';

/** One call. Its arguments are evaluated when the function reads them. */
interface Call {
  readonly awk: Runtime;
  readonly name: string;
  readonly args: readonly Expr[];
  /** An argument as text; without one, the record. */
  readonly text: (at: number) => Co<string>;
  /** An argument as a number; without one, 0. */
  readonly number: (at: number) => Co<number>;
}

type Builtin = (call: Call) => Co<Value>;

const RECORD: Expr = { t: 'field', of: { t: 'num', value: 0 } };

function* regexAt({ awk, args }: Call, at: number): Co<RegExp> {
  return yield* regexOf(awk, args[at] ?? RECORD);
}

/** `sub` and `gsub`: `&` in the replacement stands for the matched text. */
function* substitute(call: Call): Co<Value> {
  const { awk, name, args } = call;
  const regex = yield* regexAt(call, 0);
  const replacement = yield* call.text(1);
  const target = args[2] ?? RECORD;
  let count = 0;
  const parts = replacement.split(/(\\\\&|\\&|&)/).filter(Boolean);
  const text = awk.state.text(yield* awk.evaluate(target));
  const result = new TypedRegExp(regex.source, name === 'gsub' ? 'g' : '').replaceIn(text, ([whole]) => {
    count++;
    return parts.map((part) => (part === '&' ? whole : part.endsWith('&') ? '&' : part)).join('');
  });
  if (count > 0) yield* awk.assign(target, result);
  return count;
}

const builtins: Readonly<Record<string, Builtin>> = {
  *length({ awk: { state }, args: [first], text }) {
    const found = first?.t === 'var' ? state.find(first.name) : undefined;
    return found instanceof Map ? found.size : [...(yield* text(0))].length;
  },
  *substr({ args, text, number }) {
    const whole = [...(yield* text(0))];
    const start = Math.round(yield* number(1)) - 1;
    const length = args[2] ? Math.round(yield* number(2)) : Infinity;
    return whole.slice(Math.max(0, start), Math.max(0, start + length)).join('');
  },
  *index({ text }) {
    return (yield* text(0)).indexOf(yield* text(1)) + 1;
  },
  *split({ awk: { state }, args, text }) {
    const whole = yield* text(0);
    const [, into, by] = args;
    if (into?.t !== 'var') throw new Failure('split: second argument must be an array', 2);
    const separator = by?.t === 'regex' ? by.source : by ? yield* text(2) : state.textOf('FS');
    const parts = state.heap.count(state.split(whole, separator));
    const table = state.array(into.name);
    table.clear();
    parts.forEach((part, i) => table.set(String(i + 1), { input: part }));
    return parts.length;
  },
  sub: substitute,
  gsub: substitute,
  *match(call) {
    const found = (yield* regexAt(call, 1)).exec(yield* call.text(0));
    const start = found ? found.index + 1 : 0;
    call.awk.state.setGlobal('RSTART', start);
    call.awk.state.setGlobal('RLENGTH', found ? found[0].length : -1);
    return start;
  },
  *sprintf({ awk, args }) {
    const values: Value[] = [];
    for (const arg of args) values.push(yield* awk.evaluate(arg));
    return formatted(awk, values);
  },
  *tolower({ text }) {
    return (yield* text(0)).toLowerCase();
  },
  *toupper({ text }) {
    return (yield* text(0)).toUpperCase();
  },
  *int({ number }) {
    return Math.trunc(yield* number(0));
  },
  *sqrt({ number }) {
    return squareRoot(yield* number(0));
  },
  *rand({ awk: { self } }) {
    return self.chance.fraction('awk', String(self.hostPid));
  },
  // Random numbers always depend on the lab's seed, so this has no effect.
  *srand() {
    return 0;
  },
  *systime({ awk: { self } }) {
    return Math.floor(self.clock.now / second);
  },
  *strftime({ awk: { self }, args, text, number }) {
    return strftime(yield* text(0), args[1] ? (yield* number(1)) * second : self.clock.now);
  },
  *system({ awk: { self }, text }) {
    return (yield* self.wait(self.spawn({ argv: ['sh', '-c', yield* text(0)] }))).code;
  },
  *close({ awk: { files }, text }) {
    return yield* files.close(yield* text(0));
  },
  *fflush() {
    return 0;
  },
};

/** The output of `printf` and `sprintf` for a format and its values. */
export const formatted = ({ state }: Runtime, [format = '', ...values]: readonly Value[]): string =>
  sprintf(state.text(format), values, (value) => state.text(value));

/** Calls a built-in function of awk. */
export function* callBuiltin(awk: Runtime, { name, args }: Expr & { t: 'call' }): Co<Value> {
  const builtin = Object.hasOwn(builtins, name) ? builtins[name] : undefined;
  if (!builtin) throw new Failure(`function ${name} is not emulated`, 2);
  return yield* builtin({
    awk,
    name,
    args,
    *text(at) {
      const arg = args[at];
      return arg ? awk.state.text(yield* awk.evaluate(arg)) : awk.state.record;
    },
    *number(at) {
      const arg = args[at];
      return arg ? toNumber(yield* awk.evaluate(arg)) : 0;
    },
  });
}
