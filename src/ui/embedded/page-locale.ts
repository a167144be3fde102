import type { Locale } from '../words/index.ts';

/** The language for a lab in another site's page. A copy of the files that has only one says so in `swarmboxLocale`. */
export const localeAround = (element: Element): Locale =>
  (self as { swarmboxLocale?: Locale }).swarmboxLocale ??
  (/^ko\b/i.test(element.closest<HTMLElement>('[lang]')?.lang ?? '') ? 'ko' : 'en');
