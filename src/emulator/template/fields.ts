import { accepted, argument, nothing, type Part } from './arguments.ts';
import type { Run } from './run.ts';
import { Pointer, Struct, Typed, typeOf } from './values.ts';

/** A field that takes an argument, as `.Label "x"` does. */
type Method = (name: unknown) => unknown;

const isMap = (value: unknown): value is Readonly<Record<string, unknown>> =>
  typeof value === 'object' && value !== null && !Array.isArray(value) && !(value instanceof Typed);

/**
 * The field of a value, or a map's entry.
 *
 * @param rest arguments for the field, as in `.Label "x"`
 * @param piped the value of the stage before, which is an argument too
 */
export function fieldOf(run: Run, owner: unknown, name: string, rest: readonly Part[], piped: unknown): unknown {
  const { missingKey, isUntyped, hasField } = run.options;
  if (owner === undefined || owner === null)
    return missingKey === 'error' ? run.fail(`nil data; no entry for key ${JSON.stringify(name)}`) : undefined;
  const value = owner instanceof Pointer ? owner.to : owner;
  if (owner instanceof Pointer && value === undefined && hasField?.(owner.type.slice(1), name))
    run.fail(`nil pointer evaluating ${owner.type}.${name}`);
  const count = rest.length + (piped === nothing ? 0 : 1);
  if (value instanceof Struct ? value.fields.has(name) : isMap(value) && Object.hasOwn(value, name)) {
    const found = value instanceof Struct ? value.fields.get(name) : (value as Readonly<Record<string, unknown>>)[name];
    if (typeof found === 'function') {
      if (count !== 1) run.fail(`wrong number of args for ${name}: want 1 got ${count}`);
      const [given] = rest;
      return (found as Method)(given ? argument(run, given, 'string') : accepted(run, piped, 'string'));
    }
    if (count === 0) return found;
    if (!(value instanceof Struct)) run.fail(`${name} is not a method but has arguments`);
    run.fail(
      value.methods
        ? `wrong number of args for ${name}: want 0 got ${count}`
        : `${name} has arguments but cannot be invoked as function`,
    );
  }
  const inMap = isMap(value) && !(value instanceof Struct);
  if (inMap && missingKey === 'error') run.fail(`map has no entry for key ${JSON.stringify(name)}`);
  if (inMap && missingKey === 'zero') return undefined;
  return run.fail(`can't evaluate field ${name} in type ${isUntyped ? 'interface {}' : typeOf(owner)}`);
}
