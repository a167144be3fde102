import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { Dialog } from '../../../../ui/controls/Dialog.tsx';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { fill } from '../../../../ui/words/index.ts';
import { deletionOf } from '../../model/term.ts';
import { classWords } from '../../words/index.ts';
import { Joining } from './settings/Joining.tsx';
import type { TabProps } from './tab-props.ts';
import * as badgeCss from '../../../../ui/controls/badge.module.css';
import * as css from './board.module.css';
import * as classCss from '../class.module.css';

/* What the board says about the class on every tab. */

/** Milliseconds without news after which the board says how old it is. The server sends an event every five seconds. */
export const staleAfter = 15_000;
/** How many milliseconds before the class ends or is deleted that date starts to stand out. */
const warnBefore = 3 * 86_400_000;

/** The class code, which opens the invitation. */
export function ClassCode({ locale, board }: TabProps): JSX.Element {
  const w = classWords[locale];
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" class="btn s quiet" title={w.invite} aria-haspopup="dialog" onClick={() => setOpen(true)}>
        <span class="hide-s">{w.code}</span> <span class={`${classCss.code} mono`}>{board.teacher.code}</span>
        {board.doorOpen.value ? <Icon name="link" size={14} /> : <span class={badgeCss.badge}>{w.locked}</span>}
      </button>
      {isOpen && (
        <Dialog locale={locale} title={w.invite} onClose={() => setOpen(false)}>
          <Joining {...{ w, board }} />
        </Dialog>
      )}
    </>
  );
}

/** When the class ends, or once it has, when it's deleted. */
export function TermDate({ locale, board, openTab }: TabProps): JSX.Element | null {
  const w = classWords[locale];
  const news = board.news.value;
  const hasEnded = board.isReadOnly.value;
  const time = news && (hasEnded ? deletionOf(news.term)?.at : news.term.endsAt);
  if (!news || time === undefined) return null;
  const day = new Date(time);
  const isSoon = time - news.now < warnBefore;
  const date = day.toLocaleString(document.documentElement.lang, {
    month: 'short',
    day: 'numeric',
    ...(isSoon && { hour: 'numeric', minute: '2-digit' }),
    ...(!isSoon && day.getFullYear() !== new Date(news.now).getFullYear() && { year: 'numeric' }),
  });
  return (
    <button type="button" class={isSoon ? `btn s ${css.expiring}` : 'btn s quiet'} onClick={() => openTab('settings')}>
      {fill(hasEnded ? w.deletedOn : w.endsOn, { date })}
    </button>
  );
}

export function ConnectionNotices({ locale, board }: Pick<TabProps, 'locale' | 'board'>): JSX.Element {
  const w = classWords[locale];
  const age = board.secondsWithoutNews.value;
  return (
    <>
      {board.isReadOnly.value && (
        <p class={css.boardNotice} role="status">
          {w.hasEnded}
        </p>
      )}
      {board.isUnsent.value && !board.isReadOnly.value && (
        <p class={css.boardNotice} role="alert">
          {w.unsent}
        </p>
      )}
      {age * 1000 > staleAfter && (
        <p class={css.boardNotice} role="status">
          {fill(w.lost, { n: age })}
        </p>
      )}
    </>
  );
}
