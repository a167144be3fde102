import type { JSX } from 'preact';
import { fill, type Messages } from '../../../words/index.ts';
import { Icon } from '../../../controls/icons.tsx';
import { useLab } from '../../context.tsx';
import { undoInWords } from '../../time/moment-words.ts';
import * as css from './notice.module.css';

/** Says what was just undone. Screen readers hear it from the page's live region. */
export function UndoNotice({ t }: { t: Messages }): JSX.Element | null {
  const page = useLab();
  const undone = page.timeline.undone.value;
  if (!undone) return null;
  const text = fill(t.wentBack, { what: undoInWords(page, undone) });
  return (
    <div class={`${css.notice} ${css.undone}`}>
      <Icon name="undo" />
      <p class="grow" title={text}>
        {text}
      </p>
    </div>
  );
}
