import type { LessonRunner } from '../../../client/lesson-runner.ts';

/**
 * The button that hosts show outside their menus. In a lesson, it's the one that the step's solution presses, unless
 * that would tell the learner what to do. A lab without a task invites cutting the power.
 */
export function neededAction(runner: LessonRunner | undefined): 'power' | 'cable' | undefined {
  if (!runner) return 'power';
  const step = runner.lesson.steps[runner.indexOf(runner.shownStep)];
  if (!step || runner.lesson.kind === 'challenge' || step.diagnosis) return undefined;
  const types = step.solution.map((action) => typeof action === 'object' && 'type' in action && action.type);
  return types.includes('power') ? 'power' : types.includes('link') ? 'cable' : undefined;
}
