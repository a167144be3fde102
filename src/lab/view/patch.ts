import type { Patch } from './view.ts';

type Container = Record<string, unknown>;

const isContainer = (value: unknown): value is Container => typeof value === 'object' && value !== null;

/**
 * The patches that turn `before` into `after`. Parts that are the same object are skipped, so a view built from cached
 * parts costs little. Arrays are compared by position: appended items are sent alone, and any other change of length
 * replaces the array.
 */
export function diff(before: unknown, after: unknown, path: Patch['path'] = []): Patch[] {
  if (before === after) return [];
  const comparable =
    isContainer(before) &&
    isContainer(after) &&
    Array.isArray(before) === Array.isArray(after) &&
    !(Array.isArray(before) && Array.isArray(after) && before.length !== after.length && !begins(after, before));
  if (!comparable) return after === undefined ? [{ path }] : [{ path, value: after }];
  if (Array.isArray(before) && Array.isArray(after)) return diffItems(before, after, path);
  const patches: Patch[] = [];
  for (const key of Object.keys(before))
    if (own(after, key) === undefined && before[key] !== undefined) patches.push({ path: [...path, key] });
  for (const key of Object.keys(after)) {
    const value = after[key];
    const old = own(before, key);
    if (value !== undefined && value !== old) for (const patch of diff(old, value, [...path, key])) patches.push(patch);
  }
  return patches;
}

/** Lists such as the requests have hundreds of items, and `Object.keys` would make a string of each index. */
function diffItems(before: readonly unknown[], after: readonly unknown[], path: Patch['path']): Patch[] {
  const patches: Patch[] = [];
  for (let i = 0; i < before.length; i++)
    if (after[i] === undefined && before[i] !== undefined) patches.push({ path: [...path, String(i)] });
  for (let i = 0; i < after.length; i++)
    if (after[i] !== undefined && after[i] !== before[i])
      for (const patch of diff(before[i], after[i], [...path, String(i)])) patches.push(patch);
  return patches;
}

const begins = (whole: readonly unknown[], start: readonly unknown[]): boolean =>
  whole.length > start.length && start.length > 0 && start.every((item, i) => item === whole[i]);

/** An own property, since inherited names such as `valueOf` may be data. */
const own = (container: Container, key: string | number): unknown =>
  Object.hasOwn(container, key) ? container[key] : undefined;

/** Applies patches to a copy; unchanged parts are shared with the old value. */
export function apply<T>(root: T, patches: readonly Patch[]): T {
  let result: unknown = root;
  for (const { path, value } of patches) result = put(result, path, 0, value);
  return result as T;
}

function put(node: unknown, path: Patch['path'], depth: number, value: unknown): unknown {
  const key = path[depth];
  if (key === undefined) return value;
  const child = put(isContainer(node) ? own(node, key) : undefined, path, depth + 1, value);
  if (Array.isArray(node)) {
    const copy = [...(node as unknown[])];
    if (child !== undefined) copy[Number(key)] = child;
    return copy;
  }
  // Unlike an assignment, a computed key also makes `__proto__` an ordinary property.
  if (child !== undefined) return { ...(node as Container), [key]: child };
  const { [key]: _gone, ...rest } = (node ?? {}) as Container;
  return rest;
}
