import { localeOf } from '../../i18n/text.ts';

/**
 * The language in which a site embeds the lesson of a page. Frames exist only for `en` and `ko`, and `parseTexts` gives
 * each the text in its language, or else the English one, or else the first.
 *
 * @param own the page's language
 * @param others the course's other languages
 */
export function embeddedLanguage(own: string, others: readonly string[]): string {
  const all = [own, ...others].sort();
  return [localeOf(own), 'en'].find((language) => all.includes(language)) ?? all[0]!;
}
