import { isByLearner, startsWith, stepsIn } from '../../client/script.ts';
import { hashedKey } from '../../client/storage/hashed-key.ts';
import { earlierKey, parseEarlierKey, type SavedLab } from '../../client/storage/saved-lab.ts';
import { earlierKeys, shelfOf, writeWork, type WorkKind } from '../../client/storage/write-rule.ts';
import { progressToStore, serialize, storedProgress, type Progress } from '../../lessons/model/progress.ts';
import { readState, withoutLab, writeState, type LabState } from '../../ui/embedded/lab-state.ts';

/* A page stores a frame's state under one key, which its other tabs write to as well. It follows write-rule.ts. */

const name = 'lab';

/** A lab up to the reader's last input. Merely opening one adds lines, and lets time pass. */
const workIn = ({ header, lines }: SavedLab) => ({
  header,
  lines: lines.slice(0, lines.findLastIndex(isByLearner) + 1),
});

const hasWork = (lab: SavedLab | undefined): lab is SavedLab => lab?.lines.some(isByLearner) ?? false;

const kind: WorkKind<SavedLab> = {
  contains: (lab, other) => !hasWork(other) || startsWith(lab, workIn(other)),
  fingerprint: (lab) => hashedKey('', [JSON.stringify(workIn(lab).lines)]),
};

const fingerprintOf = (lab: SavedLab | undefined): string => (hasWork(lab) ? kind.fingerprint(lab) : '');

/** The time is left out, since it differs between the copies of one lab. */
const timeless = ({ header, lines, now }: SavedLab): SavedLab => ({ header, lines, now });

async function mergeLabs(own: LabState, seen: LabState, stored: LabState, writesLab: boolean) {
  const labs = new Map(stored.earlier.map((lab) => [earlierKey(name, lab.saved), timeless(lab)]));
  if (stored.lab) labs.set(name, stored.lab);
  const shelf = shelfOf(labs);
  const [ownEarlier, seenEarlier] = [own.earlier.map(fingerprintOf), seen.earlier.map(fingerprintOf)];
  // The reader has deleted or reopened these.
  for (const key of await earlierKeys(shelf, name)) {
    const fingerprint = fingerprintOf(labs.get(key));
    if (seenEarlier.includes(fingerprint) && !ownEarlier.includes(fingerprint)) labs.delete(key);
  }
  const replaces = seen.lab && { key: name, saved: undefined, fingerprint: kind.fingerprint(seen.lab) };
  if (own.lab && writesLab) await writeWork(shelf, kind, { name, as: 'current', work: own.lab, replaces });
  for (const [i, lab] of own.earlier.entries())
    if (!seenEarlier.includes(ownEarlier[i]!) && ![...labs.values()].map(fingerprintOf).includes(ownEarlier[i]!))
      await writeWork(shelf, kind, { name, as: 'earlier', work: timeless(lab) });
  const keys = await earlierKeys(shelf, name);
  return {
    lab: labs.get(name),
    earlier: keys.map((key) => ({ ...labs.get(key)!, saved: parseEarlierKey(key)!.saved })),
  };
}

/**
 * What to store: a tab's state, with whatever other tabs have stored that this one hasn't seen.
 * @param seenText the tab's previous state, or the one that it began with
 */
export async function mergeState(ownText: string, seenText: string, storedText: string): Promise<string> {
  if (storedText === seenText) return ownText;
  const [own, seen, stored] = [readState(ownText), readState(seenText), readState(storedText)];
  const [ownWork, storedWork] = [fingerprintOf(own.lab), fingerprintOf(stored.lab)];
  // A tab in which only time passes doesn't take the lab back.
  const writesLab = ownWork !== fingerprintOf(seen.lab) || ownWork === storedWork || storedWork === '';
  const progressOf = ({ progress }: LabState): Progress => storedProgress(progress, '');
  const isSameLesson = progressOf(own).lesson === progressOf(stored).lesson;
  const hasProgressed = own.progress !== seen.progress;
  const changedFiles = Object.entries(own.files).filter(([key, text]) => text !== seen.files[key]);
  return writeState({
    ...(writesLab ? own : stored),
    ...(await mergeLabs(own, seen, stored, writesLab)),
    ...(isSameLesson && {
      solved: [...new Set([...stored.solved, ...own.solved])],
      progress:
        writesLab || hasProgressed
          ? serialize(progressToStore(progressOf(own), progressOf(stored), progressOf(seen)))
          : stored.progress,
    }),
    files: { ...own.files, ...stored.files, ...Object.fromEntries(changedFiles) },
  });
}

/** Identifies the work in a state's lab; empty if there is none. */
export const workOf = (text: string): string => fingerprintOf(readState(text).lab);

/** A state that opens the earlier lab with this work, if another tab has set it aside. */
export function withOwnLab(text: string, work: string): string {
  const state = readState(text);
  const own = state.earlier.find((lab) => fingerprintOf(lab) === work);
  if (!own || fingerprintOf(state.lab) === work) return text;
  const step = stepsIn(own.lines).at(-1) ?? state.step;
  const { earlier } = withoutLab({ ...state, earlier: state.earlier.filter((lab) => lab !== own) });
  return writeState({ ...state, lab: timeless(own), earlier, step });
}
