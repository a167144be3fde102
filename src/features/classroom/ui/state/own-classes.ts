import { acrossProfiles } from '../../../../ui/storage/course-storage.ts';
import { localStore } from '../../../../ui/storage/safe-store.ts';
import { endVisit, storeVisit } from '../../../../ui/storage/visit.ts';
import { isLmsKey, roleOfKey } from '../../model/access.ts';
import { classVisit, type OwnClass } from './sign-in.ts';

/* The classes whose boards this tab can open, with their keys. */

/** Who has a class's board open: the class's code, and the key of its teacher or assistant. */
export type Teacher = Pick<OwnClass, 'code' | 'key'>;

export const classesKey = (): string => acrossProfiles('swarmbox:classes');

const remembered = (): readonly OwnClass[] => localStore.readJson<OwnClass[]>(classesKey()) ?? [];

const rememberedBut = (code: string): readonly OwnClass[] => remembered().filter((own) => own.code !== code);

/** The visit's class comes first, so that it counts for a teacher who is trying out the assistant's link. */
export function ownClasses(): readonly OwnClass[] {
  const board = classVisit()?.board;
  return board ? [board, ...rememberedBut(board.code)] : remembered();
}

export const ownClass = (code: string): OwnClass | undefined => ownClasses().find((own) => own.code === code);

/** Returns false if storage is blocked or full. */
function store(board: OwnClass): boolean {
  if (board.isRemembered !== false) return localStore.writeJson(classesKey(), [board, ...rememberedBut(board.code)]);
  const [id, visit] = [`${roleOfKey(board.key)} ${board.code}`, classVisit()];
  return storeVisit({ ...(visit?.id === id && visit), id, profile: '', board });
}

const drop = ({ code, isRemembered }: OwnClass): boolean =>
  isRemembered === false ? endVisit() : localStore.writeJson(classesKey(), rememberedBut(code));

/** Changes what is stored about a class that this tab can open. */
export function updateClass(code: string, changes: Pick<Partial<OwnClass>, 'spareKey' | 'isNew'>): boolean {
  const stored = ownClass(code);
  return stored !== undefined && store({ ...stored, ...changes });
}

/** Signs in with a key that the server has accepted. Returns false if the browser doesn't store it. */
export function keepClass({ code, key }: Teacher, { isNew = false } = {}): boolean {
  const stored = ownClass(code);
  if (stored?.key === key) return true;
  const isSuccessor = stored && roleOfKey(stored.key) === roleOfKey(key) && !isLmsKey(key);
  // A late answer to another tab may report a key as valid just after it was replaced, so the stored one isn't lost.
  if (isSuccessor) return store({ ...stored, key, spareKey: stored.key });
  return store({ code, key, started: Date.now(), isRemembered: false, isNew });
}

/** Takes the answer to whether the computer is the teacher's. One who is asked for the first time gets their link. */
export function rememberClass(code: string, isRemembered: boolean): boolean {
  const stored = ownClass(code);
  if (!stored || stored.isRemembered === isRemembered) return stored !== undefined;
  const next = { ...stored, isRemembered, ...(stored.isRemembered === undefined && { isNew: !isRemembered }) };
  const staysInPlace = isRemembered && stored.isRemembered === undefined;
  return store(next) && (staysInPlace || drop(stored));
}

/** Signs out of a class. */
export function forgetClass(code: string): boolean {
  const stored = ownClass(code);
  return !stored || drop(stored);
}

/** Forgets the keys that launches from an LMS stored before 2.0.0. Newer ones last for a visit only. */
export const forgetLmsKeys = (): boolean =>
  localStore.writeJson(
    classesKey(),
    remembered().filter(({ key }) => !isLmsKey(key)),
  );

/** Forgets a key that the server has refused. Returns another one that this tab has for the class. */
export function dropKey({ code, key }: Teacher): string | undefined {
  const stored = ownClass(code);
  if (!stored) return undefined;
  const [next, spareKey] = [stored.key, stored.spareKey].filter((each) => each !== undefined && each !== key);
  const isDone = next === undefined ? drop(stored) : store({ ...stored, key: next, spareKey });
  // If the refused key can't be forgotten, two refused keys would be tried in turn forever.
  return isDone ? ownClass(code)?.key : undefined;
}
