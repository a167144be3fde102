import { isMap, parseDocument, stringify, YAMLMap } from 'yaml';
import { englishStrings } from '../../site/render/interface-strings.ts';
import type { WordTree } from '../../ui/words/current-translation.ts';
import { pluralHelp } from './plurals.ts';

const introduction = (
  language: string,
): string => `# The interface of this course's pages in one language. Replace each English text with your own.
# Whatever you delete or leave as it is stays English. Keep the keys, the {placeholders} and the \`backticks\`.
# Start with "common", "condition" and "check", which every lesson shows.
#
# {n|task|tasks} is the first word if n is 1, and otherwise the second.
# ${pluralHelp(language).join('\n# ')}
`;

const style = { lineWidth: 0, defaultStringType: 'QUOTE_DOUBLE', defaultKeyType: 'PLAIN' } as const;

/** A file with all the strings in English, to start a translation from. */
export const interfaceTemplate = (language: string): string =>
  `${introduction(language)}\n${stringify(englishStrings, { ...style, aliasDuplicateObjects: false })}`;

/** Adds the strings that a translation lacks, in English. Nothing is removed. It must be valid YAML. */
export function withNewStrings(translation: string): { text: string; added: number } {
  const document = parseDocument<YAMLMap, false>(translation);
  let added = 0;
  function complete(own: YAMLMap, english: WordTree): YAMLMap {
    for (const [key, words] of Object.entries(english)) {
      // YAML reads a key such as 404 as a number.
      const ownKey = own.items.find((pair) => String(pair.key) === key)?.key ?? key;
      const value: unknown = own.get(ownKey) ?? undefined;
      if (typeof words !== 'string') {
        if (value === undefined || isMap(value)) own.set(ownKey, complete(value ?? new YAMLMap(), words));
      } else if (value === undefined) {
        own.set(ownKey, words);
        added++;
      }
    }
    return own;
  }
  document.contents = complete(isMap(document.contents) ? document.contents : new YAMLMap(), englishStrings);
  return { text: document.toString(style), added };
}
