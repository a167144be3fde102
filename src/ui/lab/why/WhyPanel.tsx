import type { JSX, RefObject } from 'preact';
import { lazy } from '../../controls/lazy.tsx';
import type { Messages } from '../../words/index.ts';
import { loadWhy } from '../lazy-panes.ts';
import type { ReplayWhy } from './replay-why.ts';
import * as css from './why.module.css';

const Answer = lazy<{ t: Messages; replay: ReplayWhy | undefined }>(loadWhy);

interface Props {
  t: Messages;
  panel: RefObject<HTMLDivElement>;
  onClose: () => void;
  /** Set if the question is about a replay rather than the page's lab. */
  replay?: ReplayWhy;
}

/** The Why? panel. It opens and closes even if its content can't be loaded. */
export function WhyPanel({ t, panel, onClose, replay }: Props): JSX.Element {
  const onKeyDown = (event: KeyboardEvent): void => {
    if (event.key !== 'Escape') return;
    // A replay's dialog would close too.
    if (replay) event.preventDefault();
    onClose();
  };
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions -- Esc closes a dialog.
    <div class={css.whyPanel} role="dialog" aria-label={t.why.label} tabIndex={-1} ref={panel} onKeyDown={onKeyDown}>
      <div class={css.whyTop}>
        <b>{t.why.label}</b>
        <button type="button" class="btn s quiet" onClick={onClose}>
          {t.close}
        </button>
      </div>
      <Answer t={t} replay={replay} />
    </div>
  );
}
