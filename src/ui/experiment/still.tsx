import { render } from 'preact-render-to-string';
import { RecordedRun } from '../../client/player/recorded-run.ts';
import type { CombinationRun } from '../../lessons/experiments/types.ts';
import type { Diagram } from '../lab/diagrams/diagram.ts';
import { Player } from '../player/player.ts';
import { PlayerPicture } from '../player/PlayerView.tsx';
import { fill, type Locale } from '../words/index.ts';
import { experimentWords } from '../words/sections/experiment.ts';
import { optionsText, type ShownExperiment } from './shown-experiment.ts';
import * as css from './card.module.css';

/** The renderer has no `import()`. */
const modules = import.meta.glob<{ draw: Diagram }>('../lab/diagrams/*/draw.ts', { eager: true });

/** The HTML of the picture at the end of an experiment's first combination, for print and for pages without JavaScript. */
export function stillOf(experiment: ShownExperiment, run: CombinationRun, locale: Locale): string {
  const { diagram, focus, choices, combinations } = experiment;
  const player = new Player(new RecordedRun(run.recording), { locale, startAt: run.recording.until });
  const drawings = { [diagram]: modules[`../lab/diagrams/${diagram}/draw.ts`]!.draw };
  const options = optionsText(choices, combinations[0]!.options);
  return render(
    <figure class={css.experimentStill}>
      <div inert>
        <PlayerPicture {...{ player, diagram, drawings, focus }} origin={run.origin} hasFixedAxis />
      </div>
      {options && <figcaption>{fill(experimentWords[locale].pictured, { options })}</figcaption>}
    </figure>,
  );
}
