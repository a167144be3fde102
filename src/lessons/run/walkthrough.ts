import type { Input, View } from '../../lab/index.ts';
import { asInput } from '../model/actions.ts';
import { questionsMark } from '../model/answers.ts';
import { faultMark } from '../model/faults.ts';
import { versionMark } from '../model/step-versions.ts';
import { withoutDrills } from '../model/drills.ts';
import type { Predicate } from '../checks/predicate.ts';
import type { Action, Lesson, Step } from '../model/schema.ts';

/**
 * One instruction of a walkthrough. `interpret` carries it out, then resumes the generator with the lab's new view:
 * `begin`: a step begins; track its checks from now on (see createTracker);
 * `send`: send the input to the lab and, for an `exec`, wait for its `exec.done`;
 * `wait`: let time pass until the condition holds. The ID is for messages;
 * `settle`: let time pass until all checks of the current step hold (see Tracker.settled).
 */
export type Instruction =
  | { readonly type: 'begin'; readonly step: Step }
  | { readonly type: 'send'; readonly input: Input }
  | { readonly type: 'wait'; readonly until: Predicate; readonly id: string }
  | { readonly type: 'settle' };

/**
 * Brings a lab to some point of a lesson, instruction by instruction. A generator, so that the page (which talks to a
 * worker), the tests and the site's build can all run it.
 */
export type Walkthrough<Result = void> = Generator<Instruction, Result, View>;

/**
 * Performs actions one after another.
 * @param name prefix for the IDs of their executions, unique within the lab
 */
export function* perform(lesson: Lesson, actions: readonly Action[], name: string, view: View): Walkthrough<View> {
  let now = view;
  for (const [i, action] of actions.entries())
    now =
      typeof action === 'object' && 'until' in action
        ? yield { type: 'wait', until: action.until, id: `${name}.${i}` }
        : yield { type: 'send', input: asInput(lesson, action, now, `${name}.${i}`) };
  return now;
}

/**
 * Begins a step: performs its set-up and writes its mark into the lab's script.
 * @param tracked the step with the checks to wait for
 */
export function* begin(lesson: Lesson, step: Step, view: View, tracked = step): Walkthrough<View> {
  yield* perform(lesson, step.setup ?? [], `${step.id}.setup`, view);
  const fault = faultMark(step);
  if (fault) yield { type: 'send', input: fault };
  if (step.checks.some(({ question }) => question)) yield { type: 'send', input: questionsMark };
  const version = versionMark(step);
  if (version) yield { type: 'send', input: version };
  yield { type: 'send', input: { type: 'mark', name: `step ${step.id}` } };
  return yield { type: 'begin', step: tracked };
}

/** Performs a step's solution, or other actions, and waits until its checks hold. */
export function* solve(lesson: Lesson, step: Step, view: View, actions = step.solution): Walkthrough<View> {
  yield* perform(lesson, actions, step.id, view);
  return yield { type: 'settle' };
}

/** Solves the steps that come before a review task. They get no marks, so the timeline doesn't offer them. */
export function* solvePrepared(lesson: Lesson, view: View): Walkthrough<View> {
  let now = view;
  for (const step of lesson.prepared ?? []) {
    yield* perform(lesson, step.setup ?? [], `${step.id}.setup`, now);
    now = yield* solve(lesson, step, yield { type: 'begin', step });
  }
  return now;
}

/** All that comes before a lesson's first step. */
export function* setUp(lesson: Lesson, view: View): Walkthrough<View> {
  return yield* solvePrepared(lesson, yield* perform(lesson, lesson.setup ?? [], 'setup', view));
}

/**
 * Brings a new lab to the beginning of a step: performs the lesson's set-up, then begins and solves each earlier step.
 * @throws Error when the lesson has no such step
 */
export function* walkthroughTo(lesson: Lesson, stepId: string, view: View): Walkthrough<View> {
  let now = yield* setUp(lesson, view);
  for (const step of lesson.steps) {
    if (step.id === stepId) return yield* begin(lesson, step, now);
    now = yield* solve(lesson, step, yield* begin(lesson, step, now, withoutDrills(step)));
  }
  throw new Error(`${lesson.id} has no step ${stepId}`);
}
