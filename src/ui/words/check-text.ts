import { fill, type FilledText } from '../../i18n/text.ts';
import { currentTranslation } from './current-translation.ts';
import { lookUp, type Locale } from './index.ts';

/** One of a check's texts in the page's language, which may be one that the course has translated. */
export function checkText(text: FilledText, locale: Locale): string {
  const translation = currentTranslation();
  if (!translation) return text[locale];
  const { template = text, values = {} } = text.source ?? {};
  const own = lookUp(translation.checks, template.en);
  const shown = (value: FilledText): string =>
    // A sentence that stays English keeps the English terms in it.
    own === undefined && !value.isSentence ? value.en : checkText(value, locale);
  const parts = Object.entries(values).map(
    ([name, value]) => [name, typeof value === 'object' ? shown(value) : value] as const,
  );
  return fill(own ?? template.en, Object.fromEntries(parts));
}
