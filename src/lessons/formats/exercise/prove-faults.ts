import { say, type Text } from '../../../i18n/text.ts';
import { second } from '../../../lab/time.ts';
import { withFaults, withOtherFaults } from '../../model/faults.ts';
import type { Action, Lesson, Step } from '../../model/schema.ts';
import { StepLabs } from '../../run/checkpoints.ts';
import { UnendedError, type LabWork, type LocalLab } from '../../run/local-lab.ts';
import { perform } from '../../run/walkthrough.ts';
import { prove, type Problem } from './prove.ts';

export interface FaultProblem extends Problem {
  /** The lesson and the step with the fault that has the problem. */
  readonly lesson: Lesson;
  readonly step: Step;
}

/** The virtual time for which a repair is watched after its last action. */
const watched = 40 * second;

/** The virtual time that each action of a repair may take. A wrong one often waits for tasks that crash without end. */
const patience = 180 * second;

const repairedByOther: Text = {
  ko: '"{other}"의 해법으로도 풀려서 원인을 찾을 필요가 없어요',
  en: 'the solution of "{other}" repairs it too, so nobody has to find the cause',
};

function* solves(lesson: Lesson, lab: LocalLab, actions: readonly Action[]): LabWork<boolean> {
  let wasSolved = false;
  const watch = (): boolean => (wasSolved ||= lab.tracker.standing.met);
  lab.lab.output.subscribe(() => void watch());
  try {
    yield* lab.run(perform(lesson, actions, 'other', lab.view), patience);
    yield* lab.advance(watched, watch);
  } catch (error) {
    // The wrong repair may wait for something that never happens.
    if (!(error instanceof UnendedError)) throw error;
  }
  return watch();
}

/** Proves a lesson with each of its other faults, and that no fault's solution repairs another. It has passed `prove`. */
export function* proveFaults(loaded: Lesson): LabWork<FaultProblem[]> {
  const problems: FaultProblem[] = [];
  for (const { lesson, step } of withOtherFaults(loaded))
    for (const problem of yield* prove({ lesson, run: [], from: lesson.steps.indexOf(step) }))
      problems.push({ ...problem, lesson, step });
  if (problems.length > 0) return problems;
  const labs = new StepLabs(loaded, 'proof');
  for (const [i, { id, faults = [] }] of loaded.steps.entries())
    for (const { fault } of faults) {
      const lesson = withFaults(loaded, { [id]: fault });
      const step = lesson.steps[i]!;
      for (const { fault: other, solution } of faults.filter((each) => each.fault !== fault))
        if (yield* solves(lesson, yield* labs.at(step), solution))
          problems.push({ place: `steps[${i}].checks`, what: say(repairedByOther, { other }), lesson, step });
    }
  return problems;
}
