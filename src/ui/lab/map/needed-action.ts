import type { LabPage } from '../lab-page.ts';

/** The host's button that the step's solution presses, unless showing it would tell the learner what to do. */
export function pressedInSolution({ lesson, diagrams: { step } }: LabPage): 'power' | 'cable' | undefined {
  const isSecret = lesson?.lesson.kind === 'challenge' || step?.diagnosis;
  const inputs = isSecret
    ? []
    : (step?.solution ?? []).filter((action) => typeof action === 'object' && 'type' in action);
  if (inputs.some(({ type }) => type === 'power')) return 'power';
  return inputs.some((input) => input.type === 'link' && input.cut) ? 'cable' : undefined;
}

/** The button that hosts show outside their menus: the step's, or else Power in a lab without a task. */
export function neededAction(page: LabPage): 'power' | 'cable' | undefined {
  const { solution = [], checks = [] } = page.diagrams.step ?? {};
  const isFree = checks.length + solution.length === 0 || page.layout.showAllControls.value;
  return pressedInSolution(page) ?? (isFree ? 'power' : undefined);
}
