import type { Text } from '../../lessons/text.ts';

const text = (ko: string, en: string): Text => ({ ko, en });

/** The words of the search. */
export const searchWords = {
  title: text('수업에서 검색', 'Search the lessons'),
  found: text('{n}곳을 찾았어요', '{n} {n|place|places} found'),
  failed: text('검색을 불러오지 못했어요.', 'Search could not be loaded.'),
  /** The search shows the lesson of each result. */
  lesson: text('{n}과', 'Lesson {n}'),
  instead: text('다른 방법으로 찾기', 'Other ways to find it'),
  lessons: text('모든 수업', 'All lessons'),
  nothing: text(
    '찾은 것이 없어요. 짧게 줄이거나, 명령이나 오류 메시지로 검색해 보세요.',
    'Nothing found. Try fewer words, a command, or the text of an error.',
  ),
} as const satisfies Readonly<Record<string, Text>>;
