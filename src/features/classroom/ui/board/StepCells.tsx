import type { JSX } from 'preact';
import { Icon, type IconName } from '../../../../ui/controls/icons.tsx';
import type { ClassWords } from '../../words/index.ts';

/** `shown`: solved after the solution was shown; `reported`: a hand-in code says that it is solved; `unknown`: a hand-in file could not be checked. */
export type StepState = 'solved' | 'shown' | 'stuck' | 'doing' | 'open' | 'reported' | 'unknown';

const icons: Readonly<Partial<Record<StepState, IconName>>> = {
  solved: 'check',
  shown: 'eye',
  stuck: 'faults',
  doing: 'play',
};

/** Unchecked steps get plain characters, which nobody mistakes for a tick. */
const signs: Readonly<Partial<Record<StepState, string>>> = { reported: '○', unknown: '?' };

/** A learner's steps as cells of a table row: each has a sign and a word, so that colour is not needed. */
export function StepCells({ states, w }: { states: readonly StepState[]; w: ClassWords }): JSX.Element {
  return (
    <>
      {states.map((state, i) => (
        <td key={i} class={`mark ${state}`} title={state === 'shown' ? w.shown : undefined}>
          {icons[state] && <Icon name={icons[state]} size={14} />}
          {signs[state] && <span aria-hidden="true">{signs[state]}</span>}
          <span class="vh">{w[state]}</span>
        </td>
      ))}
    </>
  );
}
