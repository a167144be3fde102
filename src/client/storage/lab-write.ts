import { startsWith } from '../script.ts';
import type { LabReader, LabTransaction } from './backend.ts';
import { earlierKey, parseEarlierKey, type SavedLab } from './saved-lab.ts';

/*
 * The rule by which labs are written: a write removes only the version that its writer has seen. Any other lab in its
 * way, from another tab or another version of the lesson, becomes an earlier lab.
 */

/** One stored version of a lab. */
export interface Version {
  readonly key: string;
  readonly saved: number | undefined;
  /** Tells an earlier lab from one that another tab saved in the same millisecond, and that took its key. */
  readonly fingerprint?: string;
}

export interface LabWrite {
  readonly name: string;
  /** `current`: the lab that its page opens; `earlier`: one of the earlier labs; `plain`: an entry without history. */
  readonly as: 'current' | 'earlier' | 'plain';
  readonly lab: SavedLab & { readonly saved: number };
  /** The version that this write makes obsolete. */
  readonly replaces?: Version | undefined;
}

/** The most earlier labs that are kept for one name. */
const maxEarlier = 5;

/** The version that a write stores. */
export const versionOf = ({ name, as, lab }: LabWrite): Version =>
  as === 'earlier'
    ? { key: earlierKey(name, lab.saved), saved: lab.saved, fingerprint: fingerprintOf(lab) }
    : { key: name, saved: lab.saved };

const fingerprintOf = ({ now, lines }: SavedLab): string => `${now} ${lines.length} ${lines.at(-1)?.at}`;

const isVersion = (lab: SavedLab, { saved, fingerprint }: Version): boolean =>
  lab.saved === saved && (fingerprint === undefined || fingerprint === fingerprintOf(lab));

/** The keys of a name's earlier labs, newest first. */
export async function earlierKeys(labs: LabReader, name: string): Promise<string[]> {
  const time = (key: string): number => parseEarlierKey(key)!.saved;
  return (await labs.keys()).filter((key) => parseEarlierKey(key)?.name === name).sort((a, b) => time(b) - time(a));
}

/**
 * Carries out a write. Returns whether the list of earlier labs has changed.
 *
 * @param isLate the write was made some time ago or elsewhere, so a stored lab that is newer stays the current one
 */
export async function applyWrite(labs: LabTransaction, write: LabWrite, isLate = false): Promise<boolean> {
  const { name, lab, replaces } = write;
  const replaced = replaces && (await labs.get(replaces.key));
  const obsolete = replaced && isVersion(replaced, replaces) ? replaces.key : undefined;
  const other = write.as === 'current' && obsolete !== name ? await labs.get(name) : undefined;
  const isOutdated = isLate && other !== undefined && (other.saved ?? 0) >= lab.saved;

  let added: string | undefined;
  if (write.as === 'earlier' || (isOutdated && !startsWith(other, lab))) added = await addEarlier(labs, name, lab);
  else if (!isOutdated) {
    if (other && !startsWith(lab, other)) added = await addEarlier(labs, name, other);
    await labs.put(name, lab);
  }

  const isMoved = obsolete !== undefined && obsolete !== added && obsolete !== versionOf(write).key;
  if (isMoved) await labs.delete(obsolete);
  if (added !== undefined) {
    const others = (await earlierKeys(labs, name)).filter((key) => key !== added);
    for (const key of others.slice(maxEarlier - 1)) await labs.delete(key);
  }
  return isMoved || added !== undefined;
}

/** Stores an earlier lab, and returns its key. */
async function addEarlier(labs: LabTransaction, name: string, lab: SavedLab): Promise<string> {
  for (let saved = lab.saved ?? Date.now(); ; saved++) {
    const key = earlierKey(name, saved);
    const taken = await labs.get(key);
    // Two tabs can save different labs in the same millisecond.
    if (taken && !startsWith(lab, taken)) continue;
    await labs.put(key, lab);
    return key;
  }
}
