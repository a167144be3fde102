import type { JSX } from 'preact';
import { useEffect } from 'preact/hooks';
import { Icon } from '../controls/icons.tsx';
import { richText } from '../controls/RichText.tsx';
import { PlayerView } from '../player/PlayerView.tsx';
import { experimentWords } from '../words/sections/experiment.ts';
import { Actions } from './Actions.tsx';
import type { ExperimentState } from './experiment-state.ts';
import { Results } from './Results.tsx';
import * as css from './experiment.module.css';
import * as lazyCss from '../controls/lazy.module.css';

interface Props {
  state: ExperimentState;
}

/** An experiment's choices, its results beside the previous ones, its diagram and its commands. */
export function ExperimentView({ state }: Props): JSX.Element {
  const { experiment, locale } = state;
  const w = experimentWords[locale];
  const retry = state.retry.value;
  return (
    <div class={css.experiment}>
      <div class={css.experimentTop}>
        {experiment.choices.length > 0 && <Choices state={state} />}
        {experiment.results.length > 0 && <Results state={state} />}
      </div>
      {retry && (
        <p class={css.experimentProblem} role="alert">
          {w.notLoaded}
          <button type="button" class="btn s" onClick={retry}>
            {w.retry}
          </button>
        </p>
      )}
      <Picture state={state} />
      <Actions state={state} />
    </div>
  );
}

function Choices({ state }: Props): JSX.Element {
  const { experiment, combination } = state;
  return (
    <div class={css.experimentChoices}>
      {experiment.choices.map(({ id, label, options }, i) => (
        <fieldset key={id}>
          <legend>{richText(label)}</legend>
          <div>
            {options.map((option) => (
              <label key={option.id} onPointerEnter={() => state.prepare(i, option.id)}>
                <input
                  class="vh"
                  type="radio"
                  name={`choice ${id}`}
                  checked={combination.options[i] === option.id}
                  onChange={() => state.choose(i, option.id)}
                />
                {richText(option.label)}
              </label>
            ))}
          </div>
        </fieldset>
      ))}
    </div>
  );
}

function Picture({ state }: Props): JSX.Element {
  const { experiment, locale } = state;
  const w = experimentWords[locale];
  const playing = state.playing.value;
  const isShowingMoment = playing?.player.isShowingMoment;
  useEffect(() => (isShowingMoment ? state.prepareMoments() : undefined), [state, isShowingMoment]);
  const isBusy = state.isTakingOver.value;
  return (
    <div class={css.experimentPicture} aria-busy={playing?.index !== state.index.value}>
      {playing ? (
        <PlayerView
          player={playing.player}
          diagram={experiment.diagram}
          drawings={state.drawings.value}
          focus={experiment.focus}
          origin={playing.run.origin}
          hasFixedAxis
        >
          <button
            type="button"
            class="btn"
            title={w.takeOverHelp}
            aria-busy={isBusy}
            onClick={() => void state.takeOver()}
          >
            <Icon name="terminal" size={14} />
            {isBusy ? w.loading : w.takeOver}
          </button>
        </PlayerView>
      ) : (
        !state.retry.value && <p class={lazyCss.none}>{w.loading}</p>
      )}
    </div>
  );
}
