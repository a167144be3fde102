import type { ShiftGrader } from '../../model/shift/grader.ts';
import { openLab } from '../../../../lab/open.ts';

/** Loads the grader of shifts, with the incident generator. It replays each attempt in a worker. */
export async function loadGrader(): Promise<ShiftGrader> {
  const grading = await import('../../model/shift/grader.ts');
  return new grading.ShiftGrader(openLab);
}
