import { acrossProfiles } from '../../../../ui/storage/course-storage.ts';
import { localStore } from '../../../../ui/storage/safe-store.ts';
import { endVisit, storeVisit } from '../../../../ui/storage/visit.ts';
import { isLmsKey, roleOfKey } from '../../model/access.ts';
import { forgetServerPassword } from './server-password.ts';
import { classVisit, type OwnClass } from './sign-in.ts';

/* The classes whose boards this tab can open, with their keys. */

/** Who has a class's board open: the class's code, and the key of its teacher or assistant. */
export type Teacher = Pick<OwnClass, 'code' | 'key'>;

export const classesKey = (): string => acrossProfiles('swarmbox:classes');

const remembered = (): readonly OwnClass[] => localStore.readJson<OwnClass[]>(classesKey()) ?? [];

const rememberedBut = (code: string): readonly OwnClass[] => remembered().filter((own) => own.code !== code);

const visited = (): readonly OwnClass[] => classVisit()?.boards ?? [];

const visitedBut = (code: string): readonly OwnClass[] => visited().filter((own) => own.code !== code);

/** The visit's classes come first, so that they count for a teacher who is trying out the assistant's link. */
export function ownClasses(): readonly OwnClass[] {
  const boards = visited();
  return [...boards, ...remembered().filter(({ code }) => !boards.some((board) => board.code === code))];
}

export const ownClass = (code: string): OwnClass | undefined => ownClasses().find((own) => own.code === code);

/** Boards with the same holder share a visit. Links only tell teachers from assistants. */
const holderOf = ({ code, key, person }: OwnClass): string =>
  person ?? (isLmsKey(key) ? `lms ${code}` : roleOfKey(key));

/** Returns false if storage is blocked or full. */
function store(board: OwnClass): boolean {
  if (board.isRemembered !== false) return localStore.writeJson(classesKey(), [board, ...rememberedBut(board.code)]);
  if (visited().some((other) => holderOf(other) === holderOf(board)))
    return storeVisit({ ...classVisit()!, boards: [board, ...visitedBut(board.code)] });
  return storeVisit({ id: `${holderOf(board)} ${board.code}`, profile: '', boards: [board] });
}

function drop({ code, isRemembered }: OwnClass): boolean {
  if (isRemembered !== false) return localStore.writeJson(classesKey(), rememberedBut(code));
  const boards = visitedBut(code);
  return boards.length > 0 ? storeVisit({ ...classVisit()!, boards }) : endVisit();
}

/** Changes what is stored about a class that this tab can open. */
export function updateClass(code: string, changes: Pick<Partial<OwnClass>, 'spareKey' | 'isNew'>): boolean {
  const stored = ownClass(code);
  return stored !== undefined && store({ ...stored, ...changes });
}

/** Signs in with a key that the server has accepted. Returns false if the browser doesn't store it. */
export function keepClass({ code, key, person }: Teacher & Pick<OwnClass, 'person'>, { isNew = false } = {}): boolean {
  const stored = ownClass(code);
  if (stored?.key === key) return true;
  const isSuccessor = stored && roleOfKey(stored.key) === roleOfKey(key) && !isLmsKey(key);
  // A late answer to another tab may report a key as valid just after it was replaced, so the stored one isn't lost.
  if (isSuccessor) return store({ ...stored, key, spareKey: stored.key });
  return store({ code, key, person, started: Date.now(), isRemembered: false, isNew });
}

/** Takes the answer to whether the computer is the teacher's. One who is asked for the first time gets their link. */
export function rememberClass(code: string, isRemembered: boolean): boolean {
  const stored = ownClass(code);
  if (!stored || stored.isRemembered === isRemembered) return stored !== undefined;
  const next = { ...stored, isRemembered, ...(stored.isRemembered === undefined && { isNew: !isRemembered }) };
  const staysInPlace = isRemembered && stored.isRemembered === undefined;
  return store(next) && (staysInPlace || drop(stored));
}

/** Signs out of a class, and out of all others of its visit. */
export function forgetClass(code: string): boolean {
  const stored = ownClass(code);
  forgetServerPassword();
  return !stored || (stored.isRemembered === false ? endVisit() : drop(stored));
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
