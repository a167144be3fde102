import { effect } from '@preact/signals';
import type { LabPage } from '../../lab-page.ts';
import type { Screen } from './screen.ts';
import { createScreen } from './xterm-screen.ts';
import { typedText } from '../typed-text.ts';
import * as css from '../terminal.module.css';

/**
 * Shows a host's terminal in its element, where it stays for as long as the page does. The page's entry calls this for
 * the first host, before the components are hydrated.
 */
export function showScreen({ lab, terminals, layout, editor }: LabPage, element: HTMLElement): Screen {
  const host = element.dataset['host']!;
  const known = terminals.screenOf(host);
  if (known) return known;
  const screen = createScreen(element, {
    onInput: (data) => {
      // Until the components are there, the first terminal is in front even if the step begins on another host.
      if (terminals.active !== host && ['opening', 'preparing'].includes(lab.phase.is)) terminals.show(host);
      terminals.type(host, data);
    },
    onResize: () => terminals.fit(host),
    onEdit: (on, path) => editor.open(on, path),
  });
  effect(() => screen.setFontSize(layout.fontSize.value));
  effect(() => screen.setWrap(layout.wrapLines.value));
  terminals.attach(host, screen);

  // Take over the focus and the keys from before there was a screen: see EarlyKeys.astro.
  const { entered, typed } = element.dataset;
  delete element.dataset['entered'];
  delete element.dataset['typed'];
  if (entered !== undefined && document.activeElement === element) screen.focus();
  if (typed !== undefined) terminals.type(host, typed);

  // The notice that the terminal is starting stays until there is output.
  const notice = element.querySelector<HTMLElement>(`.${css.startingNotice}`)!;
  const stop = effect(() => void (notice.lastElementChild!.textContent = typedText(terminals.queuedKeys(host))));
  const printed = screen.terminal.onWriteParsed(() => {
    if (screen.lastRows(screen.size().rows) === '') return;
    printed.dispose();
    stop();
    notice.hidden = true;
  });
  return screen;
}
