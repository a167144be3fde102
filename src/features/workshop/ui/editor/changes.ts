import type { LessonData } from '../../../../lessons/formats/data.ts';

/* Tells edits that only change words from those that change what happens in a lab. */

const clusterOf = ({ id, start, own, setup }: LessonData): unknown => [id, start, own, setup];

/** Whether a lab that has reached a step must be rebuilt after an edit. It has run the solutions of the steps before. */
export function needsNewLab(before: LessonData, after: LessonData, step: string | undefined): boolean {
  const reached = before.steps.findIndex(({ id }) => id === step);
  const keyOf = (data: LessonData): string =>
    JSON.stringify([
      clusterOf(data),
      data.steps.map(({ id, setup, checks, captions, solution }, i) => [
        id,
        setup,
        checks,
        captions?.map((each) => [each.id, each.when]),
        i < reached && solution,
      ]),
    ]);
  return keyOf(before) !== keyOf(after);
}

/** The step to show after an edit: the same one or, if it was renamed or removed, the one now in its place. */
export function stepAfterEdit(before: LessonData, after: LessonData, step: string | undefined): string | undefined {
  if (after.steps.some(({ id }) => id === step)) return step;
  const index = before.steps.findIndex(({ id }) => id === step);
  return after.steps[Math.min(index, after.steps.length - 1)]?.id;
}

/** Everything that a lesson's outputs depend on; undefined if it has none. */
export function outputsKey(data: LessonData): string | undefined {
  if (!data.steps.some(({ outputs }) => outputs)) return undefined;
  const steps = data.steps.map(({ id, setup, checks, solution, outputs }) => [id, setup, checks, solution, outputs]);
  return JSON.stringify([clusterOf(data), steps]);
}
