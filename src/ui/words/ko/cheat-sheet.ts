import type * as en from '../en/cheat-sheet.ts';

export const cheatSheet: typeof en.cheatSheet = {
  learnt: '이 수업에서 배운 명령',
  all: '명령 모음',
  print: '인쇄하기',
};
