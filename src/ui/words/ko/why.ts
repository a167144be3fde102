import type * as en from '../en/why.ts';

export const why: typeof en.why = {
  working: '무슨 일이 있었는지 확인하는 중…',
  failed: '답을 찾지 못했어요. 실습에는 영향이 없어요.',
  stale: '질문한 뒤로 클러스터가 달라졌어요.',
  askAgain: '다시 묻기',
  events: '일어난 일',
  suspect: '추정 원인',
  goTo: '{time}: {n}번 시점으로 이동',
  earlier: '시작 전',
  replay: '천천히 다시 보기',
  stop: '멈추기',
  back: '현재로 돌아가기',
  showAll: '전체 보기',
  past: '지난 시점을 보고 있어요. 작업한 내용은 그대로 있어요.',
  tooEarly: '타임라인이 시작되기 전의 일이라 첫 시점을 보여 줘요.',
  noRewind: '되감을 수 없는 실습이라 클러스터는 현재 모습 그대로예요.',
  chosen: '선택됨',
  commands: '실제 스웜에서 확인하기',
  newTab: '(새 탭에서 열려요)',
  openLesson: '관련 내용 보기',
  lesson: '더 알아보기:',
};
