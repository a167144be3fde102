import type * as en from '../en/search.ts';

export const search: typeof en.search = {
  title: '사이트 검색',
  found: '검색 결과 {n}개',
  failed: '검색을 불러오지 못했어요.',
  /** The search shows the lesson of each result. */
  lesson: '{n}과',
  project: '프로젝트 {n}',
  projectShort: 'P{n}',
  lessonNumber: '{n}과',
  review: '연습',
  instead: '다른 방법으로 찾기',
  nothing: '검색 결과가 없어요. 검색어를 줄이거나, 명령이나 오류 메시지로 검색해 보세요.',
};
