import type * as en from '../../en/common/page.ts';

export const page: typeof en.page = {
  mainNav: '주 메뉴',
  glossary: '용어',
  contents: '이 페이지의 목차',
  emulated: '에뮬레이션 범위',
  toOther: 'English',
  toOtherLabel: '영어로 보기: English',
  search: '검색',
  close: '닫기',
  cancel: '취소',
  theme: '밝은 화면/어두운 화면',
  skipText: '설명으로 바로가기',
  skipTerminal: '터미널로 바로가기',
  skipMap: '클러스터 화면으로 바로가기',
  skipMain: '본문으로 바로가기',
  lessonTitle: '{n}과 {title}',
};
