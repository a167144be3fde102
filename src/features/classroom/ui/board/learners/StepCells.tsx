import type { JSX } from 'preact';
import type { ClassWords } from '../../../words/index.ts';
import * as css from './learner-table.module.css';
import * as resultsTableCss from '../../../../../ui/controls/results-table.module.css';

/** `shown`: solved after the solution was shown; `reported`: a hand-in code says that it is solved; `unknown`: a hand-in file could not be checked. */
export type StepState = 'solved' | 'shown' | 'stuck' | 'doing' | 'open' | 'reported' | 'unknown';

/** What each state draws inside its hexagon. */
const paths: Readonly<Partial<Record<StepState, string>>> = {
  solved: 'm4.8 8.2 2.2 2.2 4.2-4.4',
  reported: 'm4.8 8.2 2.2 2.2 4.2-4.4',
  shown: 'M3.4 8Q8 2.6 12.6 8 8 13.4 3.4 8zM8 7v2',
  stuck: 'M8 4.4v4.4M8 10.2v1.6',
  doing: 'M8 1.5h4L15.3 8 12 14.5H8z',
};

export const StepHexagon = ({ state }: { state: StepState }): JSX.Element => (
  <svg class={css.stepHexagon} data-state={state} viewBox="0 0 16 16" aria-hidden="true">
    <polygon points="4,1.5 12,1.5 15.3,8 12,14.5 4,14.5 .7,8" />
    {paths[state] && <path d={paths[state]} />}
  </svg>
);

/** A learner's steps as cells of a table row: each has a sign and a word, so that colour is not needed. */
export function StepCells({ states, w }: { states: readonly StepState[]; w: ClassWords }): JSX.Element {
  return (
    <>
      {states.map((state, i) => (
        <td
          key={i}
          class={
            state === 'solved'
              ? `${css.mark} ${resultsTableCss.mark} ${resultsTableCss.solved}`
              : `${css.mark} ${resultsTableCss.mark}`
          }
          title={state === 'shown' ? w.shown : undefined}
        >
          {state === 'unknown' ? <span aria-hidden="true">?</span> : <StepHexagon state={state} />}
          <span class="vh">{w[state]}</span>
        </td>
      ))}
    </>
  );
}
