import type { LessonRunner } from '../../../client/lesson-runner.ts';

/**
 * The button that hosts show outside their menus. In a lesson, it's the one that the step's solution presses, unless
 * that would tell the learner what to do.
 * @param invitesPowerCut whether a lab without a task shows the Power button
 */
export function neededAction(
  runner: LessonRunner | undefined,
  invitesPowerCut: boolean,
): 'power' | 'cable' | undefined {
  const step = runner?.lesson.steps[runner.indexOf(runner.shownStep)];
  if (!step || step.checks.length + step.solution.length === 0) return invitesPowerCut ? 'power' : undefined;
  if (runner!.lesson.kind === 'challenge' || step.diagnosis) return undefined;
  const types = step.solution.map((action) => typeof action === 'object' && 'type' in action && action.type);
  return types.includes('power') ? 'power' : types.includes('link') ? 'cable' : undefined;
}
