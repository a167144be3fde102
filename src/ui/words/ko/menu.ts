import type * as en from '../en/menu.ts';

export const menu: typeof en.menu = {
  menu: '메뉴',
  about: '모든 수업과 챌린지, 도구, 참고 자료로 바로 갈 수 있어요.',
  steps: '이 수업의 단계',
  ownLab: '플레이그라운드',
  challenges: '챌린지',
  onCall: '온콜',
  lessons: '수업',
  real: '실제 서버에서',
  wholeManual: '매뉴얼 목차',
  done: '완료',
  /** Steps that are solved, for screen readers. */
  begun: '{all}단계 중 {done}단계 완료',
  failed: '메뉴를 불러오지 못했어요. 인터넷 연결을 확인하고 다시 열어 보세요.',
};
