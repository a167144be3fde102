import { isByLearner, startsWith } from '../../../../client/script.ts';
import type { LabStore } from '../../../../client/storage/lab-store.ts';
import { applyWrite } from '../../../../client/storage/lab-write.ts';
import { addLab, mergeValues, placeAtStepOf, supersedes } from '../../../../client/storage/merge-work.ts';
import { isSolutionKey, type SavedLab } from '../../../../client/storage/saved-lab.ts';
import { fromText } from '../../../../sharing/index.ts';
import { isLabName, isValueName, readLabBody, type WorkEntry } from './entries.ts';
import { isSameContent, labFingerprint, valueFingerprint, type Synced } from './ledger.ts';

/* Merges an entry from the server into this browser's work. */

export interface Receiver {
  readonly store: LabStore;
  /** Called before a value or lab changes. A page that has the lab open must stop saving it before this resolves. */
  readonly beforeChange?: (name: string) => Promise<void> | void;
}

/** Marks a lab whose unsent work has become an earlier lab, until the learner has been told. It holds that lab's `saved`. */
export const setAsideKey = (name: string): string => `swarmbox set-aside ${name}`;

/**
 * @param known the entry as this browser last exchanged it
 * @returns what to note in the ledger. If the browser's content differs from that, it has something to send back.
 * @throws StorageError, or SharingError if a lab can't be read
 */
export async function receive(receiver: Receiver, entry: WorkEntry, known: Synced | undefined): Promise<Synced> {
  const { name, version, body } = entry;
  if (isLabName(name)) return receiveLab(receiver, entry, known);
  const { values } = receiver.store;
  const merged = (): string => mergeValues(name, body, values.get(name) ?? body);
  if (isValueName(name) && !isSameContent(valueFingerprint(merged()), valueFingerprint(values.get(name) ?? ''))) {
    await receiver.beforeChange?.(name);
    values.set(name, merged());
  }
  return { version, ...valueFingerprint(body) };
}

/** The lab in an entry; undefined if it was deleted. @throws SharingError */
export async function labIn(body: string): Promise<(SavedLab & { saved: number }) | undefined> {
  const packed = readLabBody(body);
  if (!packed) return undefined;
  const { script, until } = await fromText(packed.text);
  return { ...script, now: until, saved: packed.saved };
}

async function receiveLab(
  { store, beforeChange }: Receiver,
  { name, version, body }: WorkEntry,
  known: Synced | undefined,
): Promise<Synced> {
  const lab = await labIn(body);
  const own = await store.load(name);
  const [theirs, ours] = [labFingerprint(lab), labFingerprint(own)];
  const synced = { version, saved: lab?.saved ?? 0 };
  const isUntouched = ours.work === known?.work;
  if (theirs.work === ours.work || (own && isUntouched && isSolutionKey(name))) return { ...synced, ...ours };
  if (lab) {
    // Merely opening a lab saves it again, so an untouched lab is as old as the server's copy of it was.
    const wins = !own || (isUntouched ? lab.saved >= (known.saved ?? 0) : supersedes(name, lab, own));
    if (wins) {
      await beforeChange?.(name);
      const replaced = await store.update(async (labs) => {
        const last = await labs.get(name);
        await applyWrite(labs, { name, as: 'current', lab });
        return last;
      });
      placeAtStepOf(store.values, name, lab);
      if (!isUntouched && replaced?.lines.some(isByLearner) && !startsWith(lab, replaced))
        store.values.set(setAsideKey(name), String(replaced.saved));
    } else await store.update((labs) => addLab(labs, name, lab));
  } else if (own && isUntouched) {
    // The learner has deleted the lab or started over on another device.
    await beforeChange?.(name);
    await store.update(async (labs) => {
      const last = (await labs.get(name)) ?? own;
      await applyWrite(labs, { name, as: 'earlier', lab: { saved: 0, ...last } });
      await labs.delete(name);
    });
  }
  return { ...synced, ...theirs };
}
