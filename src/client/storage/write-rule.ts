import { earlierKey, parseEarlierKey } from './saved-lab.ts';

/*
 * The rule by which all work is stored, whether it's a lab or a draft, and whatever it's stored in: a write removes only
 * the version that its writer has seen. Any other work in its way, from another tab or an import, is set aside under an
 * earlier key, where it stays until its owner deletes it.
 */

export interface Work {
  /** When it was saved, in milliseconds since the Unix epoch. */
  readonly saved?: number | undefined;
}

/** Work by key. */
export interface Shelf<T> {
  readonly keys: () => Promise<string[]>;
  readonly get: (key: string) => Promise<T | undefined>;
  readonly put: (key: string, work: T) => Promise<unknown>;
  readonly delete: (key: string) => Promise<unknown>;
}

export interface WorkKind<T> {
  /** Whether nothing of the other work is lost if only the first is kept. */
  readonly contains: (work: T, other: T) => boolean;
  readonly fingerprint: (work: T) => string;
}

/** One stored version of some work. */
export interface Version {
  readonly key: string;
  readonly saved: number | undefined;
  /** Tells it from other work of the same time, and finds it again after another tab has set it aside. */
  readonly fingerprint?: string;
}

export interface Write<T> {
  readonly name: string;
  /** `current`: the work that its page opens; `earlier`: work that is set aside; `plain`: an entry without history. */
  readonly as: 'current' | 'earlier' | 'plain';
  readonly work: T;
  /** The version that this write makes obsolete. */
  readonly replaces?: Version | undefined;
}

/** The keys of a name's earlier work, newest first. */
export async function earlierKeys(shelf: Pick<Shelf<Work>, 'keys'>, name: string): Promise<string[]> {
  const time = (key: string): number => parseEarlierKey(key)!.saved;
  return (await shelf.keys()).filter((key) => parseEarlierKey(key)?.name === name).sort((a, b) => time(b) - time(a));
}

/**
 * Carries out a write. Returns whether the list of earlier work has changed.
 *
 * @param isLate the write was made some time ago or elsewhere, so stored work that is newer stays the current one
 */
export async function writeWork<T extends Work>(
  shelf: Shelf<T>,
  kind: WorkKind<T>,
  { name, as, work, replaces }: Write<T>,
  isLate = false,
): Promise<boolean> {
  const obsolete = replaces && (await keyOf(shelf, kind, name, replaces));
  const other = as === 'current' && obsolete !== name ? await shelf.get(name) : undefined;
  const isOutdated = isLate && other !== undefined && (other.saved ?? 0) >= (work.saved ?? 0);

  let added: string | undefined;
  if (as === 'earlier' || (isOutdated && !kind.contains(other, work))) added = await setAside(shelf, kind, name, work);
  else if (!isOutdated) {
    if (other && !kind.contains(work, other)) added = await setAside(shelf, kind, name, other);
    await shelf.put(name, work);
  }

  const isMoved = obsolete !== undefined && obsolete !== added && (obsolete !== name || as === 'earlier');
  if (isMoved) await shelf.delete(obsolete);
  return isMoved || added !== undefined;
}

/** Where a version is now; undefined if it's gone. */
async function keyOf<T extends Work>(
  shelf: Shelf<T>,
  kind: WorkKind<T>,
  name: string,
  { key, saved, fingerprint }: Version,
): Promise<string | undefined> {
  const isAt = async (candidate: string): Promise<boolean> => {
    const work = await shelf.get(candidate);
    return !!work && work.saved === saved && (fingerprint === undefined || fingerprint === kind.fingerprint(work));
  };
  if (await isAt(key)) return key;
  if (fingerprint !== undefined)
    for (const other of await earlierKeys(shelf, name)) if (await isAt(other)) return other;
  return undefined;
}

/** Stores earlier work, and returns its key. */
async function setAside<T extends Work>(shelf: Shelf<T>, kind: WorkKind<T>, name: string, work: T): Promise<string> {
  for (let saved = work.saved ?? Date.now(); ; saved++) {
    const key = earlierKey(name, saved);
    const taken = await shelf.get(key);
    // Two tabs can save different work in the same millisecond.
    if (taken && !kind.contains(work, taken)) continue;
    await shelf.put(key, work);
    return key;
  }
}

/** A shelf over the entries of a map. */
export const shelfOf = <T>(entries: Map<string, T>): Shelf<T> => ({
  keys: () => Promise.resolve([...entries.keys()].sort()),
  get: (key) => Promise.resolve(entries.get(key)),
  put: (key, work) => Promise.resolve(entries.set(key, work)),
  delete: (key) => Promise.resolve(entries.delete(key)),
});
