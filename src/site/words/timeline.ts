import type { Locale } from './index.ts';

/** The words of the lab's timeline. */
export const timelineWords = {
  en: {
    label: 'Timeline',
    start: 'Start',
    now: 'Now',
    earlier: 'Earlier labs',
    before: 'Before: {what}',
    latest: 'Latest: {what}',
    step: 'Step: {what}',
    goal: 'Goal met: {what}',
    election: 'New leader: {what}',
    failure: 'Failed: {what}',
    then: 'After that: {what}',
    calm: 'nothing changed',
    past: 'You are looking back. Type to go on from here.',
    rest: 'What came later stays among your earlier labs.',
  },
  ko: {
    label: '타임라인',
    start: '처음',
    now: '지금',
    earlier: '이전 실습',
    before: '실행 전: {what}',
    latest: '최근 실행: {what}',
    step: '단계: {what}',
    goal: '목표 달성: {what}',
    election: '새 리더: {what}',
    failure: '실패: {what}',
    then: '그다음: {what}',
    calm: '달라진 것 없음',
    past: '지난 시점을 보고 있어요. 여기서 입력하면 이 시점부터 이어져요.',
    rest: '그 뒤의 기록은 이전 실습에 남아요.',
  },
} as const satisfies Record<Locale, unknown>;
