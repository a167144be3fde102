import type * as en from '../en/review.ts';

export const review: typeof en.review = {
  title: '복습',
  about:
    '명령은 쓰지 않으면 금방 잊어버려요. 마친 수업에서 짧은 문제를 하루에 세 개까지 골라 드릴 테니, 기억을 떠올리며 터미널에서 풀어 보세요.',
  rule: '도움 없이 풀면 다음 복습까지의 간격이 두 배씩, 최대 두 달쯤까지 늘어나요. 힌트를 보면 간격이 절반으로 줄고, 풀이를 보면 다음 날 다시 나와요.',
  stored: '복습 일정은 이 브라우저에 보관되고, 실습 기록을 파일로 저장할 때도 함께 들어가요.',
  toExport: '실습 기록 옮기기',
  noScript: '복습할 문제를 보려면 JavaScript를 켜 주세요.',
  open: '복습할 문제 보기',
  dueToday: '오늘 복습할 문제가 {n}개 있어요.',
  doneToday: '오늘 복습을 마쳤어요. 다음 복습은 {when} 있어요.',
  nothingDue: '오늘은 복습할 문제가 없어요. 다음 복습은 {when} 있어요.',
  nothingYet:
    '아직 복습할 문제가 없어요. 수업은 대부분 혼자 푸는 문제로 끝나는데, 그 문제를 풀면 하루나 이틀 뒤 여기에 다시 나와요.',
  tomorrow: '내일',
  inDays: '{n}일 뒤에',
  start: '다음 문제 풀기',
  toLessons: '수업 보러 가기',
  today: '오늘의 문제',
  later: '앞으로 복습할 문제',
  laterText: '지금 미리 풀어 봐도 돼요. 예정일보다 먼저 풀어도 복습이 뒤로 밀리지는 않아요.',
  waiting: '대기 중',
  neededHelp: '지난번에 힌트 사용',
  dueLater: '{when} 복습',
  solvedToday: '✓ 오늘 완료 · {when} 다시 복습',
  fromMemory:
    '먼저 힌트 없이 풀어 보세요. 클러스터는 수업이 끝나 갈 때의 상태로 준비돼 있고, 여기서 무엇을 해도 수업의 실습과 진도는 바뀌지 않아요.',
  reread: '수업 다시 보기',
  result: '결과',
  solvedAlone: '도움 없이 풀었어요. 이 문제는 {when} 다시 나와요.',
  solvedWithHelp: '해결했어요. 이번에는 도움을 받았으니 {when} 다시 풀어 봐요.',
  notStored: '해결했어요. 그런데 브라우저의 저장 공간이 차단됐거나 가득 차서 다음 복습 일정을 저장하지 못했어요.',
  back: '복습 목록으로',
};
