import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { Dialog } from '../../../../../ui/controls/Dialog.tsx';
import { classWords } from '../../../words/index.ts';
import type { TabProps } from '../tab-props.ts';

/** Deletes the class, after reminding the teacher to save its marks. */
export function EndClass({ locale, board, openTab }: TabProps): JSX.Element {
  const w = classWords[locale];
  const [isAsking, setAsking] = useState(false);
  return (
    <div>
      <button type="button" class="btn s danger" onClick={() => setAsking(true)}>
        {w.end}
      </button>
      {isAsking && (
        <Dialog locale={locale} title={w.end} onClose={() => setAsking(false)}>
          <p>{w.endSure}</p>
          <div class="row wrapping">
            <button type="button" class="btn" onClick={() => openTab('marks')}>
              {w.toMarks}
            </button>
            <button type="button" class="btn danger" onClick={() => void board.endClass()}>
              {w.endNow}
            </button>
          </div>
          {board.isUnsent.value && <p role="alert">{w.unsent}</p>}
        </Dialog>
      )}
    </div>
  );
}
