import { acrossProfiles } from '../../../../ui/storage/course-storage.ts';
import { localStore } from '../../../../ui/storage/safe-store.ts';

/* The classes whose boards this browser has opened, with their keys. */

/** Who acts as the teacher of a class: its code, and the key that the class server gave out with it. */
export interface Teacher {
  readonly code: string;
  readonly key: string;
}

export interface OwnClass extends Teacher {
  /** Milliseconds since 1970. */
  readonly started: number;
}

const place = 'swarmbox:classes';

export const ownClasses = (): readonly OwnClass[] => localStore.readJson<OwnClass[]>(acrossProfiles(place)) ?? [];

const store = (classes: readonly OwnClass[]): boolean => localStore.writeJson(acrossProfiles(place), classes);

/** Returns false where the browser does not store it. */
export const keepClass = ({ code, key }: Teacher): boolean =>
  ownClasses().some((own) => own.code === code && own.key === key) ||
  store([{ code, key, started: Date.now() }, ...ownClasses().filter((own) => own.code !== code)]);

/** Forgets a class. A link with a wrong key doesn't make the browser forget the right one. */
export const dropClass = ({ code, key }: Teacher): boolean =>
  store(ownClasses().filter((own) => own.code !== code || own.key !== key));
