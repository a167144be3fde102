import { finish as runWork } from '../../../src/course/prove/prove.ts';
import { StepLabs } from '../../../src/lessons/run/checkpoints.ts';
import { asCommand, walkthroughTo, solve, type Action, type Lesson, type Step } from '../../../src/lessons/index.ts';
import { localLabFor } from '../../../src/lessons/run/outputs.ts';
import type { CommandResult, LocalLab } from '../../../src/lessons/run/local-lab.ts';
import { tipAfter } from '../../unit/lessons/tips.ts';

export const second = 1_000_000;

export { runWork };

/** A lab in which a step has just begun. */
export async function labAt(lesson: Lesson, step: Step, seed = 'proof'): Promise<LocalLab> {
  const lab = localLabFor(lesson, seed);
  await runWork(lab.run(walkthroughTo(lesson, step.id, lab.view)));
  return lab;
}

/** Like `labAt`, for many labs of one lesson: they share the work of solving the earlier steps. */
export function sharedLabs(lesson: Lesson): (step: Step) => Promise<LocalLab> {
  let labs: StepLabs | undefined;
  return (step) => runWork((labs ??= new StepLabs(lesson, 'proof')).at(step));
}

/** Performs the step's solution, or other actions, and waits until all checks hold. */
export async function solveStep(
  lab: LocalLab,
  lesson: Lesson,
  step: Step,
  actions: readonly Action[] = step.solution,
): Promise<void> {
  await runWork(lab.run(solve(lesson, step, lab.view, actions)));
}

/** The rules that explain the commands' output. */
export async function rulesFor(
  lesson: Lesson,
  actions: readonly Action[],
  results: readonly CommandResult[],
  { lab }: LocalLab,
) {
  const rules: (string | undefined)[] = [];
  for (const [i, { host, line }] of actions.flatMap((action) => asCommand(lesson, action) ?? []).entries()) {
    const output = (results[i]?.stdout ?? '') + (results[i]?.stderr ?? '');
    rules.push((await tipAfter(lab, { command: line, host, output }))?.rule);
  }
  return rules;
}

/** For each check, by name, whether it holds. */
export const checkResults = (lab: LocalLab, step: Step): Record<string, boolean | undefined> =>
  Object.fromEntries(step.checks.map((check, i) => [check.name, lab.tracker.standing.verdicts[i]?.met]));

/** The result of `checkResults` for a solved step. */
export const allHold = (step: Step): Record<string, boolean> =>
  Object.fromEntries(step.checks.map((check) => [check.name, true]));
