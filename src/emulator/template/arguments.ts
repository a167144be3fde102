import type { Type } from './functions.ts';
import type { TemplatePosition, Run } from './run.ts';
import { target, Typed, typeOf } from './values.ts';

/** Marks that a stage gets no value from a stage before it. */
export const nothing = Symbol('nothing');

/** A part of a stage: a constant, a path, a function, a pipeline in brackets. */
export interface Part extends TemplatePosition {
  /** Set for a literal, which can be checked against an argument's type without being evaluated. */
  readonly constant?: 'nil' | 'value';
  /** Set if the part cannot begin a stage that receives a value. */
  readonly inert?: boolean;
  /**
   * @param rest the parts after it, if it begins a stage
   * @param piped the value of the stage before
   */
  readonly value: (run: Run, rest: readonly Part[], piped: unknown) => unknown;
}

/** The value of a part as an argument of a type. */
export function argument(run: Run, part: Part, type: Type): unknown {
  if (part.constant === undefined || (part.constant === 'value' && type === 'any'))
    return accepted(run, part.value(run, [], nothing), type);
  run.reach(part);
  if (part.constant === 'nil') {
    if (type === 'string' || type === 'int') run.fail(`cannot assign nil to ${type}`);
    return undefined;
  }
  if (type === '[]string') run.fail(`can't handle ${part.shown} for arg of type ${type}`);
  const value = part.value(run, [], nothing);
  if (type === 'string' && typeof value !== 'string') run.fail(`expected string; found ${part.shown}`);
  if (type !== 'int' || typeof value === 'number') return value;
  // Go accepts a float without a fraction as an integer.
  const number = value instanceof Typed && value.type === 'float64' ? Number(value.json) : NaN;
  return Number.isInteger(number) ? number : run.fail(`expected integer; found ${part.shown}`);
}

/** Returns the value if it has the type; otherwise fails. */
export function accepted(run: Run, value: unknown, type: Type): unknown {
  if (type === 'any') return value;
  if (value === undefined || value === null)
    return type === '[]string' ? [] : run.fail(`invalid value; expected ${type}`);
  if (typeOf(value) === type) return value;
  const pointed = target(value);
  if (pointed !== undefined && typeOf(pointed) === type) return pointed;
  return run.fail(`wrong type for value; expected ${type}; got ${typeOf(value)}`);
}
