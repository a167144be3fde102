import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import type { View } from '../../../lab/index.ts';
import type { Fact, WhyQuestion } from '../../../lab/why/types.ts';
import { whyWords } from '../../words/sections/why.ts';
import { useLab } from '../context.tsx';
import * as css from './why.module.css';

/** What answers are about, without times and counters, which change by themselves. */
const stateOf = (view: View | undefined, service: Fact | undefined): string =>
  JSON.stringify([
    view?.faults,
    Object.values(view?.hosts ?? {}).map(({ powered, engine }) => [powered, engine]),
    Object.values(view?.swarm?.nodes ?? {}).map(({ state, availability, leader, labels }) => [
      state,
      availability,
      leader,
      labels,
    ]),
    Object.values(view?.swarm?.services ?? {})
      .filter(({ name }) => name === (service ?? name))
      .map(({ desired, update }) => [desired, update?.state]),
    Object.values(view?.swarm?.tasks ?? {})
      .filter(({ serviceName }) => serviceName === (service ?? serviceName))
      .map(({ id, state }) => [id, state]),
  ]);

/** Offers to ask again once the cluster differs from what it was when this appeared, apart from other services. */
export function StaleNotice({
  question,
  service,
}: {
  question: WhyQuestion;
  service: Fact | undefined;
}): JSX.Element | null {
  const { lab, drawn, why, locale } = useLab();
  const w = whyWords[locale];
  const [asked] = useState(() => stateOf(lab.run?.view, service));
  // The drawn view only sets the pace. It may be older than the answer.
  if (!drawn.view || lab.requests.isVisiting || !lab.isReady || asked === stateOf(lab.run?.view, service)) return null;
  return (
    <p class={css.whyStale}>
      {w.stale}
      <button type="button" class="btn s" onClick={() => void why.ask(question)}>
        {w.askAgain}
      </button>
    </p>
  );
}
