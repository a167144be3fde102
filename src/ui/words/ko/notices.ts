import type * as en from '../en/notices.ts';

export const notices: typeof en.notices = {
  interrupt: '지금 명령 멈추기',
  draftWaits: '터미널이 사용 중이에요. 이 호스트의 빈 프롬프트로 돌아오면 명령을 입력해 드릴게요.',
  dropDraft: '입력 취소',
  needsSwarm: '먼저 매니저에서 `docker swarm init`으로 스웜을 만드세요. 토큰이 생기면 이 명령이 이어서 실행돼요.',
  skipped: '“{step}” 단계에서 실행하지 않은 명령이 있어서, 이번 단계가 설명대로 되지 않을 수 있어요.',
  prepare: '클러스터 준비하기',
  ignore: '이대로 계속하기',
};
