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

function* copyAt(checkpoint: Checkpoint): LabWork<LocalLab> {
  const copy = new LocalLab(yield* labFrom(checkpoint));
  copy.lab.publishAllChanges();
  return copy;
}

/** A new lab at the checkpoint at which a step has just begun. It tracks that step's checks. */
export function* stepLabFrom(checkpoint: Checkpoint, step: Step): LabWork<LocalLab> {
  const copy = yield* copyAt(checkpoint);
  yield* copy.run(track(step));
  return copy;
}

/**
 * Makes labs at the beginning of a lesson's steps, with any of their faults. However many are needed, the lesson is
 * solved only once.
 */
export class StepLabs {
  readonly #lesson: Lesson;
  readonly #solver: LocalLab;
  /** For each step that the solver has reached: the moment before its set-up, and its beginning with each fault. */
  readonly #reached: { readonly before: Checkpoint; readonly begun: Map<Step['fault'], Checkpoint> }[] = [];

  constructor(lesson: Lesson, seed: string) {
    this.#lesson = lesson;
    this.#solver = new LocalLab(createLab(headerFor(lesson, seed)));
  }

  /** A new lab in which the step has just begun. Finish one call's work before you start the next. */
  *at(step: Step): LabWork<LocalLab> {
    const index = this.#lesson.steps.findIndex(({ id }) => id === step.id);
    if (index < 0) throw new Error(`${this.#lesson.id} has no step ${step.id}`);
    while (this.#reached.length <= index) yield* this.#reachNextStep();
    const { before, begun } = this.#reached[index]!;
    if (!begun.has(step.fault)) begun.set(step.fault, yield* this.#begin(yield* copyAt(before), step));
    return yield* stepLabFrom(begun.get(step.fault)!, step);
  }

  *#reachNextStep(): LabWork<void> {
    const [lesson, solver] = [this.#lesson, this.#solver];
    const [current, next] = [lesson.steps[this.#reached.length - 1], lesson.steps[this.#reached.length]!];
    yield* solver.run(current ? solve(lesson, current, solver.view) : setUp(lesson, solver.view));
    const before = yield* checkpointOf(solver.lab);
    this.#reached.push({ before, begun: new Map([[next.fault, yield* this.#begin(solver, next)]]) });
  }

  *#begin(local: LocalLab, step: Step): LabWork<Checkpoint> {
    yield* local.run(begin(this.#lesson, step, local.view, withoutDrills(step)));
    return yield* checkpointOf(local.lab);
  }
}
