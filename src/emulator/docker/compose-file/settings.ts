import type { Co } from '../../sim/index.ts';
import { isDict, textOf, type Value } from '../../text/yaml/value.ts';
import type { Call } from '../command.ts';
import { declare, warningAbout, type Details, type Flag, type FlagTable } from '../flags/declare.ts';

/* Most keys of a Compose file are flags by another name. A flag's declaration says what both do less than in Docker. */

/** What stands for each key: a flag, or details of its own. A dot leads to a nested key. */
export type KeyTable<T extends Details = Details> = Readonly<Record<string, T>>;

/** One value of a key, written as its flag takes it. */
export interface Setting<T extends Details = Details> {
  /** The key's place in the file, such as `services.web.ulimits`. */
  readonly path: string;
  readonly flag: T;
  readonly text: string;
}

/** Looks up the flag of each key by its name. */
export function asFlags(table: FlagTable, names: Readonly<Record<string, string>>): KeyTable<Flag> {
  const flags = new Map(declare(table).map((flag) => [flag.name, flag]));
  return Object.fromEntries(Object.entries(names).map(([key, name]) => [key, flags.get(name)!]));
}

/** A list gives its items, and a map `KEY=VALUE` for each entry. Only the entries of `ulimits` are maps themselves. */
function textsOf(value: Value): string[] {
  if (value === null) return [];
  if (Array.isArray(value)) return value.map(textOf);
  if (!isDict(value)) return [textOf(value)];
  return Object.entries(value).map(
    ([key, each]) => `${key}=${(isDict(each) ? [each['soft'] ?? 0, each['hard'] ?? 0] : [each]).map(textOf).join(':')}`,
  );
}

/** The values that the part of a file at `path` has for the keys of a table. */
export function settingsIn<T extends Details>(path: string, part: unknown, keys: KeyTable<T>): Setting<T>[] {
  return Object.entries(keys).flatMap(([key, flag]) => {
    const value = key.split('.').reduce((at, name) => (isDict(at) ? (at[name] ?? null) : null), part as Value);
    return textsOf(value).map((text) => ({ path: `${path}.${key}`, flag, text }));
  });
}

/** Prints one line for each key that does less than in Docker. */
export function* warnOfShortfalls({ self }: Call, settings: readonly Setting[]): Co<void> {
  const lines = new Set(settings.flatMap(({ path, flag, text }) => warningAbout(path, flag, text) ?? []));
  if (lines.size > 0) yield* self.printError([...lines].join(''));
}
