import type { JSX } from 'preact';
import type { Poster } from '../../../sharing/index.ts';
import { stateWord } from '../../../ui/lab/map/model/tasks.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { commonWords } from '../../../ui/words/sections/common.ts';
import { sharingWords } from '../../../ui/words/sections/sharing.ts';
import { Hex, isGlyphName, Status } from '../../../ui/controls/status.tsx';

/** The hosts of a shared lab with their tasks, as they were when it was shared. */
export function LabPoster({ poster, locale }: { poster: Poster; locale: Locale }): JSX.Element {
  const t = commonWords[locale];
  const s = sharingWords[locale];
  // A link from a newer release may have states that this one doesn't know.
  const statusOf = (state: string): JSX.Element | false =>
    isGlyphName(state) && (
      <Status key={state} glyph={state} word={state === 'orphaned' ? t.noReport : stateWord(state)} />
    );
  return (
    <ul class="host-cards" aria-label={s.poster}>
      {poster.map(({ name, states, tasks, more }, i) => (
        <li key={i} class={states.includes('down') ? 'down' : undefined}>
          <b class="mono">{name}</b>
          <span class="states">{states.length > 0 ? states.map(statusOf) : t.notInSwarm}</span>
          {tasks.length > 0 && (
            <ul>
              {tasks.map((task, n) => (
                <li key={n}>
                  <Hex colour={task.colour} label={task.label} look={task.state === 'running' ? 'new' : 'pending'} />
                  <span class="mono grow">{task.name}</span>
                  {statusOf(task.state)}
                </li>
              ))}
              {more > 0 && <li>{fill(s.andMore, { n: more })}</li>}
            </ul>
          )}
        </li>
      ))}
    </ul>
  );
}
