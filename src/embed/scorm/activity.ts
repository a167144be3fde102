import { likelyBeginning } from '../../lessons/model/revisions.ts';
import { readProgress, resultOf, stepToOpen, writeProgress, type SavedProgress } from './progress.ts';
import type { Session } from './session.ts';

/** What the LMS's record of a lesson depends on. */
export interface ActivitySteps {
  readonly steps: readonly string[];
  /** Those of them that have no checks. They are done as soon as they are shown. */
  readonly unchecked: readonly string[];
  /** The step IDs of the lesson's earlier revisions, oldest first. */
  readonly revisions?: readonly (readonly string[])[];
  /** For each former step ID, the current step that it leads to. */
  readonly replacements?: Readonly<Record<string, string>>;
}

const [status, score] = ['cmi.core.lesson_status', 'cmi.core.score.raw'];

/** One lesson of a package: resumes it from the LMS's record, and keeps that record up to date. */
export class Activity {
  /** Undefined for a lesson that has not begun. */
  readonly stepToOpen: string | undefined;
  readonly #session: Session;
  readonly #unchecked: readonly string[];
  readonly #revisions: readonly (readonly string[])[];
  #progress: SavedProgress;

  constructor(session: Session, { steps, unchecked, revisions = [], replacements = {} }: ActivitySteps) {
    this.#session = session;
    this.#unchecked = unchecked;
    this.#revisions = [...revisions, steps];
    const saved = readProgress(session.read('cmi.suspend_data'), [...new Set([...steps, ...revisions.flat()])]);
    const began = likelyBeginning(this.#revisions, saved.solved) ?? this.#revisions.length;
    this.#progress = revisions.length > 0 ? { began, ...saved } : saved;
    const place = session.read('cmi.core.lesson_location').trim();
    this.stepToOpen = stepToOpen(replacements[place] ?? place, this.#progress, steps);
    const isNew = /^(not attempted|browsed|)$/.test(session.read(status));
    session.record({
      // Without it, learning systems begin anew at the next visit. Set it at once: a page may be closed at any time.
      'cmi.core.exit': 'suspend',
      ...(isNew && { [status]: 'incomplete', 'cmi.core.score.min': '0', 'cmi.core.score.max': '100' }),
      // The last visit may have ended before its result was saved.
      ...this.#improvements(),
    });
  }

  opened(step: string): void {
    this.#session.record({ 'cmi.core.lesson_location': step });
    if (this.#unchecked.includes(step)) this.solved(step, false);
  }

  /** @param wasShown whether the learner has opened the solution. The better of several attempts counts */
  solved(step: string, wasShown: boolean): void {
    const { solved, shown } = this.#progress;
    const isFirst = !solved.includes(step);
    this.#progress = {
      ...this.#progress,
      solved: isFirst ? [...solved, step] : solved,
      shown: wasShown && isFirst ? [...shown, step] : shown.filter((each) => wasShown || each !== step),
    };
    this.#session.record({ 'cmi.suspend_data': writeProgress(this.#progress), ...this.#improvements() });
  }

  /** The score and the status, where the progress gives better ones than the LMS has. */
  #improvements(): Record<string, string> {
    const result = resultOf(this.#progress, this.#revisions);
    return {
      ...(result.score > Number(this.#session.read(score)) && { [score]: String(result.score) }),
      ...(result.isComplete && !/^(completed|passed)$/.test(this.#session.read(status)) && { [status]: 'completed' }),
    };
  }
}
