import type { Locale } from '../words/index.ts';

/** When some work was saved, as lists show it. */
export const savedTime = (milliseconds: number, locale: Locale): string =>
  new Date(milliseconds).toLocaleString(locale, { month: 'short', day: 'numeric', hour: 'numeric', minute: '2-digit' });
