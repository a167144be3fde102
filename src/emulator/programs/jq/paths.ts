import { listLength } from '../../sim/index.ts';
import { described, isArray, isObject, JqError, typeOf, type Json } from './values.ts';

/** A step into a value: a key, a position, or a part of an array. */
export type PathSegment = string | number | { readonly start: number | null; readonly end: number | null };

const isSlice = (step: Json | PathSegment): step is Extract<PathSegment, object> =>
  typeof step === 'object' && step !== null && 'start' in step && 'end' in step;

function bounds(length: number, { start, end }: Extract<PathSegment, object>): [number, number] {
  const place = (at: number): number => Math.min(length, Math.max(0, at < 0 ? at + length : at));
  const from = place(Math.floor(start ?? 0));
  return [from, Math.max(from, place(Math.ceil(end ?? length)))];
}

/** The value at a key, a position or a slice. */
export function get(of: Json, step: Json | PathSegment): Json {
  if (isSlice(step)) {
    if (of === null) return null;
    if (typeof of !== 'string' && !isArray(of)) throw new JqError(`Cannot index ${typeOf(of)} with object`);
    return of.slice(...bounds(of.length, step));
  }
  if (of === null && (typeof step === 'string' || typeof step === 'number')) return null;
  if (isObject(of) && typeof step === 'string') return (Object.hasOwn(of, step) ? of[step] : null) ?? null;
  if (isArray(of) && typeof step === 'number') return of.at(Math.floor(step)) ?? null;
  if (isArray(of) && isArray(step))
    return of.flatMap((_, at) =>
      step.every((each, n) => JSON.stringify(of[at + n]) === JSON.stringify(each)) ? [at] : [],
    );
  throw new JqError(`Cannot index ${typeOf(of)} with ${typeof step === 'string' ? `string "${step}"` : typeOf(step)}`);
}

export const getPath = (of: Json, path: readonly PathSegment[]): Json =>
  path.reduce<Json>((value, step) => (value === null ? null : get(value, step)), of);

/** A copy of a value with another one at a path. */
export function setPath(of: Json, path: readonly PathSegment[], value: Json): Json {
  const [step, ...rest] = path;
  if (step === undefined) return value;
  if (isSlice(step)) {
    const list = of ?? [];
    if (!isArray(list)) throw new JqError(`Cannot update field at object index of ${typeOf(list)}`);
    const [from, to] = bounds(list.length, step);
    const inner = setPath(list.slice(from, to), rest, value);
    if (!isArray(inner)) throw new JqError('A slice of an array can only be assigned another array');
    return [...list.slice(0, from), ...inner, ...list.slice(to)];
  }
  const inner = setPath(get(of, step), rest, value);
  if (typeof step === 'string') return { ...(of as Readonly<Record<string, Json>> | null), [step]: inner };
  const list = [...((of ?? []) as readonly Json[])];
  const at = step < 0 ? step + list.length : step;
  if (at < 0) throw new JqError('Out of bounds negative array index');
  listLength(at);
  while (list.length < at) list.push(null);
  list[at] = inner;
  return list;
}

function without(of: Json, path: readonly PathSegment[]): Json {
  const [step, ...rest] = path;
  if (step === undefined || of === null) return null;
  if (rest.length > 0) {
    const inner = get(of, step);
    return inner === null ? of : setPath(of, [step], without(inner, rest));
  }
  if (isArray(of) && isSlice(step)) {
    const [from, to] = bounds(of.length, step);
    return [...of.slice(0, from), ...of.slice(to)];
  }
  if (isArray(of) && typeof step === 'number') return of.filter((_, n) => n !== (step < 0 ? step + of.length : step));
  if (isObject(of) && typeof step === 'string')
    return Object.fromEntries(Object.entries(of).filter(([key]) => key !== step));
  throw new JqError(
    `Cannot delete field at ${typeof step === 'string' ? 'object' : 'array'} index of ${described(of)}`,
  );
}

/** A copy of a value without these paths. The last ones are deleted first, so that positions stay valid. */
export function deletePaths(
  of: Json,
  paths: readonly (readonly PathSegment[])[],
  order: (a: Json, b: Json) => number,
): Json {
  const last = [...paths].sort((a, b) => order(b, a));
  return last.reduce<Json>((value, path) => without(value, path), of);
}
