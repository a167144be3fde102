import { isByLearner, sameInput, stepsIn } from '../../client/script.ts';
import { hashedKey } from '../../client/storage/hashed-key.ts';
import { earlierKey, parseEarlierKey, type SavedLab } from '../../client/storage/saved-lab.ts';
import { earlierKeys, shelfOf, writeWork, type WorkKind } from '../../client/storage/write-rule.ts';
import { progressToStore, serialize, storedProgress, type Progress } from '../../lessons/model/progress.ts';
import { readState, withoutLab, writeState, type LabState } from '../../ui/embedded/lab-state.ts';

/* A page stores a frame's state under one key, which its other tabs write to as well. It follows write-rule.ts. */

const name = 'lab';

/** The reader's inputs. Merely opening a lab adds others, and an input only gets its time once the emulator has it. */
const workIn = (lab: SavedLab | undefined) => lab?.lines.filter(isByLearner).map(({ input }) => input) ?? [];

const hasWork = (lab: SavedLab | undefined): lab is SavedLab => workIn(lab).length > 0;

const kind: WorkKind<SavedLab> = {
  contains: (lab, other) => {
    const [work, part] = [workIn(lab), workIn(other)];
    const isPrefix = part.length <= work.length && part.every((input, i) => sameInput(input, work[i]!));
    return (
      part.length === 0 ||
      (isPrefix && firstStepOf(lab) === firstStepOf(other) && lab.header.seed === other.header.seed)
    );
  },
  fingerprint: (lab) => hashedKey('', [JSON.stringify([firstStepOf(lab), workIn(lab)])]),
};

/** The step at which the reader's work began. */
const firstStepOf = ({ lines }: SavedLab): string | undefined =>
  stepsIn(lines.slice(0, lines.findIndex(isByLearner))).at(-1);

const fingerprintOf = (lab: SavedLab | undefined): string => (hasWork(lab) ? kind.fingerprint(lab) : '');

/** The time is left out, since it differs between the copies of one lab. */
const timeless = ({ header, lines, now }: SavedLab): SavedLab => ({ header, lines, now });

async function mergeLabs(own: LabState, seen: LabState, stored: LabState, writesLab: boolean) {
  const labs = new Map(stored.earlier.map((lab) => [earlierKey(name, lab.saved), timeless(lab)]));
  if (stored.lab) labs.set(name, stored.lab);
  const shelf = shelfOf(labs);
  const [ownEarlier, seenEarlier] = [own.earlier.map(fingerprintOf), seen.earlier.map(fingerprintOf)];
  for (const key of await earlierKeys(shelf, name)) {
    const lab = labs.get(key)!;
    const fingerprint = fingerprintOf(lab);
    // The reader has deleted or reopened it, or another tab has set aside a part of this tab's lab.
    const isPart = writesLab && own.lab !== undefined && kind.contains(own.lab, lab);
    if ((seenEarlier.includes(fingerprint) || isPart) && !ownEarlier.includes(fingerprint)) labs.delete(key);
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

/** Whether a stored state has the work of a tab's lab, in any place. */
export function hasLabOf(storedText: string, ownText: string): boolean {
  const [{ lab, earlier }, { lab: own }] = [readState(storedText), readState(ownText)];
  return !hasWork(own) || [...earlier, ...(lab ? [lab] : [])].some((each) => kind.contains(each, own));
}

/** Two tabs that write in the same instant can leave a copy of a lab from a few keys before its end. */
function withoutParts(state: LabState): LabState {
  const all = [...state.earlier, ...(state.lab ? [state.lab] : [])];
  const isPart = (part: SavedLab): boolean => all.some((lab) => kind.contains(lab, part) && !kind.contains(part, lab));
  return { ...state, earlier: state.earlier.filter((lab) => !isPart(lab)) };
}

/** The state for a tab to start from. It opens the lab with the tab's own work, if another tab has set that aside. */
export function withOwnLab(text: string, work: string): string {
  const state = withoutParts(readState(text));
  const own = state.earlier.find((lab) => fingerprintOf(lab) === work);
  if (!own || fingerprintOf(state.lab) === work) return text === '' ? '' : writeState(state);
  const step = stepsIn(own.lines).at(-1) ?? state.step;
  const { earlier } = withoutLab({ ...state, earlier: state.earlier.filter((lab) => lab !== own) });
  return writeState({ ...state, lab: timeless(own), earlier, step });
}
