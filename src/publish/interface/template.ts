import { stringify } from 'yaml';
import { englishStrings } from '../../site/render/interface-strings.ts';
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

/** A file with all the strings in English, to start a translation from. */
export const interfaceTemplate = (language: string): string =>
  `${introduction(language)}\n${stringify(englishStrings, { lineWidth: 0, defaultStringType: 'QUOTE_DOUBLE', defaultKeyType: 'PLAIN', aliasDuplicateObjects: false })}`;
