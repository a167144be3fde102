import { fieldWords } from '../../../lessons/predicates/fields.ts';
import type { Predicate } from '../../../lessons/predicates/predicate.ts';
import { fill as fillWithParticle } from '../../../i18n/text.ts';
import { checkText } from '../check-text.ts';
import { fill, lookUp, type Locale } from '../index.ts';
import { conditionWords } from '../sections.ts';
import { patterns } from './patterns.ts';

/*
 * The checks of the lessons in words, made from their names: `conv(myweb,2)` is "`myweb` is running 2 tasks". A
 * name that matches no pattern is shown unchanged.
 */

const code = (word: string): string => `\`${word}\``;

/** How a part of a check's name is shown, by the name of its group in the pattern. */
function shown(group: string, value: string, locale: Locale): string | number {
  const w = conditionWords[locale];
  switch (group) {
    case 'n':
      return Number(value);
    case 'driver':
      return lookUp(w.drivers, value) ?? code(value);
    case 'port':
      return /^\d+$/.test(value) ? value : code(value);
    case 'state':
      // Docker's tables print states with a capital.
      return code(value.charAt(0).toUpperCase() + value.slice(1));
    case 'field': {
      const field = lookUp(fieldWords, value);
      return field ? checkText(field, locale) : value;
    }
    case 'kind':
      return lookUp(w.kinds, value) ?? value;
    case 'bound': {
      const [operator = ''] = /^(?:[!<>]?=|[<>])/.exec(value) ?? [];
      return fill(lookUp(w.bounds, operator) ?? '{value}', { value: value.slice(operator.length) });
    }
    default:
      return code(value);
  }
}

/** Fills in a sentence, which may have both plurals, `{n|task|tasks}`, and Korean particles, `{service|이/가}`. */
function fillSentence(sentence: string, groups: Readonly<Record<string, string>>, locale: Locale): string {
  const values = Object.fromEntries(
    Object.entries(groups).map(([group, value]) => [group, shown(group, value, locale)]),
  );
  return sentence.replace(/\{[^}]+\}/g, (placeholder) =>
    placeholder.includes('/') ? fillWithParticle(placeholder, values, locale) : fill(placeholder, values),
  );
}

/** A check's condition in words, with code between backticks. */
export function condition(
  { name, what, words, combination }: Pick<Predicate, 'name' | 'what' | 'words' | 'combination'>,
  locale: Locale,
): string {
  const w = conditionWords[locale];
  if (words) return checkText(words, locale);
  if (what) return fill(w.described[name.startsWith('never') ? 'never' : 'seen'], { what: what[locale] });
  if (combination && combination.type !== 'steady') {
    const parts = combination.parts.map((part) => condition(part, locale)).join(w.separator);
    return fill(w.combined[combination.type], { parts, n: combination.seconds ?? 0 });
  }
  for (const [pattern, sentence] of patterns) {
    const found = pattern.exec(name);
    if (found) return fillSentence(w[sentence], found.groups ?? {}, locale);
  }
  return code(name);
}

/** The conditions of a step in words. Several questions are numbered. */
export function conditions(checks: readonly Predicate[], locale: Locale): string[] {
  const questions = checks.filter(({ question }) => question);
  return checks.map((check) =>
    condition(
      questions.length > 1 && check.question ? { name: `ask(${questions.indexOf(check) + 1})` } : check,
      locale,
    ),
  );
}
