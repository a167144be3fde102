import type { Language } from '../../../../../i18n/text.ts';
import { shellWord } from '../../../../../shell/shell-word.ts';
import type { Change } from '../types.ts';
import { listWords as words } from '../words/list.ts';

export const headline = ({ service, what }: Change, language: Language): string =>
  `${service === undefined ? '' : `${service}: `}${what[language]}`;

function groupsBy(changes: readonly Change[], keyOf: (change: Change) => string): Change[][] {
  return [...new Set(changes.map(keyOf))].map((key) => changes.filter((change) => keyOf(change) === key));
}

/** Changes with the same reason stand together. Within such a group, so do those that one decision is about. */
export const grouped = (changes: readonly Change[]): Change[][][] =>
  groupsBy(changes, ({ why }) => why.en).map((group) => groupsBy(group, ({ decision }) => decision?.id ?? ''));

const placeOf = ({ place: { key, file, line } }: Change): string => (key ? ` (${file}${line ? `:${line}` : ''})` : '');

function entry(changes: readonly Change[], language: Language): string[] {
  const { id, choices = [], chosen } = changes[0]!.decision ?? {};
  const ownIds = changes.flatMap(({ decision }) => decision?.ownId ?? []);
  return [
    ...changes.map((change) => `- ${headline(change, language)}${placeOf(change)}`),
    ...choices.map(
      (choice) =>
        `    ${choice.id === chosen ? '(*)' : '( )'} --choose ${shellWord(`${id!}=${choice.id}`)}  ${choice.text[language]}`,
    ),
    ...(ownIds.length > 1 && choices.length > 1 ? [`    ${words.alone[language]} ${ownIds.join(', ')}`] : []),
  ];
}

/** The list as lines of plain text, with each reason and its lesson below the changes that it's about. */
export const listLines = (changes: readonly Change[], language: Language): string[] =>
  grouped(changes).flatMap((group) => {
    const { why, lesson } = group[0]![0]!;
    const reason = `  ${why[language]} ${words.lesson[language]} /${language}/${lesson.replace('#', '/#')}`;
    return ['', ...group.flatMap((each) => entry(each, language)), reason];
  });
