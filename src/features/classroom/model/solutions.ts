import { startsWith } from '../../../client/script.ts';
import type { LabStore } from '../../../client/storage/lab-store.ts';
import { solutionKey, type SavedLab } from '../../../client/storage/saved-lab.ts';

/**
 * The stored labs in which these steps were solved, for a hand-in: replaying them proves that the goals were met. A lab
 * in which several steps were solved is listed once.
 */
export async function solutionsOf(store: LabStore, lesson: string, steps: readonly string[]): Promise<SavedLab[]> {
  const stored = await store.read((labs) => Promise.all(steps.map((step) => labs.get(solutionKey(lesson, step)))));
  const found = stored.filter((lab) => lab !== undefined);
  const continues = (later: SavedLab, lab: SavedLab): boolean => lab.now <= later.now && startsWith(later, lab);
  return found.filter(
    (lab, i) => !found.some((other, j) => i !== j && continues(other, lab) && !(continues(lab, other) && j < i)),
  );
}
