import { text } from '../../../i18n/text.ts';

/** Messages about services, their tasks and where those run. */
export const serviceMessages = {
  // The spec
  missing: text('{S} 서비스가 없어요.', "There's no service named {S}."),
  present: text('{S} 서비스가 아직 있어요.', 'The {S} service still exists.'),
  mode: text('{S|은/는} {have} 모드예요. {want} 모드여야 해요.', '{S} is in {have} mode, but it should be {want}.'),
  desired: text(
    '{S}의 태스크가 {have}개로 설정돼 있어요. {n}개여야 해요.',
    '{S} is set to run {have|task/tasks}, but it should run {n}.',
  ),
  spec: text(
    '{S}의 {path|은/는} 지금 {have|이에요/예요}. {want|이어야/여야} 해요.',
    "{S}'s {path} is {have}, but it should be {want}.",
  ),
  unset: text('{S}에 아직 {path|이/가} 없어요.', '{S} has no {path} yet.'),
  stillSet: text('{S}의 {path|이/가} 아직 {have|이에요/예요}.', "{S}'s {path} is still {have}."),
  lacks: text('{S}에 아직 {want} {what|이/가} 없어요.', "{S} doesn't have the {what} {want} yet."),
  unlimited: text('{S}의 로그 크기에 아직 제한이 없어요.', '{S} has no limit on its log size yet.'),
  // Running tasks
  running: text('{S}의 태스크 {n}개 중 {have}개가 실행 중이에요.', '{have} of {n} {S} tasks {have:is/are} running.'),
  noneRunning: text('실행 중인 {S} 태스크가 없어요.', 'No {S} task is running.'),
  runningNow: text(
    '{S}의 태스크 {have}개가 실행 중이에요. {want|이어야/여야} 해요.',
    '{S} is running {have|task/tasks}, but it should run {want}.',
  ),
  renewed: text(
    '{S}의 태스크 {n}개 중 {have}개가 새 설정으로 실행 중이에요.',
    '{have} of {n} {S} tasks {have:runs/run} with the new settings.',
  ),
  noneRenewed: text('{S|이/가} 아직 이전 설정으로 실행 중이에요.', '{S} is still running with its old settings.'),
  stable: text(
    '{S|이/가} 떴어요. 계속 실행되는지 {n}초 더 지켜볼게요.',
    '{S} is up, and has to stay up for {n|more second/more seconds}.',
  ),
  alive: text('{S}에 아직 끝나지 않은 태스크가 있어요.', "{S} still has a task that hasn't stopped."),
  replaced: text(
    '{S}의 기존 태스크가 교체됐어요. 실행 취소를 누르고 다시 해 보세요.',
    'That replaced the running {S} tasks. Press Undo and try again.',
  ),
  notDelayed: text('재시작을 기다리는 {S} 태스크가 없어요.', 'No {S} task is waiting to restart.'),
  notPending: text('`Pending` 상태인 {S} 태스크가 없어요.', 'No {S} task is `Pending`.'),
  // Ended tasks and jobs
  history: text(
    '{S}의 태스크 {have}개가 {state|으로/로} 끝났어요. {n}개가 필요해요.',
    '{have} {S} {have:task has/tasks have} ended as {state}, and you need {n}.',
  ),
  noHistory: text('{state|으로/로} 끝난 {S} 태스크가 아직 없어요.', 'No {S} task has ended as {state} yet.'),
  cutOff: text(
    '호스트나 엔진이 꺼져서 끝난 태스크는 세지 않아요.',
    "Tasks that stopped because their host or engine went down don't count.",
  ),
  job: text('{S}의 태스크 {n}개 중 {have}개가 완료됐어요.', '{have} of {n} {S} tasks {have:has/have} completed.'),
  noneCompleted: text('완료된 {S} 태스크가 아직 없어요.', 'No {S} task has completed yet.'),
  reruns: text(
    '{S|을/를} {have}회 다시 실행했어요. {want|이어야/여야} 해요.',
    '{S} has been rerun {have|time/times}, but the count should be {want}.',
  ),
  notRerun: text('{S|을/를} 아직 다시 실행하지 않았어요.', "{S} hasn't been rerun yet."),
  // Images and updates
  onImage: text(
    '{S}의 태스크 {n}개 중 {have}개가 {want} 이미지로 실행 중이에요.',
    '{have} of {n} {S} tasks {have:runs/run} {want}.',
  ),
  otherImage: text('{S}의 이미지가 아직 {want|이/가} 아니라 {have|이에요/예요}.', '{S} still runs {have}, not {want}.'),
  image: text('{S}의 태스크 {k}개가 아직 {have} 이미지를 써요.', '{k} {S} {k:task still runs/tasks still run} {have}.'),
  slots: text(
    '{S}의 슬롯 {have}개가 {image} 이미지를 써요. {want|이어야/여야} 해요.',
    '{S} has {have|slot/slots} on {image}, but it should have {want}.',
  ),
  notUpdated: text('{S|을/를} 아직 업데이트하지 않았어요.', "{S} hasn't been updated yet."),
  releasing: text('{S}의 업데이트가 아직 끝나지 않았어요.', "{S}'s update hasn't finished yet."),
  rollingBack: text('{S|을/를} 롤백하는 중이에요.', '{S} is still rolling back.'),
  updatePaused: text('{S}의 업데이트가 중간에 멈춰 있어요.', "{S}'s update has paused partway through."),
  rollbackPaused: text('{S}의 롤백이 중간에 멈춰 있어요.', "{S}'s rollback has paused partway through."),
  update: text(
    '{S}의 업데이트 상태는 지금 {have|이에요/예요}. {want|이어야/여야} 해요.',
    "{S}'s update status is {have}, but it should be {want}.",
  ),
  // Health
  healthy: text(
    '헬스 체크를 통과한 {S} 태스크가 {have}개예요. {n}개가 필요해요.',
    '{have} {S} {have:task is/tasks are} healthy, and you need {n}.',
  ),
  noneHealthy: text('헬스 체크를 통과한 {S} 태스크가 아직 없어요.', 'No {S} task is healthy yet.'),
  fellIll: text(
    '헬스 체크에 실패해서 교체된 {S} 태스크가 {have}개예요. {n}개가 필요해요.',
    '{have} unhealthy {S} {have:task has/tasks have} been replaced, and you need {n}.',
  ),
  noneFellIll: text(
    '헬스 체크에 실패해서 교체된 {S} 태스크가 아직 없어요.',
    'No unhealthy {S} task has been replaced yet.',
  ),
  sick: text('고장 난 {S} 태스크가 아직 실행 중이에요.', 'The faulty {S} task is still running.'),
  unprobed: text(
    '{S}의 서버가 응답하는지 확인하는 헬스 체크가 아직 없어요.',
    '{S} has no working health check that tests its server yet.',
  ),
  otherPath: text('{S}의 헬스 체크가 {path} 경로를 확인하지 않아요.', "{S}'s health check doesn't request {path}."),
  // Placement
  onHost: text(
    '{H}에서 실행 중인 {S} 태스크가 {have}개예요. {want|이어야/여야} 해요.',
    '{H} runs {have} {S} {have:task/tasks}, but it should run {want}.',
  ),
  noneOnHost: text('{H}에서 실행 중인 {S} 태스크가 없어요.', 'No {S} task is running on {H}.'),
  spread: text(
    '{S}의 태스크가 {H}에는 {have}개, {name}에는 {k}개라서 고르지 않아요.',
    '{S} is spread unevenly, with {have|task/tasks} on {H} and {k} on {name}.',
  ),
  bodies: text(
    '{H}에서 실행 중인 {S} 컨테이너가 {have}개예요. {want|이어야/여야} 해요.',
    '{H} runs {have} {S} {have:container/containers}, but it should run {want}.',
  ),
  notMoved: text('{S|이/가} 아직 다른 노드로 옮겨 가지 않았어요.', "{S} hasn't moved to another node yet."),
  notPinned: text('{S|을/를} 한 노드에 고정하는 제약 조건이 없어요.', 'No constraint pins {S} to one node.'),
  alsoAllowed: text('{S|이/가} 아직 {H}에도 배치될 수 있어요.', 'Swarm could still place {S} on {H}.'),
  stillAllowed: text(
    '{S|이/가} 있던 노드가 아직 제약 조건에 맞아요.',
    'The node that {S} was on still meets its constraints.',
  ),
  // Stacks
  up: text(
    '{V} 스택의 서비스 {n}개 중 {have}개가 떴어요.',
    '{have} of {n} services in the {V} stack {have:is/are} up.',
  ),
  noneUp: text('{V} 스택에 정상으로 뜬 서비스가 아직 없어요.', 'No service in the {V} stack is up yet.'),
  notDeployed: text('{S|을/를} 아직 다시 배포하지 않았어요.', "{S} hasn't been redeployed yet."),
  altered: text(
    '{S}의 설정이 파일과 달라서 이번 배포로 바뀌었어요. 한 번 더 배포해서 확인하세요.',
    "The deployment changed {S}, because it didn't match the file. Deploy again to check that it does now.",
  ),
};
