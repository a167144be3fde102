import type { JSX } from 'preact';
import { useLayoutEffect, useRef, useState } from 'preact/hooks';
import type { Chain, Claim, Counterfactual } from '../../../lab/why/types.ts';
import { describeCounterfactuals } from '../../../why/describe-counterfactuals.ts';
import { whyWords } from '../../words/sections/why.ts';
import { useStage } from '../context.tsx';
import { Progress } from '../../controls/Progress.tsx';
import { Sentence } from './Sentence.tsx';
import * as css from './why.module.css';

/** Resolves to undefined if the test fails. */
export type TestClaim = (claim: Claim) => Promise<readonly Counterfactual[] | undefined>;

/** Tests an answer on request, since that takes a replay for each cause. */
export function Counterfactuals({
  chain,
  claim,
  test,
}: {
  chain: Chain;
  claim: Claim;
  test: TestClaim;
}): JSX.Element | null {
  const { locale } = useStage();
  const w = whyWords[locale];
  const [state, setState] = useState<readonly Counterfactual[] | 'idle' | 'running' | 'failed'>('idle');
  const list = useRef<HTMLUListElement>(null);
  useLayoutEffect(() => {
    // The results replace the button, which may have had the focus.
    if (document.activeElement === document.body) list.current?.focus();
  }, [state]);
  const blamed = claim.blamed.filter((set) => !set.some((seq) => seq === claim.creation));
  if (blamed.length === 0) return null;
  const run = async (): Promise<void> => {
    if (state === 'running') return;
    setState('running');
    setState((await test({ ...claim, blamed })) ?? 'failed');
  };
  return (
    <div class={css.whyCounterfactuals}>
      <h3>{w.whatIf}</h3>
      {typeof state === 'string' ? (
        <>
          <p role="status">{w.experiments[state]}</p>
          <button type="button" class="btn s" aria-disabled={state === 'running'} onClick={() => void run()}>
            {w.test}
          </button>
          {state === 'running' && <Progress locale={locale} label={w.experiments.running} />}
        </>
      ) : (
        <ul ref={list} tabIndex={-1}>
          {describeCounterfactuals(chain, state, locale).experiments.map(({ text, others }) => (
            <li key={text}>
              <Sentence text={text} />
              {others.map((event) => (
                <p key={event.input}>{event.quote ? <code>{event.quote}</code> : <Sentence text={event.text} />}</p>
              ))}
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
