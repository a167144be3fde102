import type { Text } from '../../lessons/text.ts';

/** The words of the cheat sheet and of the cards below the lessons. */
export const cheatSheetWords = {
  learnt: { ko: '이 수업에서 배운 명령', en: 'Commands of this lesson' },
  all: { ko: '명령 모음', en: 'Cheat sheet' },
  print: { ko: '인쇄하기', en: 'Print' },
} satisfies Record<string, Text>;
