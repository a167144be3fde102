import type { Input, LabPort, Script } from '../../lab/index.ts';
import { asCommand } from '../../lessons/model/actions.ts';
import { faultsIn, withFaults } from '../../lessons/model/faults.ts';
import { stepBegunAt } from '../../lessons/model/step-versions.ts';
import { allRevisions, gradedStep } from '../../lessons/model/revisions.ts';
import type { Action, Lesson, Step } from '../../lessons/model/schema.ts';
import { headerFor } from '../../lessons/model/starts.ts';
import type { SharedLab } from '../../sharing/index.ts';
import { isByLearner, isSameLab, markedStep, sameInput, stepsIn } from '../script.ts';
import { checkScript } from './check-script.ts';

const needsInput = (action: Action): boolean => typeof action === 'string' || !('until' in action);

/** Whether an input performs an action. A placeholder, such as a join token, stands for any one word. */
function performs(lesson: Lesson, input: Input, action: Action): boolean {
  const command = asCommand(lesson, action);
  if (!command || input.type !== 'exec') return sameInput(input, action as Input);
  const wanted = `${command.prelude ?? ''} ${command.line}`.trim().split(/\s+/);
  const words = input.command.trim().split(/\s+/);
  return words.length === wanted.length && wanted.every((word, i) => word === words[i] || /\{[\w:-]+\}/.test(word));
}

/**
 * The steps whose set-up a script can't have, because it follows an earlier revision: those that were added since, and
 * the step after each, which clears up after it.
 */
function changedSince(lesson: Lesson, { lines }: Script): Step[] {
  const begun = stepsIn(lines);
  const revision = allRevisions(lesson).findLast((ids) => begun.every((id, i) => ids[i] === id));
  const isAdded = (step: Step | undefined): boolean => step !== undefined && revision?.includes(step.id) === false;
  return lesson.steps.filter((step, i) => isAdded(step) || isAdded(lesson.steps[i - 1]));
}

/** Whether a script has the lesson's hosts and all of the step's set-up, and no other set-up. */
function hasOriginalSetup(lesson: Lesson, step: Step, { header, lines }: Script): boolean {
  const earlier = lesson.steps.slice(0, lesson.steps.indexOf(step));
  const changed = changedSince(lesson, { header, lines });
  const required = [lesson, ...earlier.filter((each) => !changed.includes(each)), step]
    .flatMap(({ setup = [] }) => setup)
    .filter(needsInput);
  // The page solves the steps that a learner skips.
  const allowed = [...required, ...earlier.flatMap(({ setup = [], solution }) => [...setup, ...solution])];
  return (
    isSameLab(header, headerFor(lesson, header.seed)) &&
    required.every((action) => lines.some(({ input }) => performs(lesson, input, action))) &&
    lines.every(({ input }) => input.type !== 'exec' || allowed.some((action) => performs(lesson, input, action)))
  );
}

/**
 * Whether a lab has a set-up of its own that reaches a step's goal without the learner. A different set-up alone proves
 * nothing, because the author may have edited the lesson since the lab began.
 */
export async function isSolvedBySetup(lesson: Lesson, step: Step, lab: SharedLab, port: LabPort): Promise<boolean> {
  const { header, lines } = lab.script;
  const start = lines.findIndex(({ input }) => gradedStep(lesson, markedStep(input, 'step')) === step);
  const before = lines.slice(0, start);
  // The answers stay in the script below, so they alone would solve a step that only had questions.
  const needsWork =
    step.solution.some(needsInput) && stepBegunAt(lesson, lines, start)?.checks.some(({ question }) => !question);
  const played = withFaults(lesson, faultsIn(before));
  const playedStep = played.steps[lesson.steps.indexOf(step)]!;
  if (!needsWork || hasOriginalSetup(played, playedStep, { header, lines: before })) return false;
  const unattended = [...before, ...lines.slice(start).filter((line) => !isByLearner(line))];
  const { solved } = await checkScript(lesson, { ...lab, script: { header, lines: unattended } }, port, [step.id]);
  return solved.includes(step.id);
}
