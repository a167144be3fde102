import type * as en from '../en/checked-steps.ts';

export const checkedSteps: typeof en.checkedSteps = {
  count: '{all}개 중 {n}개 확인',
  countPartly: '{all}개 중 {n}개 확인, {partly}개 일부 확인',
  status: {
    checked: '확인함',
    partly: '일부 확인',
    unchecked: '확인할 수 없음',
    pending: '아직 기록 없음',
  },
  challenges: '챌린지',
  others: '아직 기록하지 않은 수업: {titles}',
};
