import type { ComponentChildren, JSX } from 'preact';
import { fill, type Messages } from '../../words/index.ts';
import { useLiveLab } from '../context.tsx';
import * as css from './map.module.css';
import * as workCss from '../work.module.css';

/** The address of the page at a host's port. */
export const pageAt = (address: string, port: number): string => `http://${address}${port === 80 ? '' : `:${port}`}/`;

interface Props {
  /** The address of a host on which the port is open; undefined if it's closed. */
  address: string | undefined;
  port: number;
  t: Messages;
  children: ComponentChildren;
}

/** A published port, which opens in the browser pane. It's no real link, since its address exists only in the lab. */
export function PortLink({ address, port, t, children }: Props): JSX.Element {
  const page = useLiveLab();
  if (address === undefined) return <span class={css.port}>{children}</span>;
  if (!page?.capabilities.hasBrowser) return <span class={`${css.port} ${css.open}`}>{children}</span>;
  const { browser, layout } = page;
  const label = fill(t.openPort, { address: `${address}:${port}` });
  const open = (): void => {
    layout.upperView.value = 'browser';
    browser.visit(pageAt(address, port));
    // This button disappears with the map.
    document.querySelector<HTMLElement>(`.${workCss.upper}`)?.focus({ preventScroll: true });
  };
  return (
    <button type="button" class={`${css.port} ${css.open}`} aria-label={label} title={label} onClick={open}>
      {children}
    </button>
  );
}
