import { createLab, type Lab, type Script, type View } from '../../lab/index.ts';
import { LocalLab, type LabWork } from './local-lab.ts';
import { withoutDrills } from '../model/drills.ts';
import type { Lesson, Step } from '../model/schema.ts';
import { headerFor } from '../model/starts.ts';
import { begin, setUp, solve, type Walkthrough } from './walkthrough.ts';

/** A moment of a lab, from which any number of copies can be made. */
export interface Checkpoint {
  readonly script: Script;
  readonly view: View;
}

export function* checkpointOf(lab: Lab): LabWork<Checkpoint> {
  while (!lab.isAtRest) yield lab;
  return { script: lab.script(), view: lab.view() };
}

/** A new lab at a checkpoint. Its script is replayed without computing views, which takes less than half the time. */
export function* labFrom({ script, view }: Checkpoint): LabWork<Lab> {
  // A swarm without a leader is shown as it was last seen, so its view depends on earlier ones.
  const lab = createLab(script.header, { publishes: view.swarm !== undefined && view.swarm.leader === undefined });
  lab.replay(script.lines);
  while (lab.advance(view.clock.now) === 'held') yield lab;
  return lab;
}

function* track(step: Step): Walkthrough {
  yield { type: 'begin', step };
}

/** A new lab at the checkpoint at which a step has just begun. It tracks that step's checks. */
export function* stepLabFrom(checkpoint: Checkpoint, step: Step): LabWork<LocalLab> {
  const copy = new LocalLab(yield* labFrom(checkpoint));
  copy.lab.publishAllChanges();
  yield* copy.run(track(step));
  return copy;
}

/** Makes labs at the beginning of a lesson's steps. However many are needed, the lesson is solved only once. */
export class StepLabs {
  readonly #lesson: Lesson;
  readonly #solver: LocalLab;
  /** One for each step that the solver has reached. */
  readonly #checkpoints: Checkpoint[] = [];

  constructor(lesson: Lesson, seed: string) {
    this.#lesson = lesson;
    this.#solver = new LocalLab(createLab(headerFor(lesson, seed)));
  }

  /** A new lab in which the step has just begun. Finish one call's work before you start the next. */
  *at(step: Step): LabWork<LocalLab> {
    const index = this.#lesson.steps.findIndex(({ id }) => id === step.id);
    if (index < 0) throw new Error(`${this.#lesson.id} has no step ${step.id}`);
    while (this.#checkpoints.length <= index) {
      yield* this.#solver.run(this.#toNextStep(this.#solver.view));
      this.#checkpoints.push(yield* checkpointOf(this.#solver.lab));
    }
    return yield* stepLabFrom(this.#checkpoints[index]!, step);
  }

  *#toNextStep(view: View): Walkthrough<View> {
    const lesson = this.#lesson;
    const [current, next] = [lesson.steps[this.#checkpoints.length - 1], lesson.steps[this.#checkpoints.length]!];
    const now = current ? yield* solve(lesson, current, view) : yield* setUp(lesson, view);
    return yield* begin(lesson, next, now, withoutDrills(next));
  }
}
