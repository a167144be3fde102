import type { LabHeader } from '../../lab/index.ts';
import type { SharedLab } from '../../sharing/index.ts';
import { labNames, removeLab } from './kept-labs.ts';
import { loadLab, notStored, saveLab, type SavedLab } from './saved-labs.ts';
import { savedNow } from './script.ts';

/*
 * Labs without a lesson, which the learner names. Each has up to two entries in the browser's storage: `lab NAME` is the lab as it
 * was left, `start NAME` how it begins, which a lab that only has hosts does not need.
 */

const labKey = (name: string): string => `lab ${name}`;
const startKey = (name: string): string => `start ${name}`;

export interface OwnLab {
  readonly name: string;
  readonly header: LabHeader;
  /** When it was last worked in, milliseconds since the Unix epoch; undefined in labs of the first releases. */
  readonly saved: number | undefined;
}

/** The name under which the lab's script is saved. */
export const ownLabName = labKey;

const stored = async (name: string): Promise<SavedLab | undefined> =>
  (await loadLab(labKey(name))) ?? (await loadLab(startKey(name)));

/** All labs of the learner, the latest first. */
export async function ownLabs(): Promise<OwnLab[]> {
  const names = new Set((await labNames()).flatMap((key) => /^(?:lab|start) (.+)$/s.exec(key)?.[1] ?? []));
  const labs = await Promise.all([...names].map(async (name) => ({ name, lab: await stored(name) })));
  return labs
    .flatMap(({ name, lab }) => (lab ? [{ name, header: lab.header, saved: lab.saved }] : []))
    .sort((a, b) => (b.saved ?? 0) - (a.saved ?? 0));
}

/** Stores how a new lab begins. */
export async function storeStart(name: string, { script, until }: SharedLab): Promise<void> {
  await saveLab(startKey(name), { ...script, now: until, saved: savedNow() });
}

/** How a lab begins; undefined where there is none of this name. */
export async function startOf(name: string): Promise<SharedLab | undefined> {
  const start = await loadLab(startKey(name));
  if (start) return { script: { header: start.header, lines: start.lines }, until: start.now };
  const lab = await loadLab(labKey(name));
  return lab && { script: { header: lab.header, lines: [] }, until: lab.header.start };
}

/** A name that no lab has: this one, or this one with a number. */
export function freeName(wanted: string, taken: readonly string[]): string {
  for (let n = 2, name = wanted; ; name = `${wanted} ${n++}`) if (!taken.includes(name)) return name;
}

/** The entries of a lab, and of those that it replaced. */
async function keysOf(name: string): Promise<string[]> {
  const earlier = `earlier/${labKey(name)}/`;
  return (await labNames()).filter((key) => key === labKey(name) || key === startKey(name) || key.startsWith(earlier));
}

export async function deleteLab(name: string): Promise<void> {
  await Promise.all((await keysOf(name)).map(removeLab));
}

/** Gives a lab a name that no other has. Returns false, and deletes nothing, if a copy could not be stored. */
export async function renameLab(from: string, to: string): Promise<boolean> {
  const keys = await keysOf(from);
  for (const key of keys) {
    const lab = await loadLab(key);
    const renamed = key
      .replace(`earlier/${labKey(from)}/`, () => `earlier/${labKey(to)}/`)
      .replace(/^(lab|start) .*$/s, (_, kind: string) => `${kind} ${to}`);
    if (lab) await saveLab(renamed, lab);
    if (notStored.value) return false;
  }
  await Promise.all(keys.map(removeLab));
  return true;
}
