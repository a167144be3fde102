import type * as en from '../../en/common/announcements.ts';

export const announcements: typeof en.announcements = {
  said: {
    goals: '조건 {all}개 중 {done}개를 달성했어요',
    explained: '본문의 목표 아래에 설명이 나왔어요',
    allMet: '조건을 모두 달성했어요',
    service: '{name} {want}개 중 {have}개 실행 중',
    gone: '{name} 삭제됨',
    node: '{host} {state}',
    joined: '{host} 스웜에 참가',
    failed: '{name} 실패',
  },
};
