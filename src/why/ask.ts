import type { Lab } from '../lab/lab.ts';
import { settleHolds } from '../lab/run/pace.ts';
import { runCounterfactuals } from '../lab/why/counterfactuals.ts';
import type { Explainer } from '../lab/why/explainer.ts';
import type { WhyQuestion } from '../lab/why/types.ts';
import type { Language } from '../i18n/text.ts';
import { describeCounterfactuals } from './describe-counterfactuals.ts';
import { describe } from './describe.ts';
import type { Explanation } from './types.ts';

/** Runs work on a copy of a lab to its end. */
export async function finish<Result>(work: Generator<Lab, Result>): Promise<Result> {
  for (;;) {
    const next = work.next();
    if (next.done) return next.value;
    await settleHolds(next.value);
  }
}

/** Explains something in a lab that runs in this thread. Undefined if the lab has no such thing. */
export async function ask(
  explainer: Explainer,
  question: WhyQuestion,
  language: Language = 'en',
): Promise<Explanation | undefined> {
  const chain = await finish(explainer.ask(question));
  return chain.question.kind === 'unknown' ? undefined : describe(chain, language);
}

/** Like `ask`, but also replays the lab without each blamed input. */
export async function askAndTest(
  explainer: Explainer,
  question: WhyQuestion,
  language: Language = 'en',
): Promise<Explanation | undefined> {
  const chain = await finish(explainer.ask(question));
  if (chain.question.kind === 'unknown') return undefined;
  const tried = chain.claim && (await finish(runCounterfactuals(explainer.lab, chain.claim)));
  return { ...describe(chain, language), ...(tried && describeCounterfactuals(chain, tried, language)) };
}
