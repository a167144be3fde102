/**
 * The attributes of a link in a frame's text. It opens a new tab, since leaving the frame's page would end the lab.
 *
 * @param lessonPage the page on the site to which links are relative. Without it, as in a package, they are plain text.
 */
export function linkInFrame(href: string, lessonPage: string | undefined): Record<string, string> | undefined {
  if (href.startsWith('#')) return {};
  try {
    return { href: new URL(href, lessonPage).href, target: '_blank', rel: 'noopener noreferrer' };
  } catch {
    return undefined;
  }
}

/** Follows links to steps, and marks pressed terms and Run buttons as EarlyClicks.astro does on the site. */
export function watchText(goTo: (step: string) => void, until: AddEventListenerOptions = {}): void {
  const onClick = (event: Event): void => {
    const target = event.target as Element;
    target.closest('[data-run], [data-power], dfn > a')?.setAttribute('aria-busy', 'true');
    const link = target.closest<HTMLAnchorElement>('#text a[href^="#"]');
    if (!link) return;
    event.preventDefault();
    goTo(link.hash.slice(1));
  };
  document.addEventListener('click', onClick, until);
}
