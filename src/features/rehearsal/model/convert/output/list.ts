import type { Language } from '../../../../../i18n/text.ts';
import { shellWord } from '../../../../../shell/shell-word.ts';
import type { Change } from '../types.ts';
import { listWords as words } from '../words/list.ts';

export const headline = ({ service, what }: Change, language: Language): string =>
  `${service === undefined ? '' : `${service}: `}${what[language]}`;

function entry(change: Change, language: Language): string[] {
  const { place, decision } = change;
  const choices = (decision?.choices ?? []).map(
    ({ id, text }) =>
      `    ${id === decision?.chosen ? '(*)' : '( )'} --choose ${shellWord(`${decision?.id}=${id}`)}  ${text[language]}`,
  );
  return [`- ${headline(change, language)} (${place.file}${place.line ? `:${place.line}` : ''})`, ...choices];
}

/** The list as lines of plain text. Changes with the same reason stand together, above that reason and its lesson. */
export function listLines(changes: readonly Change[], language: Language): string[] {
  const reasonOf = ({ why, lesson }: Change): string =>
    `  ${why[language]} ${words.lesson[language]} /${language}/${lesson.replace('#', '/#')}`;
  return [...new Set(changes.map(reasonOf))].flatMap((reason) => [
    '',
    ...changes.flatMap((change) => (reasonOf(change) === reason ? entry(change, language) : [])),
    reason,
  ]);
}
