import type { Lab } from '../../../src/lab/index.ts';
import { Explainer } from '../../../src/lab/why/explainer.ts';
import type { Chain, WhyQuestion } from '../../../src/lab/why/types.ts';
import { diagnose, questionAbout } from '../../../src/lessons/diagnose/diagnose.ts';
import type { Diagnosis, FinishedCommand } from '../../../src/lessons/index.ts';
import { finish } from '../../../src/why/ask.ts';

const explainers = new WeakMap<Lab, Explainer>();

export function answerTo(lab: Lab, question: WhyQuestion): Promise<Chain> {
  if (!explainers.has(lab)) explainers.set(lab, new Explainer(lab));
  return finish(explainers.get(lab)!.ask(question));
}

/** The tip that a lesson's page gives after a command. */
export async function tipAfter(lab: Lab, ran: FinishedCommand): Promise<Diagnosis | undefined> {
  const question = questionAbout(ran, lab.view());
  return diagnose(ran, lab.view(), question && (await answerTo(lab, question)));
}
