import { createLab, type Lab, type View } from '../../lab/index.ts';
import { onlyReads } from '../../shell/command-effect.ts';
import { asCommand } from '../model/actions.ts';
import { begin, perform, solve } from './walkthrough.ts';
import { checkpointOf, labFrom } from './checkpoints.ts';
import { LocalLab, type LabWork } from './local-lab.ts';
import type { Lesson, OutputSource, Step } from '../model/schema.ts';
import { formatOutput, type ShownLine } from './shown.ts';
import { withoutDrills } from '../model/drills.ts';
import { headerFor } from '../model/starts.ts';

/** The outputs that a step shows, by name. */
export type StepOutputs = Map<string, readonly ShownLine[]>;

/** A new lab with the hosts that a lesson starts with. The default seed is the one that learners get. */
export function localLabFor(lesson: Lesson, seed = lesson.id): LocalLab {
  return new LocalLab(createLab(headerFor(lesson, seed)));
}

/** What the pages show of a lesson's lab, each by the ID of the step. */
export interface Recordings {
  /** The cluster at the beginning of each step. */
  readonly clusters: ReadonlyMap<string, View>;
  /** The command outputs in the lesson's text. */
  readonly outputs: ReadonlyMap<string, StepOutputs>;
}

/** Follows the lab in which a lesson is recorded. It must change nothing there. */
export interface LabObserver {
  /** Gets each change of the view, in order. */
  noteView(view: View): void;
  /** A step has begun. The view is its entry in `Recordings.clusters`. */
  noteStep(step: Step, view: View, lab: Lab): void;
}

/**
 * Plays a lesson once, in the lab that learners get. An output's command runs in a copy of that lab unless it only
 * reads, so that it can't disturb the rest of the lesson.
 *
 * @param steps how far to play: the lesson's first steps
 */
export function* recordLesson(lesson: Lesson, steps = lesson.steps, observer?: LabObserver): LabWork<Recordings> {
  const clusters = new Map<string, View>();
  const outputs = new Map(lesson.steps.map(({ id }): [string, StepOutputs] => [id, new Map<string, ShownLine[]>()]));
  if (steps.length === 0) return { clusters, outputs };

  const main = localLabFor(lesson);
  main.lab.output.subscribe(({ type }) => type === 'patch' && observer?.noteView(main.view));
  function* record(step: Step, at: Moment): LabWork<void> {
    for (const [name, source] of outputsAt(step, at)) {
      const { view } = main;
      const lab = isHarmless(lesson, source) ? main : new LocalLab(yield* labFrom(yield* checkpointOf(main.lab)));
      const [result] = yield* lab.run(perform(lesson, [source.run], name, view));
      if (result) outputs.get(step.id)!.set(name, formatOutput(result, source));
    }
  }

  yield* main.run(perform(lesson, lesson.setup ?? [], 'setup', main.view));
  for (const step of steps) {
    yield* main.run(begin(lesson, withoutDrills(step), main.view));
    clusters.set(step.id, main.view);
    observer?.noteStep(step, main.view, main.lab);
    yield* record(step, 'start');
    if (step === steps.at(-1) && outputsAt(step, 'end').length === 0) break;
    yield* main.run(solve(lesson, step, main.view));
    yield* record(step, 'end');
  }
  return { clusters, outputs };
}

/** Records only the outputs, so it stops after the last step that has any. */
export function* recordOutputs(lesson: Lesson): LabWork<Recordings['outputs']> {
  const last = lesson.steps.findLastIndex(({ outputs = {} }) => Object.keys(outputs).length > 0);
  return (yield* recordLesson(lesson, lesson.steps.slice(0, last + 1))).outputs;
}

/**
 * Records the outputs of one step, without running those of the others. For a whole lesson, `recordOutputs` is faster.
 * @throws Error when the lesson has no such step
 */
export function* outputsOf(lesson: Lesson, step: Step): LabWork<StepOutputs> {
  const index = lesson.steps.findIndex(({ id }) => id === step.id);
  if (index < 0) throw new Error(`${lesson.id} has no step ${step.id}`);
  const earlier = lesson.steps.slice(0, index).map((each) => ({ ...each, outputs: {} }));
  return (yield* recordLesson(lesson, [...earlier, step])).outputs.get(step.id)!;
}

type Moment = NonNullable<OutputSource['at']>;

const outputsAt = ({ outputs = {} }: Step, moment: Moment): [string, OutputSource][] =>
  Object.entries<OutputSource>(outputs).filter(([, { at = 'end' }]) => at === moment);

function isHarmless(lesson: Lesson, { run }: OutputSource): boolean {
  const command = asCommand(lesson, run);
  return command !== undefined && onlyReads(command.line);
}
