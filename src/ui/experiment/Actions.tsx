import type { JSX } from 'preact';
import { CommandWords } from '../controls/CommandWords.tsx';
import { fill } from '../words/index.ts';
import { experimentWords } from '../words/sections/experiment.ts';
import type { ExperimentState } from './experiment-state.ts';
import * as css from './experiment.module.css';

/** The commands and faults of the chosen combination. Those that the player has yet to reach are dimmed. */
export function Actions({ state }: { state: ExperimentState }): JSX.Element {
  const w = experimentWords[state.locale];
  const playing = state.playing.value;
  const reached = playing ? playing.player.at - playing.run.origin : Infinity;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It may scroll, so the keyboard must reach it.
    <ol class={css.experimentActions} data-terminal-colours aria-label={w.commands} tabIndex={0}>
      {state.combination.actions.map(({ pieces, isCommand, isInFile, host, after, error }, i) => {
        const notes = [after === undefined && !isInFile && w.before, host && fill(w.on, { host })]
          .filter(Boolean)
          .join(', ');
        const draw = (piece: string) => (isCommand ? <CommandWords line={piece} /> : piece);
        return (
          <li
            key={i}
            data-sign={isCommand ? '$' : isInFile ? '│' : '#'}
            data-ahead={(after ?? -Infinity) > reached || undefined}
          >
            {pieces.map((piece, n) => (n % 2 === 1 ? <mark key={n}>{draw(piece)}</mark> : draw(piece)))}
            {notes && <small> # {notes}</small>}
            {error && <samp>{error}</samp>}
          </li>
        );
      })}
    </ol>
  );
}
