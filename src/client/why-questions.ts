import type { FromLab } from '../lab/index.ts';
import type { Chain, Claim, Counterfactual, WhyQuestion } from '../lab/why/types.ts';
import type { RequestDelivery } from './request-delivery.ts';

/** Puts the questions of the Why? panel to a lab. */
export class WhyQuestions {
  readonly #lab: Pick<RequestDelivery, 'ask'>;
  #count = 0;

  constructor(lab: Pick<RequestDelivery, 'ask'>) {
    this.#lab = lab;
  }

  /**
   * Asks why something is as it is at the moment that the lab shows, as soon as the lab is ready. A run's first question
   * costs a replay of its script. Resolves to undefined if that fails, or if the run ends first.
   */
  async explain(question: WhyQuestion): Promise<Chain | undefined> {
    const id = ++this.#count;
    const isAnswer = (message: FromLab): message is Extract<FromLab, { type: 'explain.done' }> =>
      message.type === 'explain.done' && message.id === id;
    return (await this.#lab.ask({ type: 'explain', id, question }, isAnswer))?.chain;
  }

  /** Tests an answer of `explain` by replaying the lab without what it blames. It fails as that does. */
  async counterfactuals(claim: Claim): Promise<readonly Counterfactual[] | undefined> {
    const id = ++this.#count;
    const isAnswer = (message: FromLab): message is Extract<FromLab, { type: 'experiment.done' }> =>
      message.type === 'experiment.done' && message.id === id;
    return (await this.#lab.ask({ type: 'experiment', id, claim }, isAnswer))?.experiments;
  }
}
