import type { LabController } from '../../client/controller.ts';
import type { LessonRunner } from '../../client/lesson-runner.ts';
import { rightAnswer } from '../../lessons/model/answers.ts';
import type { Step } from '../../lessons/model/schema.ts';
import type { ReaderAnswer, ReaderProgress } from '../../ui/embedded/messages.ts';
import { scoreOf } from '../scorm/progress.ts';

/** The reader's score and answers, as the embedding page gets them. */
export class Scorecard {
  readonly #lab: LabController;
  readonly #runner: LessonRunner;
  readonly #isSolutionShown: (step: string) => boolean;
  /** For each solved step, whether its solution had been shown by then. Reading it afterwards costs nothing. */
  readonly #solved = new Map<string, boolean>();
  /** The correct options of predictions, by `step/prediction`. Some depend on the cluster, which later steps change. */
  readonly #outcomes = new Map<string, string>();

  constructor(lab: LabController, runner: LessonRunner, isSolutionShown: (step: string) => boolean) {
    this.#lab = lab;
    this.#runner = runner;
    this.#isSolutionShown = isSolutionShown;
    // The page may have remembered an earlier visit.
    for (const [step, state] of Object.entries(runner.progress.current.steps))
      if (runner.progress.isSolved(step)) this.#solved.set(step, state === 'shown');
  }

  /** Call it in an effect, so that it sees each step at the moment it is solved. */
  update(): ReaderProgress {
    const { lesson, progress } = this.#runner;
    for (const step of lesson.steps) if (progress.isSolved(step.id)) this.#noteSolved(step);
    const solved = [...this.#solved.keys()];
    const shown = solved.filter((step) => this.#solved.get(step));
    const steps = lesson.steps.map(({ id }) => id);
    return {
      score: scoreOf({ solved, shown }, steps),
      answers: lesson.steps.flatMap((step) => [...this.#predictionsIn(step), ...this.#answersIn(step)]),
    };
  }

  #noteSolved({ id: step, predictions = {} }: Step): void {
    if (this.#solved.has(step)) return;
    this.#solved.set(step, this.#isSolutionShown(step));
    const view = this.#lab.run?.view;
    if (!view) return;
    for (const [id, question] of Object.entries(predictions))
      this.#outcomes.set(`${step}/${id}`, rightAnswer(question, view));
  }

  #predictionsIn({ id: step, predictions = {} }: Step): ReaderAnswer[] {
    return Object.keys(predictions).flatMap((id) => {
      const option = this.#runner.progress.current.predictions[`${step}/${id}`];
      if (option === undefined) return [];
      const outcome = this.#outcomes.get(`${step}/${id}`);
      return { kind: 'prediction', step, id, option, correct: outcome === undefined ? null : option === outcome };
    });
  }

  #answersIn({ id }: Step): ReaderAnswer[] {
    const { progress } = this.#runner;
    return progress.questions(id).flatMap(({ question, step, check }) => {
      const given = progress.answerTo(question);
      return given ? { kind: 'question', step, check, option: given.option, correct: given.right ?? null } : [];
    });
  }
}
