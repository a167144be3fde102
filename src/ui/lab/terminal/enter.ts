import * as css from './terminal.module.css';

/** The frame of the terminal that is shown. */
export const shownFrame = (): HTMLElement | null => document.querySelector(`.${css.screen}:not([hidden])`);

/** Gives the focus to the terminal that is shown. If it has no screen yet, screens.ts gives it the focus later. */
export function enterTerminal(): void {
  const frame = shownFrame();
  const field = frame?.querySelector<HTMLElement>('.xterm textarea');
  if (frame && !field) frame.dataset['entered'] = '';
  (field ?? frame)?.focus({ preventScroll: true });
}

/** Lets the learner go on typing after a click beside the terminal. A touch must not open the on-screen keyboard. */
export function typeOn(): void {
  if (matchMedia('(pointer: fine)').matches) enterTerminal();
}
