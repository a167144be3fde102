import { effect } from '@preact/signals';
import type { SavedLab } from '../../client/storage/saved-lab.ts';
import { isPlain } from '../../lab/script/guards.ts';
import { serialize } from '../../lessons/model/progress.ts';
import type { LabEvent } from '../../ui/embedded/messages.ts';
import { keepLab, readStoredLab } from '../../ui/embedded/stored-lab.ts';
import type { LabPage } from '../../ui/lab/lab-page.ts';

/*
 * The state of a lab with `remember`: a stored lab (stored-lab.ts) that also has the `progress` as the site stores it,
 * and the JSON of its `exercise`, if it shows one. For the poster, it names the `step` on screen and the `solved` ones.
 */

export interface Remembered {
  readonly lab?: SavedLab | undefined;
  readonly progress?: string | undefined;
}

/** A cluster that was built for another version of the exercise is left out, but what was solved still counts. */
export function readState(state: string, exercise: string | undefined): Remembered {
  try {
    const stored: unknown = JSON.parse(state);
    if (!isPlain(stored) || stored['format'] !== 1) return {};
    const { progress } = stored;
    return {
      lab: stored['exercise'] === exercise ? readStoredLab(state) : undefined,
      progress: typeof progress === 'string' ? progress : undefined,
    };
  } catch {
    return {};
  }
}

/** Sends the state to the page whenever it changes. */
export function tellState(
  { lab, lesson }: LabPage,
  exercise: string | undefined,
  tell: (event: LabEvent) => void,
): void {
  const extra = () => {
    const { shownStep: step, progress } = lesson!;
    const solved = Object.keys(progress.current.steps).filter((id) => progress.isSolved(id));
    return { step, solved, progress: serialize(progress.current), exercise };
  };
  // Otherwise two open tabs would take turns to overwrite each other.
  const savesTime = (): boolean => document.hasFocus();
  const saveSoon = keepLab(lab, (state) => tell({ type: 'state', state }), { extra, savesTime });
  effect(() => {
    extra();
    saveSoon();
  });
}
