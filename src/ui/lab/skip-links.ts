import type { LabPage } from './lab-page.ts';

const targets = [
  ['#text', 'text', '#text'],
  ['#screens', 'terminal', '.screen:not([hidden])'],
  ['#map', 'map', '#map'],
] as const;

/** Makes the skip links move the focus without changing the address, whose fragment may name the lab. */
export function handleSkipLinks(page: Pick<LabPage, 'layout'> | undefined, until: AddEventListenerOptions = {}): void {
  for (const [href, view, target] of targets) {
    const onClick = (event: Event): void => {
      event.preventDefault();
      page?.layout.showView(view);
      document.querySelector<HTMLElement>(target)?.focus();
    };
    document.querySelector(`.skip a[href="${href}"]`)?.addEventListener('click', onClick, until);
  }
}
