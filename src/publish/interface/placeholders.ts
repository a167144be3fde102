import { fill } from '../../i18n/text.ts';
import { withPluralRules } from './plurals.ts';

const placeholder = /\{(\w+)[^{}]*\}?/g;

/** Explains why a translation's placeholders wouldn't work in place of the English ones; undefined if they would. */
export function placeholderProblem(own: string, english: string, language: string): string | undefined {
  const names = [...new Set([...english.matchAll(placeholder)].map(([, name]) => name!))];
  // Numbers that no text contains show which values a template prints. Some placeholders only choose a plural.
  const values = Object.fromEntries(names.map((name, i) => [name, 987_650 + i]));
  const [filled, model] = [fill(withPluralRules(own, language), values), fill(english, values)];
  const stray = filled
    .match(placeholder)
    ?.find((each) => !model.includes(each))
    ?.replace(`@${language}`, '');
  if (stray !== undefined) return `${stray} can't be filled in. Write placeholders as in the English: ${english}`;
  const lost = names.find((name) => model.includes(String(values[name])) && !filled.includes(String(values[name])));
  if (lost && /[｛｝]/.test(own)) return `It has full-width braces. Write the placeholder as {${lost}}.`;
  if (lost && own.includes(`{${lost}|`))
    return `It doesn't show the number. Put {${lost}} before the plural, or # into its forms.`;
  return lost && `The placeholder {${lost}} is missing. The English is: ${english}`;
}
