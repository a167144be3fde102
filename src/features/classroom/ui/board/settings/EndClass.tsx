import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { Dialog } from '../../../../../ui/controls/Dialog.tsx';
import { classWords } from '../../../words/index.ts';
import type { TabProps } from '../tab-props.ts';
import { DeleteButton } from './DeleteButton.tsx';
import * as formsCss from '../../../../../ui/controls/forms.module.css';

/** Makes the class read-only, or deletes it after reminding the teacher to save its marks. */
export function EndClass({ locale, board, openTab }: TabProps): JSX.Element {
  const w = classWords[locale];
  const [isAsking, setAsking] = useState(false);
  return (
    <div class={`row ${formsCss.wrapping}`}>
      {!board.isReadOnly.value && (
        <DeleteButton
          w={w}
          label={w.end}
          question={w.endQuestion}
          confirmLabel={w.endConfirm}
          onConfirm={() => void board.endClass()}
        />
      )}
      <button type="button" class="btn s danger" onClick={() => setAsking(true)}>
        {w.deleteClass}
      </button>
      {isAsking && (
        <Dialog locale={locale} title={w.deleteClass} onClose={() => setAsking(false)}>
          <p>{w.deleteClassSure}</p>
          <div class={`row ${formsCss.wrapping}`}>
            <button type="button" class="btn" onClick={() => openTab('marks')}>
              {w.toMarks}
            </button>
            <button type="button" class="btn danger" onClick={() => void board.deleteClass()}>
              {w.deleteClassNow}
            </button>
          </div>
          {board.isUnsent.value && <p role="alert">{w.unsent}</p>}
        </Dialog>
      )}
    </div>
  );
}
