import { bounded } from '../sim/index.ts';
import { accepted, argument, nothing, type Part } from './arguments.ts';
import { fieldOf } from './fields.ts';
import { builtins, type Type } from './functions.ts';
import type { TemplatePosition, Run, Variable } from './run.ts';
import { textOf, truth, typeOf } from './values.ts';

function refuseArguments(run: Run, shown: string, rest: readonly Part[], piped: unknown): void {
  if (rest.length > 0 || piped !== nothing) run.fail(`can't give argument to non-function ${shown}`);
}

export function dot(at: number): Part {
  const part: Part = {
    at,
    shown: '.',
    inert: true,
    value: (run, rest, piped) => {
      run.reach(part);
      refuseArguments(run, '.', rest, piped);
      return run.dot;
    },
  };
  return part;
}

/** @param value undefined for nil */
export function constant(at: number, shown: string, value?: unknown): Part {
  const part: Part = {
    at,
    shown,
    constant: value === undefined ? 'nil' : 'value',
    inert: true,
    value: (run, rest, piped) => {
      run.reach(part);
      refuseArguments(run, shown, rest, piped);
      if (value === undefined) run.fail('nil is not a command');
      if (typeof value === 'bigint' && value >= 2n ** 63n) run.fail(`${shown} overflows int`);
      return value;
    },
  };
  return part;
}

/** A variable, perhaps with fields: `$x.Name`. */
export function variable(at: number, of: Variable, names: readonly string[]): Part {
  const part: Part = {
    // Errors give the position of the first field.
    at: names.length > 0 ? at + of.name.length : at,
    shown: [of.name, ...names].join('.'),
    value: (run, rest, piped) => {
      run.reach(part);
      const value = run.valueOf(of);
      if (names.length === 0) refuseArguments(run, part.shown, rest, piped);
      return follow(run, value, names, rest, piped);
    },
  };
  return part;
}

/** Fields of `.`: `.Spec.Name`. */
export function path(at: number, names: readonly string[]): Part {
  const part: Part = {
    // Errors give the position of the second field, if there is one.
    at: names.length > 1 ? at + 1 + (names[0] ?? '').length : at,
    shown: names.map((name) => `.${name}`).join(''),
    value: (run, rest, piped) => {
      run.reach(part);
      return follow(run, run.dot, names, rest, piped);
    },
  };
  return part;
}

/** Fields of what a function or a pipeline returns: `(index .Ports 0).TargetPort`. */
export const fieldsOfPart = (owner: Part, names: readonly string[]): Part => ({
  at: owner.at,
  shown: owner.shown + names.map((name) => `.${name}`).join(''),
  value: (run, rest, piped) => follow(run, owner.value(run, [], nothing), names, rest, piped),
});

function follow(run: Run, start: unknown, names: readonly string[], rest: readonly Part[], piped: unknown): unknown {
  let value = start;
  names.forEach((name, i) => {
    const last = i === names.length - 1;
    value = fieldOf(run, value, name, last ? rest : [], last ? piped : nothing);
  });
  return value;
}

export function functionCall(at: number, name: string): Part {
  const part: Part = {
    at,
    shown: name,
    value: (run, rest, piped) => {
      run.reach(part);
      const { takes, more, call } = run.options.functions[name] ?? builtins[name]!;
      const count = rest.length + (piped === nothing ? 0 : 1);
      if (more === undefined ? count !== takes.length : count < takes.length) {
        const [least, got] = more === undefined ? ['', count] : ['at least ', rest.length];
        run.fail(`wrong number of args for ${name}: want ${least}${takes.length} got ${got}`);
      }
      const typeAt = (i: number): Type => takes[i] ?? more ?? 'any';
      const values: unknown[] = [];
      for (const [i, each] of rest.entries()) {
        values.push(argument(run, each, typeAt(i)));
        // `and` and `or` stop at the first argument that decides the result.
        if ((name === 'and' || name === 'or') && truth(values[i]) === (name === 'or')) return values[i];
      }
      if (piped !== nothing) values.push(accepted(run, piped, typeAt(rest.length)));
      if (name === 'and' || name === 'or') return values.at(-1);
      try {
        if (name === 'call') throw new Error(uncallable(rest[0]?.shown ?? textOf(piped), values[0]));
        const result = call(...values);
        if (typeof result === 'string') run.spend(bounded(result).length >> 4);
        return result;
      } catch (error) {
        run.reach({ at, shown: [part, ...rest].map((each) => each.shown).join(' ') });
        return run.fail(`error calling ${name}: ${(error as Error).message}`);
      }
    },
  };
  return part;
}

/** Why `call` fails: no value is a function. */
const uncallable = (shown: string, value: unknown): string =>
  value === undefined || value === null ? 'call of nil' : `non-function ${shown} of type ${typeOf(value)}`;

/** Several parts in brackets. */
export const bracketed = (inner: TemplatePosition, value: (run: Run) => unknown): Part => ({
  at: inner.at,
  shown: `(${inner.shown})`,
  value: (run, rest, piped) => {
    refuseArguments(run, inner.shown, rest, piped);
    return value(run);
  },
});
