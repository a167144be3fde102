import type { Lab, Replayable } from '../lab.ts';
import { inSlices } from './pace.ts';
import type { Explainer } from '../why/explainer.ts';
import type { Chain, Claim, Counterfactual, WhyQuestion } from '../why/types.ts';

/** Answers "Why?" about a running lab, one question at a time. Nothing is loaded or replayed before the first. */
export class QuestionQueue {
  readonly lab: Replayable;
  #explainer: Explainer | undefined;
  #last: Promise<Chain | undefined> = Promise.resolve(undefined);
  #tested: Claim | undefined;
  #stops = 0;

  constructor(lab: Replayable) {
    this.lab = lab;
  }

  /** Resolves to undefined if the explainer fails, or if `isWanted` returns false before it's done. */
  ask(question: WhyQuestion, isWanted: () => boolean, onProgress: (share: number) => void): Promise<Chain | undefined> {
    const stops = this.#stops;
    return (this.#last = this.#last.then(async () => {
      const [from, until] = [this.#explainer?.copy.now ?? this.lab.script().header.start, this.lab.now];
      let reported = 0;
      const report = ({ now }: Lab): void => {
        const percent = Math.min(100, Math.floor((100 * (now - from)) / Math.max(1, until - from)));
        if (percent > reported) onProgress((reported = percent) / 100);
      };
      const chain = await inSlices(
        async (shouldPause) => {
          this.#explainer ??= new (await import('../why/explainer.ts')).Explainer(this.lab);
          return this.#explainer.ask(question, shouldPause);
        },
        () => this.#stops === stops && isWanted(),
        report,
      );
      // After a failure, its copy may differ from the lab.
      if (!chain) this.#explainer = undefined;
      return chain;
    }));
  }

  /** Ends the questions and the test that are under way. */
  stop(): void {
    this.#stops++;
    this.#tested = undefined;
  }

  /** Runs a claim's counterfactuals, which don't hold up questions. They end early if another claim is tested. */
  test(claim: Claim, isWanted: () => boolean): Promise<Counterfactual[] | undefined> {
    this.#tested = claim;
    return inSlices(
      async (shouldPause) =>
        (await import('../why/counterfactuals.ts')).runCounterfactuals(this.lab, claim, shouldPause),
      () => this.#tested === claim && isWanted(),
    );
  }
}
