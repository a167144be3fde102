import { startsWith } from '../script.ts';
import type { LabTransaction } from './backend.ts';
import { earlierKey, type SavedLab } from './saved-lab.ts';
import { writeWork, type Version, type WorkKind, type Write } from './write-rule.ts';

/* Writes labs by the rule in write-rule.ts. */

export interface LabWrite extends Omit<Write<SavedLab>, 'work'> {
  readonly lab: SavedLab & { readonly saved: number };
}

const labKind: WorkKind<SavedLab> = {
  contains: startsWith,
  fingerprint: ({ now, lines }) => `${now} ${lines.length} ${lines.at(-1)?.at}`,
};

/** The version that a write stores. */
export const versionOf = ({ name, as, lab }: LabWrite): Version =>
  as === 'earlier'
    ? { key: earlierKey(name, lab.saved), saved: lab.saved, fingerprint: labKind.fingerprint(lab) }
    : { key: name, saved: lab.saved };

/** Carries out a write, as `writeWork` does. */
export const applyWrite = (labs: LabTransaction, { lab, ...write }: LabWrite, isLate = false): Promise<boolean> =>
  writeWork(labs, labKind, { ...write, work: lab }, isLate);

/** Turns a name's current lab into an earlier one, so that its page opens a new lab. */
export async function retireLab(labs: LabTransaction, name: string): Promise<void> {
  const lab = await labs.get(name);
  if (lab)
    await writeWork(labs, labKind, { name, as: 'earlier', work: lab, replaces: { key: name, saved: lab.saved } });
}
