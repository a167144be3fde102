/**
 * Replaces every unchanged part of `now` by the same part of `before`. A component whose properties are the same
 * objects as before is not drawn again.
 */
export function keep<T>(before: unknown, now: T): T {
  if (Object.is(before, now)) return now;
  if (typeof now !== 'object' || now === null || typeof before !== 'object' || before === null) return now;
  if (Array.isArray(now) !== Array.isArray(before)) return now;
  const old = before as Readonly<Record<string, unknown>>;
  const parts = Object.entries(now).map(([key, part]) => [key, keep(old[key], part as unknown)] as const);
  if (parts.length === Object.keys(old).length && parts.every(([key, part]) => key in old && Object.is(old[key], part)))
    return before as T;
  return (Array.isArray(now) ? parts.map(([, part]) => part) : Object.fromEntries(parts)) as T;
}
