import type { Chain, Counterfactual } from '../lab/why/types.ts';
import { fill, type Language } from '../i18n/text.ts';
import { sentence, wordsFor } from './sentence.ts';
import type { Explanation } from './types.ts';
import { eventWords, counterfactualWords } from './words/index.ts';

const inputsOf = ({ without, others }: Counterfactual): number[] =>
  [...without, ...others.map(({ input }) => input!)].sort((a, b) => a - b);

/** Puts counterfactuals into words, and corrects what the chain blames. */
export function describeCounterfactuals(
  { events, claim }: Chain,
  counterfactuals: readonly Counterfactual[],
  language: Language,
): Required<Pick<Explanation, 'blamed' | 'experiments'>> {
  const numberOf = (seq: number): number => events.findIndex(({ input }) => input === seq) + 1;
  const distinct = [...new Map(counterfactuals.map((each) => [inputsOf(each).join(), each])).values()].sort(
    (a, b) => inputsOf(a)[0]! - inputsOf(b)[0]!,
  );
  return {
    blamed: distinct.filter(({ result }) => result !== 'same').map(inputsOf),
    experiments: distinct
      .filter(({ without }) => !without.some((seq) => seq === claim?.creation))
      .map(({ without, result, others, instead = { kind: 'would.differ', facts: {} } }) => {
        const numbers = without.map(numberOf).sort((a, b) => a - b);
        const values = {
          n: numbers.length,
          numbers: language === 'en' ? new Intl.ListFormat('en-GB').format(numbers.map(String)) : numbers.join(', '),
          instead: wordsFor(instead, language),
        };
        return {
          without,
          result,
          text: fill(counterfactualWords[result][language], values, language),
          others: others
            .filter(({ quote }, n) => !quote || quote !== others[n - 1]?.quote)
            .map((event) => ({ ...event, text: sentence(eventWords[event.kind], event.facts, language) })),
        };
      }),
  };
}
