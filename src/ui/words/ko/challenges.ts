import type * as en from '../en/challenges.ts';

export const challenges: typeof en.challenges = {
  title: '고장 난 스웜 고치기',
  about: '증상 하나만 알려 드려요. 정해진 순서는 없고, 어떤 방법으로 고쳐도 돼요.',
  guide: '장애 원인을 찾는 7단계',
  number: '챌린지 {n}',
  stars: '난이도 {n}/3',
  colleague: '동료가 보낸 메시지',
  rules: '서비스를 지우면 고친 것으로 치지 않아요. 고친 상태가 15초 동안 유지되면 끝나요.',
  hardware:
    '어느 챌린지든 명령으로는 고칠 수 없는 하드웨어나 케이블 고장이 원인일 수 있어요. 전원, 디스크, 케이블은 클러스터 화면에서 호스트를 누르면 다룰 수 있어요.',
  stuck: '어디서부터 볼지 모르겠다면:',
  solved: '고쳤어요',
  took: '걸린 시간 {time}',
  minutes: '{m}분 {s}초',
  commands: '사용한 명령 {n}개',
  noCommands: '명령을 쓰지 않고 고쳤어요.',
  cause: '원인',
  ways: '고치는 방법',
  next: '다음 챌린지',
  all: '모든 챌린지',
};
