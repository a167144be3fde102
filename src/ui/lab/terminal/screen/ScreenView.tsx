import { useEffect, useRef, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { htmlText } from '../../../../text/escape.ts';
import { withPlainSpaces } from '../plain-text.ts';
import type { Screen } from './screen.ts';
import { fill, type Messages } from '../../../words/index.ts';
import { useLab } from '../../context.tsx';
import { startScrolling } from '../../scrolling.ts';
import { Ways } from '../Ways.tsx';
import * as css from '../terminal.module.css';

/** Preact leaves the content of an element with fixed HTML alone, so other code can fill it. */
const unmanaged = { __html: '' };

/** A host's terminal. Its frame is the tab stop: typing or a click enters the terminal, Esc then Tab leaves it. */
export function ScreenView({ host, hidden, t }: { host: string; hidden: boolean; t: Messages }): JSX.Element {
  const page = useLab();
  const frame = useRef<HTMLDivElement>(null);
  const [notice] = useState(() => ({
    __html: `<span class="${css.waiting}">${htmlText(t.starting)}</span> <span class="${css.keys}"></span>`,
  }));
  const [screen, setScreen] = useState<Screen>();
  useEffect(() => {
    // xterm cannot be imported while the site is built. In the browser, the page's entry has already loaded it.
    if (!page.isOpen) return;
    void import('./screens.ts').then(({ showScreen }) => frame.current && setScreen(showScreen(page, frame.current)));
  }, [page]);
  // Scrolling redraws the terminal as it starts, which can wait until somebody sees it.
  const wasShown = useRef(false);
  const isNeeded = (wasShown.current ||= !hidden);
  useEffect(
    () => (screen && isNeeded ? startScrolling(frame.current!, screen.terminal) : undefined),
    [screen, isNeeded],
  );
  return (
    <>
      {/* No ARIA role describes the keys of a terminal. */}
      <div
        class={css.screen}
        data-keeps-text
        ref={frame}
        role="group"
        aria-label={fill(t.terminalOf, { host })}
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
        tabIndex={0}
        data-host={host}
        hidden={hidden}
        // Handle the event before xterm does, which would also paste invisible characters.
        onPasteCapture={(event) => {
          if (!screen) return;
          event.preventDefault();
          event.stopPropagation();
          screen.focus();
          screen.paste(withPlainSpaces(event.clipboardData?.getData('text/plain') ?? ''));
        }}
      >
        <div class={css.startingNotice} dangerouslySetInnerHTML={notice} />
        <div class={css.glass} dangerouslySetInnerHTML={unmanaged} />
      </div>
      {!hidden && screen && <Ways screen={screen} t={t} />}
    </>
  );
}
