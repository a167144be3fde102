import { useId, useRef } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import type { Locale } from '../../../ui/words/index.ts';
import { incidentWords } from '../words/index.ts';
import * as dialogCss from '../../../ui/controls/dialog.module.css';
import * as css from './incident.module.css';

interface Props {
  locale: Locale;
  question: string;
  consequence: string;
  /** The label of the button that confirms. */
  action: string;
  onConfirm: () => void;
  isDisabled?: boolean;
  children: ComponentChildren;
}

/** A button for something that can't be undone. It asks first, with the focus on the answer that changes nothing. */
export function ConfirmButton(props: Props): JSX.Element {
  const { locale, question, consequence, action, onConfirm, isDisabled = false, children } = props;
  const dialog = useRef<HTMLDialogElement>(null);
  const id = useId();
  return (
    <>
      <button
        type="button"
        class="btn quiet"
        aria-haspopup="dialog"
        aria-disabled={isDisabled}
        onClick={() => isDisabled || dialog.current?.showModal()}
      >
        {children}
      </button>
      <dialog
        ref={dialog}
        class={`${dialogCss.workbenchDialog} ${css.confirmation}`}
        aria-label={question}
        aria-describedby={id}
      >
        <h2>{question}</h2>
        <p id={id}>{consequence}</p>
        <p class="row">
          <button type="button" class="btn" onClick={() => dialog.current?.close()}>
            {incidentWords[locale].confirm.cancel}
          </button>
          <button
            type="button"
            class="btn primary"
            onClick={() => {
              dialog.current?.close();
              onConfirm();
            }}
          >
            {action}
          </button>
        </p>
      </dialog>
    </>
  );
}
