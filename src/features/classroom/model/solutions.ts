import { startsWith } from '../../../client/script.ts';
import type { LabStore } from '../../../client/storage/lab-store.ts';
import { solutionKey, type SavedLab } from '../../../client/storage/saved-lab.ts';
import type { Lesson } from '../../../lessons/model/schema.ts';
import { joinValues, ownValuesInLab, type OwnValue } from '../../../sharing/private/index.ts';

/** What a hand-in contains. Replaying the labs proves that the goals of the steps were met. */
export interface HandedIn {
  readonly solved: readonly string[];
  readonly labs: readonly SavedLab[];
}

export interface SearchedSolutions {
  readonly all: HandedIn;
  readonly values: readonly OwnValue[];
  /** Without the steps whose labs have those values. */
  readonly withoutValues: HandedIn;
}

/**
 * The stored labs in which these steps were solved, for a hand-in, and the learner's own values in them.
 * @param unconfirmed keeps the values that are still to be asked about
 */
export async function searchSolutions(
  store: LabStore,
  lesson: Lesson,
  steps: readonly string[],
  unconfirmed: (found: readonly OwnValue[]) => readonly OwnValue[],
): Promise<SearchedSolutions> {
  const stored = await store.read((labs) => Promise.all(steps.map((step) => labs.get(solutionKey(lesson.id, step)))));
  const found = stored.map((lab) => (lab ? unconfirmed(ownValuesInLab(lab, lesson)) : []));
  // A step's lab may already have a value that only a later command reveals as a secret.
  const hasSecrets = (lab: SavedLab): boolean =>
    stored.some(
      (later, i) =>
        later && startsWith(later, lab) && found[i]!.some(({ lineCount = -1 }) => lineCount < lab.lines.length),
    );
  const isClean = stored.map((lab) => !lab || !hasSecrets(lab));
  return {
    all: { solved: steps, labs: distinctLabs(stored) },
    values: joinValues(found),
    withoutValues: {
      solved: steps.filter((_, i) => isClean[i]),
      labs: distinctLabs(stored.filter((_, i) => isClean[i])),
    },
  };
}

/** A lab in which several steps were solved is listed once. */
function distinctLabs(stored: readonly (SavedLab | undefined)[]): SavedLab[] {
  const found = stored.filter((lab) => lab !== undefined);
  const continues = (later: SavedLab, lab: SavedLab): boolean => lab.now <= later.now && startsWith(later, lab);
  return found.filter(
    (lab, i) => !found.some((other, j) => i !== j && continues(other, lab) && !(continues(lab, other) && j < i)),
  );
}
