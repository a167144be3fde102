import * as css from './page.module.css';

/**
 * Marks the reader's position in the contents of a page: the last heading that has passed the upper third of the
 * window.
 */
export function markPlace(): void {
  const links = [...document.querySelectorAll<HTMLAnchorElement>(`.${css.pageContents} a`)];
  const headings = links.map((link) => document.getElementById(decodeURIComponent(link.hash.slice(1))));
  let marked: HTMLAnchorElement | undefined;
  const mark = (): void => {
    const isAtEnd = innerHeight + scrollY >= document.documentElement.scrollHeight - 2;
    const line = isAtEnd ? innerHeight : innerHeight / 3;
    // Headings that a filter hides have no position.
    const at = headings.findLastIndex(
      (heading) => heading?.getClientRects().length && heading.getBoundingClientRect().top < line,
    );
    if (links[at] === marked) return;
    marked?.removeAttribute('aria-current');
    marked = links[at];
    marked?.setAttribute('aria-current', 'location');
    // In narrow windows, the contents are a row that scrolls sideways.
    const row = marked?.closest('ul');
    if (row && marked) row.scrollTo({ left: marked.offsetLeft - row.offsetLeft - 16 });
  };
  if (links.length === 0) return;
  addEventListener('scroll', mark, { passive: true });
  // The observer also reports the first size.
  new ResizeObserver(mark).observe(document.body);
}
