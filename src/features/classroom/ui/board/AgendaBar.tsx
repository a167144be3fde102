import type { JSX } from 'preact';
import { fill } from '../../../../ui/words/index.ts';
import { agendaWords } from '../../../plans/words/index.ts';
import { TimeLeft } from '../../../plans/ui/slides/TimeLeft.tsx';
import type { TabProps } from './tab-props.ts';
import * as css from './board.module.css';

/** The plan's current item with its clock, and the way to the next one. */
export function AgendaBar({ locale, board }: TabProps): JSX.Element | null {
  const w = agendaWords[locale];
  const { agenda } = board;
  if (!agenda) return null;
  const { items, at } = agenda;
  const current = fill(w.current, { title: items[at]?.title[locale] ?? w.end });
  const next = fill(w.goOn, { title: items[at + 1]?.title[locale] ?? w.end });
  return (
    <div class={`row ${css.agendaBar}`} role="group" aria-label={w.plan}>
      <span class="clip" title={current}>
        {current}
      </span>
      <TimeLeft {...{ locale, agenda }} now={board.serverTime.value} />
      {at < items.length && !board.isAssistant && (
        <button
          type="button"
          class="btn s"
          aria-label={next}
          title={next}
          onClick={() => void board.setAgenda({ items, at: at + 1 })}
        >
          {w.next}
        </button>
      )}
    </div>
  );
}
