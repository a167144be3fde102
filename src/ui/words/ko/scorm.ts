import type * as en from '../en/scorm.ts';

export const scorm: typeof en.scorm = {
  course: 'Docker Swarm 배우기',
  contents: '목차',
  next: '다음: {title}',
  unrecorded: '강의 사이트에 연결되지 않아서 진도가 기록되지 않아요.',
  sameBrowser: '클러스터와 파일은 이 브라우저에 저장돼요. 프로젝트를 이어서 하려면 같은 브라우저에서 여세요.',
  recorded: '지금까지 {all}단계 중 {n}개를 완료한 것으로 기록돼 있어요.',
  completed: '완료로 기록된 수업이에요. 다시 풀어도 점수는 내려가지 않아요.',
  kept: '진도를 아직 못 보냈지만 계속해도 돼요. 나간 뒤에는 이 브라우저로 수업을 다시 열어야 반영돼요.',
  unsaved: '진도를 다시 보내는 중이에요. 지금 페이지를 닫으면 최근 진도가 사라져요.',
  signedOutKept: '로그인이 풀렸어요. 이 브라우저에서 다시 로그인하면 완료한 단계가 반영돼요.',
  signedOutUnsaved: '로그인이 풀려서 최근에 푼 단계는 다시 풀어야 해요.',
  otherLearner:
    '다른 사람의 계정으로 로그인돼 있어서 지금 풀면 그 사람의 진도로 기록돼요. 로그아웃한 뒤 본인 계정으로 로그인하세요.',
  signIn: '로그인',
};
