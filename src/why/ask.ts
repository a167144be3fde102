import { settleHolds } from '../lab/pace.ts';
import type { Explainer } from '../lab/why/explainer.ts';
import type { Question } from '../lab/why/types.ts';
import type { Language } from '../lessons/model/text.ts';
import { describe } from './describe.ts';
import type { Explanation } from './types.ts';

/** Explains something in a lab that runs in this thread. Undefined if the lab has no such thing. */
export async function ask(
  explainer: Explainer,
  question: Question,
  language: Language = 'en',
): Promise<Explanation | undefined> {
  const work = explainer.ask(question);
  for (;;) {
    const next = work.next();
    if (next.done) return next.value.question.kind === 'unknown' ? undefined : describe(next.value, language);
    await settleHolds(next.value);
  }
}
