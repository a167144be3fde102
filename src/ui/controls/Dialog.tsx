import { useEffect, useRef } from 'preact/hooks';
import type { ComponentChildren, JSX } from 'preact';
import type { Locale } from '../words/index.ts';
import { commonWords } from '../words/sections/common.ts';
import * as css from './dialog.module.css';

interface Props {
  locale: Locale;
  title: string;
  onClose: () => void;
  children: ComponentChildren;
}

/** A modal dialog with a title and a Close button. It's open for as long as it's rendered. */
export function Dialog({ locale, title, onClose, children }: Props): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null);
  useEffect(() => dialog.current?.showModal(), []);
  return (
    <dialog ref={dialog} class={css.workbenchDialog} aria-label={title} onClose={onClose}>
      <form method="dialog" class="row">
        <h2 class="grow">{title}</h2>
        <button class="btn">{commonWords[locale].close}</button>
      </form>
      {children}
    </dialog>
  );
}
