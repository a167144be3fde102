import type * as en from '../en/timeline.ts';

export const timeline: typeof en.timeline = {
  label: '타임라인',
  start: '처음',
  now: '지금',
  backToNow: '현재 시점으로 돌아가기',
  earlier: '이전 실습',
  deleteLabs: '저장된 실습 삭제…',
  branch: '{time}에서 분기: {what}',
  longBranch: '{time}에서 분기: {what} 외 {n}개',
  before: '실행 전: {what}',
  latest: '최근 실행: {what}',
  step: '단계: {what}',
  goal: '목표 달성: {what}',
  election: '새 리더: {what}',
  failure: '실패: {what}',
  then: '그다음: {what}',
  next: '다음: {what}',
  calm: '달라진 것 없음',
  past: '지난 시점을 보고 있어요. ‘지금’을 누르면 현재로 돌아가고, 여기서 입력하면 이 시점부터 이어져요.',
  rest: '이 시점 뒤에 한 일은 실습 메뉴의 ‘이전 실습’에 남아요.',
};
