import * as workCss from '../../lab/work.module.css';

/**
 * The link below the last step's text: to the next lesson, or to the front page after the last one. Embedded labs have
 * none.
 */
export function nextLessonLink(): { href: string; label: string } | undefined {
  const link = document.querySelector<HTMLAnchorElement>('[data-way-on]');
  return link ? { href: link.href, label: link.dataset['wayOn']! } : undefined;
}

/** Makes that link, and the buttons that have copied it, lead elsewhere: to what follows in the plan of a class. */
export function redirectNextLessonLink(href: string, label: string, title: string): void {
  const link = document.querySelector<HTMLAnchorElement>('[data-way-on]');
  if (!link) return;
  const before = link.href;
  for (const button of document.querySelectorAll<HTMLAnchorElement>(`.${workCss.work} a.btn`))
    if (button.href === before) button.href = href;
  link.dataset['wayOn'] = label;
  link.replaceChildren(`${label}: ${title}`, ...link.querySelectorAll('svg'));
}
