import type { JSX } from 'preact';
import type { BoardState } from '../state/board.ts';
import { slidesOf } from '../../../plans/ui/slides/presentation.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { agendaWords, planWords } from '../../../plans/words/index.ts';
import { AgendaEditor, BookletLink } from '../teach/AgendaEditor.tsx';
import type { PlanChoice } from '../../../plans/model/agenda.ts';
import type { LessonChoice } from '../teach/LessonOptions.tsx';
import { TimeLeft } from '../../../plans/ui/slides/TimeLeft.tsx';

interface Props {
  readonly locale: Locale;
  readonly board: BoardState;
  readonly lessons: readonly LessonChoice[];
  readonly plans: readonly PlanChoice[];
}

/** The plan on the board: the current item with its clock, the way to the next one, and the editor. */
export function AgendaBar({ locale, board, lessons, plans }: Props): JSX.Element {
  const w = agendaWords[locale];
  const agenda = board.agenda ?? { items: [], at: 0 };
  const { items, at } = agenda;
  const now = board.serverTime.value;
  const titleAt = (i: number): string => items[i]?.title[locale] ?? w.end;
  return (
    <section class="agenda-bar" aria-label={w.plan}>
      {items.length > 0 && (
        <div class="row">
          <b>{fill(w.current, { title: titleAt(at) })}</b>
          <TimeLeft {...{ locale, agenda, now }} />
          {at < items.length && (
            <button type="button" class="btn s quiet" onClick={() => void board.setAgenda({ items, at })}>
              {w.restart}
            </button>
          )}
          <span class="grow" />
          <a class="btn" href={slidesOf(items[at])} target="swarmbox-slides" onClick={() => board.presentAgenda()}>
            {planWords[locale].slides}
          </a>
          <BookletLink {...{ locale, items }} />
          {at < items.length && (
            <button type="button" class="btn primary" onClick={() => void board.setAgenda({ items, at: at + 1 })}>
              {fill(w.goOn, { title: titleAt(at + 1) })}
            </button>
          )}
        </div>
      )}
      <details key="editor">
        <summary>{items.length > 0 ? w.edit : w.make}</summary>
        <AgendaEditor
          {...{ locale, lessons, plans, agenda, now }}
          onChange={(changed) => void board.setAgenda(changed)}
        />
      </details>
    </section>
  );
}
