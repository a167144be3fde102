import type { Locale } from './index.ts';

const ko = {
  count: '{all}개 중 {n}개 확인',
  countPartly: '{all}개 중 {n}개 확인, {partly}개 일부 확인',
  status: { checked: '확인함', partly: '일부 확인', unchecked: '확인할 수 없음', pending: '아직 기록 없음' },
  challenges: '챌린지',
  others: '아직 기록하지 않은 레슨: {titles}',
};

const en: typeof ko = {
  count: '{n} of {all} checked',
  countPartly: '{n} of {all} checked, {partly} partly',
  status: { checked: 'checked', partly: 'partly checked', unchecked: "can't be checked", pending: 'not recorded yet' },
  challenges: 'Challenges',
  others: 'Lessons that are not recorded yet: {titles}',
};

export const words: Readonly<Record<Locale, typeof ko>> = { ko, en };
