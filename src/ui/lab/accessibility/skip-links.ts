import { useLayoutEffect } from 'preact/hooks';
import type { LabPage } from '../lab-page.ts';
import * as skipLinksCss from '../../layout/skip-links.module.css';
import * as terminalCss from '../terminal/terminal.module.css';

const targets = [
  ['#text', 'text', '#text'],
  ['#screens', 'terminal', `.${terminalCss.screen}:not([hidden])`],
  ['#map', 'map', '#map'],
] as const;

/**
 * Makes the skip links move the focus without changing the address, whose fragment may name the lab. On a screen without
 * a lab, only the link to the text is shown.
 */
export function handleSkipLinks(page: Pick<LabPage, 'layout'> | undefined, until: AddEventListenerOptions = {}): void {
  for (const [href, view, target] of targets) {
    const onClick = (event: Event): void => {
      event.preventDefault();
      page?.layout.showView(view);
      document.querySelector<HTMLElement>(target)?.focus();
    };
    const link = document.querySelector(`.${skipLinksCss.skip} a[href="${href}"]`);
    link?.toggleAttribute('hidden', !page && view !== 'text');
    link?.addEventListener('click', onClick, until);
  }
}

/** Handles the skip links for as long as a screen without a lab is shown. */
export function useSkipLinksWithoutLab(): void {
  useLayoutEffect(() => {
    const mounted = new AbortController();
    handleSkipLinks(undefined, { signal: mounted.signal });
    return () => mounted.abort();
  }, []);
}
