import { acrossProfiles } from '../../../../ui/storage/course-storage.ts';
import { localStore } from '../../../../ui/storage/safe-store.ts';
import { roleOfKey } from '../../model/access.ts';

/* The classes whose boards this browser has opened, with their keys. */

/** Who has a class's board open: the class's code, and the key of its teacher or assistant. */
export interface Teacher {
  readonly code: string;
  readonly key: string;
}

export interface OwnClass extends Teacher {
  /** Milliseconds since 1970. */
  readonly started: number;
  /** The key to try once the server refuses `key`. */
  readonly spareKey?: string;
}

const place = 'swarmbox:classes';

export const ownClasses = (): readonly OwnClass[] => localStore.readJson<OwnClass[]>(acrossProfiles(place)) ?? [];

const store = (classes: readonly OwnClass[]): boolean => localStore.writeJson(acrossProfiles(place), classes);

const storedClass = (code: string): OwnClass | undefined => ownClasses().find((own) => own.code === code);

const replace = (code: string, next: OwnClass | undefined): boolean =>
  store([...(next ? [next] : []), ...ownClasses().filter((own) => own.code !== code)]);

/** Notes a key that may take the place of the stored one. */
export function keepSpareKey({ code, key }: Teacher): boolean {
  const stored = storedClass(code);
  return stored !== undefined && replace(code, { ...stored, spareKey: key });
}

/** Returns false where the browser does not store it. */
export function keepClass({ code, key }: Teacher): boolean {
  const stored = storedClass(code);
  if (stored?.key === key) return true;
  // A teacher who tries out the assistant's link must not lose their own.
  if (stored && roleOfKey(stored.key) === 'teacher' && roleOfKey(key) === 'assistant')
    return keepSpareKey({ code, key });
  // A late answer to another tab may report a key as valid just after it was replaced, so the stored one isn't lost.
  return replace(code, stored ? { ...stored, key, spareKey: stored.key } : { code, key, started: Date.now() });
}

/** Forgets a key that the server has refused. Returns another one that this browser has for the class. */
export function dropKey({ code, key }: Teacher): string | undefined {
  const stored = storedClass(code);
  if (!stored) return undefined;
  const [next, spareKey] = [stored.key, stored.spareKey].filter((each) => each !== undefined && each !== key);
  const left =
    next === undefined ? undefined : { code, key: next, started: stored.started, ...(spareKey && { spareKey }) };
  // If the refused key can't be forgotten, two refused keys would be tried in turn forever.
  return replace(code, left) ? next : undefined;
}
