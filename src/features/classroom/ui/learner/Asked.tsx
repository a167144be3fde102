import type { ComponentChildren, JSX } from 'preact';
import * as css from '../class.module.css';

/** A note in the class's bar, with a button for each answer. */
export function Asked(props: {
  text: ComponentChildren;
  onChosen?: () => void;
  choices: readonly (readonly [string, () => void])[];
}): JSX.Element {
  return (
    <div class={`row ${css.note}`}>
      <p class="grow">{props.text}</p>
      <div class="row">
        {props.choices.map(([word, choose]) => (
          <button
            type="button"
            class="btn s"
            key={word}
            onClick={() => {
              props.onChosen?.();
              choose();
            }}
          >
            {word}
          </button>
        ))}
      </div>
    </div>
  );
}
