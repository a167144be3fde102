import { text, type Text } from '../../i18n/text.ts';

/** Names, for learners, of the fields of a service's spec and of the swarm that checks compare. */
export const fieldWords: Readonly<Record<string, Text>> = {
  replicas: text('레플리카 수', 'replica count'),
  image: text('이미지', 'image'),
  'restart.condition': text('재시작 조건', 'restart condition'),
  'restart.delay': text('재시작 간격', 'restart delay'),
  'restart.maxAttempts': text('최대 재시작 횟수', 'restart limit'),
  'update.delay': text('업데이트 간격', 'update delay'),
  'update.parallelism': text('동시 업데이트 수', 'update parallelism'),
  'update.order': text('업데이트 순서', 'update order'),
  'update.failureAction': text('업데이트 실패 시 동작', 'update failure action'),
  'limits.memory': text('메모리 제한', 'memory limit'),
  'reservations.memory': text('메모리 예약', 'memory reservation'),
  'placement.maxPerNode': text('노드당 최대 태스크 수', 'per-node task limit'),
  'placement.spread': text('배치 선호', 'placement preference'),
  'endpoint.mode': text('엔드포인트 모드', 'endpoint mode'),
  'health.command': text('헬스 체크', 'health check'),
  taskHistory: text('태스크 기록 한도', 'task history limit'),
  autolock: text('자동 잠금', 'autolock'),
  workerToken: text('워커 참가 토큰', 'worker join token'),
  managerToken: text('매니저 참가 토큰', 'manager join token'),
};
