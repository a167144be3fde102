/** The controls of a lab that a course can keep out of sight until a step introduces them. */
export const controlNames = [
  'power',
  'cable',
  'drain',
  'tools',
  'fast-forward',
  'speed',
  'timeline',
  'browser',
  'editor',
  'layers',
  'why',
] as const;
export type Control = (typeof controlNames)[number];

/** As much of a lesson as it takes to tell which controls it introduces. */
export interface Introductions {
  readonly id: string;
  readonly project?: object;
  readonly steps: readonly { readonly id: string; readonly introduces?: readonly Control[] | undefined }[];
}

/** A project has these, whichever lesson introduces them. */
const projectControls: readonly Control[] = ['browser', 'editor'];

/**
 * The controls that are hidden in a step, because the course introduces them later.
 * @param lessons the lessons whose introductions count, in the order of the course
 */
export function hiddenControls(lessons: readonly Introductions[], lesson: string, step: string): Control[] {
  const steps = lessons.flatMap((each) =>
    each.steps.map(({ id, introduces = [] }) => ({ of: each.id, id, introduces })),
  );
  const at = steps.findIndex(({ of, id }) => of === lesson && id === step);
  if (at < 0) return [];
  const given = lessons.find(({ id }) => id === lesson)?.project ? projectControls : [];
  return controlNames.filter(
    (control) => !given.includes(control) && steps.findIndex(({ introduces }) => introduces.includes(control)) > at,
  );
}
