import { effect } from '@preact/signals';
import { isSameLab } from '../../client/script.ts';
import { isFilesKey, progressKey } from '../../client/storage/progress-store.ts';
import { earlierKey, parseEarlierKey, type SavedLab } from '../../client/storage/saved-lab.ts';
import type { LabHeader } from '../../lab/index.ts';
import { serialize } from '../../lessons/model/progress.ts';
import { readState, withoutLab } from '../../ui/embedded/lab-state.ts';
import type { LabEvent } from '../../ui/embedded/messages.ts';
import { checkedLab, keepLab } from '../../ui/embedded/stored-lab.ts';
import type { LabPage } from '../../ui/lab/lab-page.ts';

/* Turns the state of a lab with `remember` (ui/embedded/lab-state.ts) into the contents of the frame's store, and back. */

interface Opening {
  readonly name: string;
  readonly header: LabHeader;
  readonly exercise: string | undefined;
  /** A lab from the frame's address, which takes the place of the stored one. */
  readonly recorded: SavedLab | undefined;
}

/** A cluster that was built for another version of the exercise becomes an earlier lab, but what was solved still counts. */
export function storedIn(text: string, { name, header, exercise, recorded }: Opening) {
  const stored = readState(text);
  const lab = checkedLab(stored.lab);
  const continues = lab && !recorded && stored.exercise === exercise && isSameLab(lab.header, header);
  const { earlier, progress, files } = continues ? stored : withoutLab(stored);
  const earlierLabs = earlier.flatMap(({ saved, ...each }) => {
    const checked = checkedLab(each);
    return checked ? [[earlierKey(name, saved), { ...checked, saved }] as const] : [];
  });
  const values = Object.entries(files).filter(([key]) => isFilesKey(key));
  return {
    saved: continues ? lab : recorded,
    earlierLabs: Object.fromEntries(earlierLabs),
    values: Object.fromEntries(progress === undefined ? values : [...values, [progressKey(name), progress]]),
  };
}

/** Sends the state to the page whenever it changes. */
export function tellState(
  { lab, lesson, store: { values }, ownFiles }: LabPage,
  exercise: string | undefined,
  tell: (event: LabEvent) => void,
): void {
  const extra = () => {
    const { shownStep: step, progress } = lesson!;
    const solved = Object.keys(progress.current.steps).filter((id) => progress.isSolved(id));
    const earlier = lab.autosave.earlier.value.map(({ key, lab: { header, lines, now } }) => ({
      ...{ header, lines, now },
      saved: parseEarlierKey(key)!.saved,
    }));
    // Reading them subscribes the effect below.
    void ownFiles?.passed;
    const files = Object.fromEntries(values.keys().flatMap((key) => (isFilesKey(key) ? [[key, values.get(key)]] : [])));
    return { step, solved, progress: serialize(progress.current), exercise, earlier, files };
  };
  // Nobody would miss the time that passes in the background.
  const savesTime = (): boolean => document.hasFocus();
  const saveSoon = keepLab(lab, (state) => tell({ type: 'state', state }), { extra, savesTime });
  effect(() => {
    extra();
    saveSoon();
  });
}
