import type { JSX } from 'preact';
import type { Poster } from '../../../sharing/index.ts';
import { stateWord } from '../../../ui/lab/map/model/tasks.ts';
import { fill, type Locale } from '../../../ui/words/index.ts';
import { commonWords } from '../../../ui/words/sections/common.ts';
import { sharingWords } from '../../../ui/words/sections/sharing.ts';
import { StillHosts, type StillHost } from '../../../ui/lab/map/StillHosts.tsx';
import { isGlyphName } from '../../../ui/controls/status.tsx';
import * as machinesCss from '../../../ui/lab/map/machines.module.css';
import * as css from './workbench.module.css';

/** A link from a newer release may have states that this one doesn't know. */
const marksOf = (states: readonly string[]) =>
  states.filter(isGlyphName).map((glyph) => ({ glyph, word: stateWord(glyph) }));

const isCrown = ({ glyph }: { glyph: string }): boolean => /^(?:leader|(?:un)?reachable)$/.test(glyph);

/** The hosts of a shared lab with their tasks, as they were when it was shared. */
export function LabPoster({ poster, locale }: { poster: Poster; locale: Locale }): JSX.Element {
  const t = commonWords[locale];
  const s = sharingWords[locale];
  const hosts = poster.map(({ name, states, tasks, more }): StillHost => {
    const marks = marksOf(states);
    const others = marks.filter((mark) => !isCrown(mark));
    return {
      name,
      crown: marks.find(isCrown),
      state: others.find(({ glyph }) => glyph !== 'ready') ?? others[0],
      tasks: tasks.map(({ state, ...task }) => ({
        ...task,
        look: state === 'running' ? 'new' : 'pending',
        word: state === 'orphaned' ? t.noReport : stateWord(state),
      })),
      note: more > 0 ? fill(s.andMore, { n: more }) : undefined,
    };
  });
  return (
    <div class={`${machinesCss.map} ${css.poster}`} style={{ '--n': hosts.length }} role="group" aria-label={s.poster}>
      <h2 class="vh">{t.map}</h2>
      <StillHosts hosts={hosts} />
    </div>
  );
}
