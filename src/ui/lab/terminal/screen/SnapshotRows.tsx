import { useLayoutEffect, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import { useLab } from '../../context.tsx';
import { useTypedAhead } from '../use-typed-ahead.ts';
import { fill, type Messages } from '../../../words/index.ts';
import { enterTerminal, typeOn } from '../enter.ts';
import * as css from '../terminal.module.css';

/** Scrolls to the last row. xterm shows whole rows from its top, so the same room stays free below them. */
function showEnd(element: HTMLElement): void {
  const { paddingTop, lineHeight } = getComputedStyle(element);
  const least = 4;
  const rest = (element.clientHeight - parseFloat(paddingTop) - least) % parseFloat(lineHeight);
  element.style.paddingBottom = `${least + rest}px`;
  element.scrollTop = element.scrollHeight;
}

/**
 * A host's terminal as it was left, over the one in which the lab is being replayed. Keys go to that one, which keeps
 * them for the shell; they are shown here meanwhile.
 */
export function SnapshotRows({ host, t }: { host: string; t: Messages }): JSX.Element {
  const { lab, layout } = useLab();
  const element = useRef<HTMLDivElement>(null);
  const parts = (lab.snapshot?.terminals.get(host) ?? '').split(/^(root@[\w.-]+)(?=:)/m);
  const typed = useTypedAhead(host);
  useLayoutEffect(() => {
    const rows = element.current!;
    // The room changes while the page's other parts arrive. The observer also reports the size at first.
    const room = new ResizeObserver(() => showEnd(rows));
    room.observe(rows, { box: 'border-box' });
    return () => room.disconnect();
  }, [host, typed]);
  return (
    // It scrolls, so it is a tab stop; Enter leads into the terminal, as on the terminal's own frame.
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-element-interactions
    <div
      class={css.lastRows}
      ref={element}
      role="group"
      aria-label={fill(t.terminalOf, { host })}
      // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex
      tabIndex={0}
      style={{ fontSize: layout.fontSize.value }}
      onClick={() => getSelection()?.isCollapsed && typeOn()}
      onKeyDown={(event) => {
        if (event.key !== 'Enter') return;
        event.preventDefault();
        enterTerminal();
      }}
    >
      {parts.map((part, i) => (i % 2 === 0 ? part : <b key={i}>{part}</b>))}
      {typed}
    </div>
  );
}
