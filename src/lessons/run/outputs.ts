import { createLab } from '../../lab/index.ts';
import { begin, perform, solve } from './walkthrough.ts';
import { checkpointOf, labFrom } from './checkpoints.ts';
import { LocalLab, type LabWork } from './local-lab.ts';
import type { Lesson, OutputSource, Step } from '../model/schema.ts';
import { formatOutput, type ShownLine } from './shown.ts';
import { headerFor } from '../model/starts.ts';

/** Seed of the labs in which the outputs are recorded. */
const seed = 'outputs';

/** The outputs that a step shows, by name. */
export type StepOutputs = Map<string, readonly ShownLine[]>;

/** A new lab with the hosts that a lesson starts with. */
export function localLabFor(lesson: Lesson, withSeed = seed): LocalLab {
  return new LocalLab(createLab(headerFor(lesson, withSeed)));
}

/**
 * Records the outputs that a lesson shows, by the ID of their step. One lab goes through the lesson, and each command
 * runs in a copy of it, so that no output depends on which others the lesson shows.
 *
 * @param steps the steps whose outputs are wanted
 * @throws Error when the lesson lacks one of the steps
 */
export function* recordOutputs(lesson: Lesson, steps = lesson.steps): LabWork<Map<string, StepOutputs>> {
  const unknown = steps.find(({ id }) => !lesson.steps.some((step) => step.id === id));
  if (unknown) throw new Error(`${lesson.id} has no step ${unknown.id}`);
  const recorded = new Map(steps.map(({ id }): [string, StepOutputs] => [id, new Map<string, readonly ShownLine[]>()]));
  const wanted = steps.flatMap(({ id, outputs }) =>
    Object.entries<OutputSource>(outputs ?? {}).map(([name, source]) => ({ id, name, source })),
  );
  let remaining = wanted.length;
  if (remaining === 0) return recorded;

  const main = localLabFor(lesson);
  function* record(step: Step, at: 'start' | 'end'): LabWork<void> {
    for (const { id, name, source } of wanted) {
      if (id !== step.id || (source.at ?? 'end') !== at) continue;
      const { view } = main;
      // After the last output, the main lab is no longer needed.
      const lab = --remaining === 0 ? main : new LocalLab(yield* labFrom(yield* checkpointOf(main.lab)));
      const [result] = yield* lab.run(perform(lesson, [source.run], name, view));
      if (result) recorded.get(id)!.set(name, formatOutput(result, source));
    }
  }

  yield* main.run(perform(lesson, lesson.setup ?? [], 'setup', main.view));
  for (const step of lesson.steps) {
    yield* main.run(begin(lesson, step, main.view));
    yield* record(step, 'start');
    if (remaining > 0) yield* main.run(solve(lesson, step, main.view));
    yield* record(step, 'end');
    if (remaining === 0) break;
  }
  return recorded;
}

/**
 * Records the outputs of one step. For a whole lesson, `recordOutputs` is faster.
 * @throws Error when the lesson has no such step
 */
export function* outputsOf(lesson: Lesson, step: Step): LabWork<StepOutputs> {
  return (yield* recordOutputs(lesson, [step])).get(step.id)!;
}
