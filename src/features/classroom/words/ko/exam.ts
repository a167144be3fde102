import type * as en from '../en/exam.ts';

export const exam: typeof en.exam = {
  heading: '시험 내기',
  about: '모두가 같은 장애를 힌트 없이 풀어요. 시간은 시작 버튼을 누른 순간부터 흐르고, 회고는 시험을 종료해야 열려요.',
  limit: '제한 시간(분)',
  noLimit: '없음',
  start: '시험 시작',
  running: '시험 진행 중',
  changeLimit: '제한 시간 변경',
  untimed: '제한 시간이 없어서 직접 종료할 때까지 계속돼요.',
  left: '{time} 남음',
  extraLeft: '기본 시간은 끝났어요. 추가 시간을 받은 학습자는 최대 {time} 남았어요.',
  allUp: '모두의 시간이 끝났어요. 시험을 종료하면 회고가 열려요.',
  end: '시험 종료',
  endSure: '추가 시간을 받은 학습자까지 모두 멈추고 회고가 열려요. 종료한 시험은 다시 열 수 없어요.',
  endNow: '지금 종료',
  tooLate:
    '늦게 도착했거나 재생할 수 없어서 인정되지 않은 제출이 있어요: {names}. 접속 장애 때문이라면 시험을 종료하기 전에 추가 시간을 주거나, 제출 파일을 받아 추가하세요.',
  overridden:
    '시험 점수를 직접 수정한 학습자가 있어요: {names}. 아래 결과에는 자동 채점 점수만 나오니, 성적은 성적 탭에서 내보내세요.',
  extra: '추가 시간',
  extraHelp: '시험 전이나 도중에 줄 수 있어요. 취소할 때까지 모든 시험에 적용되고, 다른 학습자에게는 보이지 않아요.',
  choose: '선택…',
  extraMinutes: '추가 시간(분)',
  give: '추가 시간 설정',
  hasExtra: '{name}: {n}분 추가',
  take: '취소',
  takeFrom: '{name} 추가 시간 취소',

  started: '강사가 시험을 시작했어요.',
  goThere: '시험으로 이동',
  keepsRunning: '(입력 전에도, 일시 정지해도 흘러요)',
  almostUp: '시험 시간이 5분도 남지 않았어요.',
  sending: '끝낸 장애를 강사에게 보내는 중이에요…',
  received: '장애 {n}건을 강사에게 제출했어요.',
  refused: '서버에 접수되지 않은 장애가 있어요. 제출 파일을 저장해서 전달하고, 강사가 추가해야 점수에 반영돼요.',
};
