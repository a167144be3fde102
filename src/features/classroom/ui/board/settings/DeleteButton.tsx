import { useId, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { ClassWords } from '../../../words/index.ts';
import * as formsCss from '../../../../../ui/controls/forms.module.css';

interface Props {
  readonly w: ClassWords;
  readonly label: string;
  /** Says what will be lost. */
  readonly question: string;
  /** The label of the button that confirms, if that isn't Delete. */
  readonly confirmLabel?: string;
  readonly onConfirm: () => void;
}

/** A button for something that can't be undone. It turns into Cancel, so that pressing it twice deletes nothing. */
export function DeleteButton({ w, label, question, confirmLabel = w.deleteNow, onConfirm }: Props): JSX.Element {
  const [isAsking, setAsking] = useState(false);
  const id = useId();
  return (
    <span class={`row ${formsCss.wrapping}`}>
      <button type="button" class="btn quiet" onClick={() => setAsking(!isAsking)}>
        {isAsking ? w.cancel : label}
      </button>
      <span id={id} role="alert">
        {isAsking && question}
      </span>
      {isAsking && (
        <button type="button" class="btn danger" aria-describedby={id} onClick={onConfirm}>
          {confirmLabel}
        </button>
      )}
    </span>
  );
}
