import type * as en from '../en/finish.ts';

export const finish: typeof en.finish = {
  titles: {
    steps: '이 수업을 마치려면 아래 단계가 남았어요',
    lesson: '{n}과를 마쳤어요',
    project: '프로젝트 {n} 통과',
    part: '{part} 완료',
    course: '전체 과정을 마쳤어요',
  },
  counts: {
    lesson: '{part}의 수업 {all}개 중 {done}개를 마쳤어요.',
    project: '프로젝트 {all}개 중 {done}개를 통과했어요.',
    part: '수업 {all}개 중 {done}개를 마쳤어요.',
    course: '수업 {all}개 중 {done}개를 마쳤어요.',
  },
  missed: '{n}과가 아직 남아 있어요.',
  nextProject: '프로젝트 {n} 바로 도전하기',
  canDo: '이제 할 수 있는 일',
  tryIt: '배운 내용으로 도전하기',
  challenge: '챌린지:',
  onCall: '온콜:',
  incident: '지금까지 배운 범위의 장애 해결하기',
};
