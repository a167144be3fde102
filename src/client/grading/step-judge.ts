import type { Input, View } from '../../lab/index.ts';
import { met as passed, type Judgement } from '../../lessons/checks/predicate.ts';
import { answerIn } from '../../lessons/model/answers.ts';
import type { Step } from '../../lessons/model/schema.ts';
import type { Text } from '../../i18n/text.ts';
import { createTracker, type Tracker } from '../../lessons/run/tracker.ts';
import type { ProbedStep } from './probe-script.ts';

/** A step with the checks that it began with, and a result for each. */
export interface JudgedStep {
  readonly step: Pick<Step, 'id' | 'checks'>;
  readonly verdicts: readonly Judgement[];
}

/**
 * Decides whether a step was solved during a replay. It stays solved once its checks have held, because a page writes its
 * mark a moment later, when they may have stopped holding.
 */
export class StepJudge {
  readonly step: Pick<Step, 'id' | 'checks'>;
  readonly #tracker: Tracker;
  readonly #hasAnswers: boolean;
  #isSolved = false;

  /**
   * @param hasAnswers whether the script records the answers to the step's questions. If not, they count as right
   * @param resultOf the results of the step's probes, if it has any
   */
  constructor(step: Pick<Step, 'id' | 'checks'>, start: View, hasAnswers: boolean, resultOf?: ProbedStep['resultOf']) {
    this.step = step;
    this.#hasAnswers = hasAnswers;
    this.#tracker = createTracker(step, start, resultOf);
  }

  get isSolved(): boolean {
    return this.#isSolved;
  }

  /** The results in the latest view, or else those that solved the step. */
  get results(): JudgedStep {
    const { verdicts } = this.#tracker.standing;
    return { step: this.step, verdicts: verdicts.map((each) => (this.#isSolved && !each.met ? passed : each)) };
  }

  /** The first check that doesn't hold in the latest view. */
  get unmet(): { name: string; text: Text } | undefined {
    const { verdicts } = this.#tracker.standing;
    const index = verdicts.findIndex(({ met }) => !met);
    const text = verdicts[index]?.message;
    return text && { name: this.step.checks[index]!.name, text };
  }

  /** @param counts false for a view that the checks must follow, but that can't solve the step */
  look(view: View, counts = true): void {
    const { met } = this.#tracker.update(view);
    if (counts && (this.#hasAnswers ? met : this.#tracker.settled())) this.#isSolved = true;
  }

  /** Call this with each input of the step. */
  hear(input: Input): void {
    const answer = answerIn(input, this.step.checks);
    if (answer) this.#tracker.answer(answer.question, answer.option);
  }
}
