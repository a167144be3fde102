import type { LabPage } from '../lab-page.ts';

/**
 * The button that hosts show outside their menus. In a lesson, it's the one that the step's solution presses, unless
 * that would tell the learner what to do.
 * @param invitesPowerCut whether to show Power in a lab without a task, or to a learner who wants all controls
 */
export function neededAction(
  { lesson, diagrams: { step }, layout }: LabPage,
  invitesPowerCut: boolean,
): 'power' | 'cable' | undefined {
  const { solution = [], checks = [], diagnosis } = step ?? {};
  const isSecret = lesson?.lesson.kind === 'challenge' || diagnosis;
  const inputs = isSecret ? [] : solution.filter((action) => typeof action === 'object' && 'type' in action);
  if (inputs.some(({ type }) => type === 'power')) return 'power';
  if (inputs.some((input) => input.type === 'link' && input.cut)) return 'cable';
  const isFree = checks.length + solution.length === 0 || layout.showAllControls.value;
  return isFree && invitesPowerCut ? 'power' : undefined;
}
