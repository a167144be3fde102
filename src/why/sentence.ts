import type { Fact, Facts } from '../lab/why/types.ts';
import { fill, type Language, type Text } from '../i18n/text.ts';
import { otherWords, termWords } from './words/index.ts';

const maxListed = 4;

export function wordsFor(fact: Fact, language: Language): string | number {
  if (typeof fact === 'number') return fact;
  if (typeof fact === 'string') return `\`${fact.replaceAll('`', "'")}\``;
  if ('kind' in fact) return sentence(termWords[fact.kind], fact.facts, language);
  const items = fact.map((each) => String(wordsFor(each, language)));
  if (items.length > maxListed)
    items.push(sentence(otherWords.others, { n: items.splice(maxListed - 1).length }, language));
  if (typeof fact[0] === 'object') return items.join(language === 'en' ? '; ' : ' / ');
  return language === 'en' && items.length > 1
    ? `${items.slice(0, -1).join(', ')} and ${items.at(-1)}`
    : items.join(', ');
}

/** Fills a template with facts. Names and other literal texts are marked as code. */
export const sentence = (template: Text, facts: Facts, language: Language): string =>
  fill(
    template[language],
    Object.fromEntries(Object.entries(facts).map(([name, fact]) => [name, wordsFor(fact, language)])),
    language,
  );
