import type { JSX } from 'preact';
import { slidesOf } from '../../../plans/ui/slides/presentation.ts';
import { agendaWords, planWords } from '../../../plans/words/index.ts';
import { AgendaEditor, BookletLink } from '../teach/AgendaEditor.tsx';
import type { TabProps } from './tab-props.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';

/** The class's plan, with its slides and handouts. */
export function PlanTab({ locale, board, lessons, plans }: TabProps): JSX.Element {
  const w = agendaWords[locale];
  const agenda = board.agenda ?? { items: [], at: 0 };
  const { items, at } = agenda;
  if (board.isReadOnly.value)
    return (
      <fieldset disabled>
        <AgendaEditor {...{ locale, lessons, plans }} agenda={{ items, at: 0 }} onChange={() => undefined} />
      </fieldset>
    );
  return (
    <>
      {items.length > 0 && (
        <div class={`row ${formsCss.wrapping}`}>
          <a class="btn" href={slidesOf(items[at])} target="swarmbox-slides" onClick={() => board.presentAgenda()}>
            {planWords[locale].slides}
          </a>
          <BookletLink {...{ locale, items }} />
          {at < items.length && (
            <button type="button" class="btn" onClick={() => void board.setAgenda({ items, at })}>
              {w.restart}
            </button>
          )}
        </div>
      )}
      <h2>{items.length > 0 ? w.edit : w.make}</h2>
      <AgendaEditor
        {...{ locale, lessons, plans, agenda }}
        now={board.serverTime.value}
        onChange={(changed) => void board.setAgenda(changed)}
      />
    </>
  );
}
