import { isPlain } from '../../lab/checks.ts';
import { leftOut } from '../../twin/index.ts';

/**
 * Says which parts of a value may appear in a report. `true` keeps the value, and a function replaces it. An object lists the
 * fields to keep, with `*` for any key, and drops all others; it applies to each item of a list.
 */
export type AllowList = true | ((value: unknown) => unknown) | { readonly [field: string]: AllowList };

/** An allow-list for fields that are kept whole, separated by white space. */
export const keep = (fields: string): Record<string, true> =>
  Object.fromEntries(fields.split(/\s+/).map((field) => [field, true]));

/** The allow-list for one field of a value; undefined if that field is dropped. */
export function fieldOf(list: AllowList | undefined, field: string): AllowList | undefined {
  if (typeof list !== 'object') return list === true ? true : undefined;
  return Object.hasOwn(list, field) ? list[field] : list['*'];
}

/** A copy of a value with only the allowed parts. */
export function allowed(list: AllowList, value: unknown): unknown {
  if (list === true || value === null || value === undefined) return value;
  if (typeof list === 'function') return list(value);
  if (Array.isArray(value)) return value.map((item) => allowed(list, item));
  if (!isPlain(value)) return undefined;
  return Object.fromEntries(
    Object.entries(value).flatMap(([field, each]) => {
      const inner = fieldOf(list, field);
      const kept = inner && allowed(inner, each);
      return kept === undefined ? [] : [[field, kept]];
    }),
  );
}

/** Labels keep their keys. Docker's own two hold the stack's name and the image, and `docker stack` depends on them. */
export const labels: AllowList = { ...keep('com.docker.stack.namespace com.docker.stack.image'), '*': () => leftOut };

/** A health check that always passes. A check without a shell is dropped, because its image may have no `true`. */
export const healthTest: AllowList = (test) => {
  const [kind] = Array.isArray(test) ? (test as unknown[]) : [];
  return kind === 'NONE' ? ['NONE'] : kind === 'CMD-SHELL' ? ['CMD-SHELL', 'true'] : undefined;
};

/** Whether a word can be a variable's name. The lines of a multi-line value in an env file end up as names too. */
export const isVariableName = (word: string): boolean => /^[A-Za-z_][\w.-]*$/.test(word);

/**
 * A container's environment with placeholder values. Only the paths of its own secrets stay, since databases don't start
 * with a `…_FILE` variable that points nowhere.
 *
 * @param secrets the file names of the container's secrets
 */
export const environmentOf = (
  variables: readonly (readonly [name: string, value: string])[],
  secrets: readonly string[],
): [string, string][] =>
  variables
    .filter(([name, value]) => isVariableName(name) && !/^=*$/.test(value))
    .map(([name, value]) => [name, secrets.some((file) => value === `/run/secrets/${file}`) ? value : leftOut]);
