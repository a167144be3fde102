import type { Input, View } from '../lab/index.ts';
import { answerIn, answerMark, rightAnswer } from '../lessons/model/answers.ts';
import type { Question } from '../lessons/model/question.ts';
import type { Step } from '../lessons/model/schema.ts';
import type { Tracker } from '../lessons/run/tracker.ts';
import type { LabController } from './controller.ts';
import type { LessonProgress } from './lesson-progress.ts';

/**
 * The answers to the questions of a lab's step. The progress keeps them through Undo, and the script has them for the
 * grader. A live lab's checks hear an answer when its mark comes back, so they judge it by the same view as a replay.
 */
export class StepAnswers {
  readonly #step: Step;
  readonly #tracker: Tracker;
  readonly #lab: LabController;
  readonly #progress: LessonProgress;
  /** The latest answers in the script. */
  readonly #recorded = new Map<Question, string>();

  constructor(step: Step, tracker: Tracker, lab: LabController, progress: LessonProgress) {
    this.#step = step;
    this.#tracker = tracker;
    this.#lab = lab;
    this.#progress = progress;
  }

  /** Passes an answer on to the checks of a lab that is ready. */
  give(question: Question, option: string): void {
    const check = this.#step.checks.find((each) => each.question === question);
    if (!check) return;
    if (this.#lab.phase.is === 'live' && !this.#lab.isReadOnly) this.#lab.run!.send(answerMark(check, option));
    else this.#tracker.answer(question, option);
  }

  /** Call this with each input of the step. Returns whether it was an answer. */
  hear(input: Input): boolean {
    const answer = answerIn(input, this.#step.checks);
    if (!answer) return false;
    const { question, option } = answer;
    this.#recorded.set(question, option);
    this.#tracker.answer(question, option);
    if (this.#lab.phase.is === 'live' && this.#progress.answerTo(question)?.option === option)
      this.#progress.recordAnswer(question, { option, right: this.#isRight(question) });
    return true;
  }

  /** Makes the script and the progress agree, once the lab is ready. */
  reconcile(view: View): void {
    for (const { question } of this.#progress.questions(this.#step.id)) {
      const [given, recorded] = [this.#progress.answerTo(question), this.#recorded.get(question)];
      const option = given?.option ?? recorded;
      if (option === undefined) continue;
      // A solved step's answer may be about another cluster, such as an imported one, and it stays right.
      if (given?.right && this.#progress.isSolved(this.#step.id)) {
        if (!this.#isRight(question)) this.give(question, rightAnswer(question, view));
      } else if (option === recorded) this.#progress.recordAnswer(question, { option, right: this.#isRight(question) });
      else {
        this.#progress.recordAnswer(question, { option, right: rightAnswer(question, view) === option });
        this.give(question, option);
      }
    }
  }

  #isRight(question: Question): boolean {
    const index = this.#step.checks.findIndex((each) => each.question === question);
    return this.#tracker.standing.verdicts[index]!.met;
  }
}
