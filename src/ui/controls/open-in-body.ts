import { render, type ComponentChild } from 'preact';

/** Renders a dialog until it's closed. Inside a lesson's text, it would get the styles of prose. */
export function openInBody(dialog: (close: () => void) => ComponentChild): void {
  const container = document.body.appendChild(document.createElement('div'));
  const close = (): void => {
    render(null, container);
    container.remove();
  };
  render(dialog(close), container);
}
