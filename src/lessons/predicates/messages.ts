import type { Text } from '../model/text.ts';

/*
 * Messages of checks that do not hold yet. Placeholders: S service, H host, N network, V volume, secret, config, stack or
 * container, and present values. See `fill` for pairs such as `이/가` and `task/tasks`.
 */

const text = (ko: string, en: string): Text => ({ ko, en });

export const messages = {
  role: text('{H|이/가} 아직 스웜의 {r|이/가} 아니에요.', "{H} isn't a swarm {r} yet."),
  noNode: text('{H|이/가} 아직 스웜에 참가하지 않았어요.', "{H} hasn't joined the swarm yet."),
  node: text(
    '{H}의 {what|이/가} 아직 {have|이에요/예요}. {want|이어야/여야} 해요.',
    'On {H}, {what} is {have}, but it should be {want}.',
  ),
  ready: text('Ready 노드가 {have}대예요. {n}대가 필요해요.', '{have|node is/nodes are} Ready, and you need {n}.'),
  unnoticed: text(
    '{H|이/가} 아직 목록에는 정상으로 나오지만, 엔진이 멈췄거나 스웜을 떠났어요.',
    '{H} still looks fine in the list, but its engine has stopped or it has left the swarm.',
  ),
  missing: text('서비스 {S|이/가} 없어요.', "There's no service named {S}."),
  present: text('서비스 {S|이/가} 아직 있어요.', 'The {S} service still exists.'),
  mode: text('{S}의 모드가 {have|이에요/예요}.', '{S} is in {have} mode.'),
  desired: text(
    '{S}의 태스크 수가 {have}개로 설정돼 있어요. {n}개여야 해요.',
    '{S} is set to run {have|task/tasks}, but it should run {n}.',
  ),
  running: text('{S}의 태스크 {n}개 중 {have}개가 실행 중이에요.', '{S} has {have} of {n|task/tasks} running.'),
  runningNow: text('{S}의 태스크 {have}개가 실행 중이에요.', '{S} has {have|task/tasks} running.'),
  renewed: text(
    '{S}의 태스크 {n}개 중 {have}개가 새 설정으로 실행 중이에요.',
    '{S} has {have} of {n|task/tasks} running with the new settings.',
  ),
  stable: text('{S|이/가} 안정된 지 {have}초밖에 안 됐어요.', '{S} has only been stable for {have|second/seconds}.'),
  image: text('{S}의 태스크 {k}개가 아직 {have} 이미지를 써요.', '{S} still has {k|task/tasks} on {have}.'),
  spec: text('{S}의 {path|이/가} {have|이에요/예요}.', 'The {path} for {S} is {have}.'),
  unset: text('{S}에 {path|이/가} 없어요.', '{S} has no {path}.'),
  alive: text('{S}에 아직 끝나지 않은 태스크가 있어요.', "{S} still has a task that hasn't stopped."),
  slots: text('{S}의 슬롯 {have}개가 {image|으로/로} 바뀌었어요.', '{S} has {have|slot/slots} on {image} now.'),
  bodies: text(
    '{H}에서 실행 중인 {S}의 컨테이너가 {have}개예요.',
    '{S} has {have|container/containers} running on {H}.',
  ),
  history: text(
    '{S}에서 {state|으로/로} 끝난 태스크가 {have}개예요.',
    'So far, {have|task/tasks} in {S} ended as {state}.',
  ),
  cutOff: text(
    '호스트나 엔진이 꺼져서 끝난 태스크는 세지 않아요.',
    "Tasks that stopped because their host or engine went down don't count.",
  ),
  update: text('{S}의 업데이트 상태가 {have|이에요/예요}.', 'The update status for {S} is {have}.'),
  notUpdated: text('{S|을/를} 아직 업데이트하지 않았어요.', "{S} hasn't been updated yet."),
  spread: text('{S}의 노드별 태스크 수: {have}.', '{S} tasks per node: {have}.'),
  replaced: text(
    '{S}의 기존 태스크가 교체됐어요. 실행 취소를 누르고 다시 해 보세요.',
    'That replaced the running {S} tasks. Press Undo and try again.',
  ),
  sick: text('{S}의 비정상 태스크가 아직 실행 중이에요.', 'The faulty {S} task is still running.'),
  ports: text('{S}의 포트가 {have|으로/로} 공개돼 있어요.', '{S} publishes {have}.'),
  morePorts: text('{S}에 공개된 포트가 더 있어요: {have}.', '{S} also publishes {have}.'),
  noPorts: text('{S|이/가} 아직 포트를 공개하지 않았어요.', "{S} doesn't publish a port yet."),
  answered: text(
    '{H}:{p}에서 받은 응답이 {have}개예요. {n}개가 필요해요.',
    "You've had {have|response/responses} from {H}:{p}, and you need {n}.",
  ),
  answeredAt: text(
    '{p}번 포트에서 받은 응답이 {have}개예요. {n}개가 필요해요.',
    "You've had {have|response/responses} from port {p}, and you need {n}.",
  ),
  notViewed: text(
    '{p}번 포트의 페이지를 아직 브라우저에서 열지 않았어요.',
    "You haven't opened port {p} in the browser yet.",
  ),
  noDetour: text(
    '{S}의 태스크가 없는 노드를 거친 응답이 아직 없어요.',
    "You haven't had a response through a node that runs no {S} task yet.",
  ),
  unknown: text('{S}에서 {name|을/를} 호출할 수 없어요.', "{S} can't reach {name}."),
  notSole: text('{name}에도 {S} 별칭이 있어요.', '{name} also responds to the name {S}.'),
  notReceived: text(
    '{S}에서 {name|으로/로} 보낸 요청에 아직 `{have}` 응답이 없어요.',
    "{S} hasn't received `{have}` from {name} yet.",
  ),
  notServed: text(
    '지금 실행 중인 {S}의 태스크에서 아직 `{have}` 응답이 오지 않았어요.',
    'None of the running {S} tasks has responded with `{have}` yet.',
  ),
  notForwarded: text(
    '아직 {P|이/가} {p}번 포트로 온 요청을 {S|으로/로} 전달한 적이 없어요.',
    "{P} hasn't forwarded a request from port {p} to {S} yet.",
  ),
  notForwardedYet: text(
    '아직 {P|을/를} 거쳐 {S}의 `{have}` 응답을 받은 적이 없어요.',
    'No `{have}` response from {S} has come through {P} yet.',
  ),
  callerUnknown: text(
    '{S}의 응답에 아직 방문자의 실제 IP 주소가 나오지 않아요.',
    "{S} doesn't see the visitor's real IP address yet.",
  ),
  notRedirected: text(
    '{P|이/가} 아직 80번 포트로 온 요청을 HTTPS로 리다이렉트하지 않았어요.',
    "{P} hasn't redirected a request from port 80 to HTTPS yet.",
  ),
  notMeasured: text(
    '{P|이/가} {S}의 태스크 {n}개 중 {have}개에서 메트릭을 수집했어요.',
    '{P} has scraped {have} of {n|task/tasks} in {S}.',
  ),
  notRang: text(
    '{S}에서 `{have}` 알림이 firing이라는 응답이 아직 오지 않았어요.',
    "{S} hasn't reported `{have}` as firing yet.",
  ),
  noRoom: text('{H}의 디스크가 아직 가득 차 있어요.', 'The disk on {H} is still full.'),
  unlimited: text('{S}의 로그 크기에 아직 제한이 없어요.', '{S} has no limit on its log size yet.'),
  notOutlasted: text(
    '{S|이/가} {n}분 동안 유휴 상태였던 연결을 다시 쓴 적이 아직 없어요.',
    "{S} hasn't yet reused a connection that was idle for {n|minute/minutes}.",
  ),
  notAsked: text('{S}에서 {name|으로/로} 보낸 요청이 아직 없어요.', "{S} hasn't sent a request to {name} yet."),
  answeredBy: text('지금까지 응답한 {S}의 태스크가 {d}개예요.', 'So far, {d|task/tasks} in {S} responded.'),
  lost: text('{S}에 보낸 요청 {have}개가 실패했어요.', '{have|request/requests} to {S} failed.'),
  lostInRelease: text(
    '{S|을/를} 업데이트하면서 요청 {have}개가 실패했어요. 원인을 고치고 다시 업데이트하면 실패 횟수가 초기화돼요.',
    '{have|request/requests} failed during the last update of {S}. Fix the cause, then update again to reset the count.',
  ),
  releasing: text('{S}의 업데이트가 아직 끝나지 않았어요.', "The update of {S} hasn't finished yet."),
  watching: text(
    '업데이트가 끝났어요. 뒤늦게 실패하는 요청이 없는지 {n}초 더 지켜볼게요.',
    'The update has finished. Watching for late failures for {n|more second/more seconds}.',
  ),
  untried: text(
    '{S}의 업데이트를 시작한 뒤로 응답을 받은 요청이 없어요.',
    'No request has had a response since the {S} update began.',
  ),
  noLoad: text(
    '{S|을/를} 업데이트하는 동안 응답을 받은 요청이 없어요. 요청을 보내면서 업데이트하세요.',
    'No request got a response while {S} was updating. Keep sending requests during the update.',
  ),
  notViaVip: text(
    '{P|이/가} 아직 {S}의 VIP로 요청을 보내지 않아요.',
    "{P} isn't sending requests to the virtual IP of {S} yet.",
  ),
  samePage: text('{S}의 태스크들이 모두 같은 페이지로 응답했어요.', 'Every {S} task responded with the same page.'),
  notTurnedAway: text(
    '{S|이/가} 모두 실행 중일 때 거부된 요청이 아직 없어요.',
    'No request has been refused yet while all the {S} tasks were running.',
  ),
  healthy: text('{S}의 태스크 {n}개 중 {have}개가 정상(healthy)이에요.', '{S} has {have} of {n|task/tasks} healthy.'),
  fellIll: text(
    '{S}에서 비정상(unhealthy)이라 교체된 태스크가 {have}개예요.',
    'So far, {S} has had {have|unhealthy task/unhealthy tasks} replaced.',
  ),
  unprobed: text(
    '{S}의 서버에서 응답을 받은 헬스 체크가 아직 없어요.',
    'No health check has had a response from {S} yet.',
  ),
  otherPath: text(
    '{S}의 헬스 체크가 {path|을/를} 확인하지 않아요.',
    "The health check for {S} doesn't request {path}.",
  ),
  mounted: text('{S}에서 {target|을/를} 찾을 수 없어요.', "{target} isn't mounted in {S}."),
  otherSource: text(
    '{S}의 {target}에 {have|이/가} 마운트돼 있어요. {want|이어야/여야} 해요.',
    '{S} mounts {have} at {target}, but it should mount {want}.',
  ),
  stillMounted: text('{S|이/가} 아직 {V|을/를} 써요.', '{S} still uses {V}.'),
  file: text('{S}의 {target}에 {have|이/가} 없어요.', '{target} in {S} doesn\'t contain "{have}".'),
  noFile: text('볼륨 {V}에서 {target|을/를} 찾지 못했어요.', 'The {V} volume has no {target} with the expected text.'),
  volumes: text('볼륨 {V|이/가} 있는 호스트가 {have}대예요.', 'The {V} volume exists on {have|host/hosts}.'),
  bound: text('{H}에 {V|을/를} {target}에 마운트한 컨테이너가 없어요.', 'No container on {H} mounts {V} at {target}.'),
  unusedVolume: text('{H}에 볼륨 {V|을/를} 쓰는 컨테이너가 없어요.', 'No container on {H} uses the {V} volume.'),
  notMoved: text('{S|이/가} 아직 다른 노드로 옮겨지지 않았어요.', "{S} hasn't moved to another node yet."),
  notPinned: text('{S|을/를} 한 노드에 고정하는 제약 조건이 없어요.', 'No constraint pins {S} to one node.'),
  alsoAllowed: text('{S|은/는} {H}에도 배치될 수 있어요.', '{S} could also be placed on {H}.'),
  stillAllowed: text(
    '{S|이/가} 있던 노드가 아직 제약 조건에 맞아요.',
    'The node that {S} was on still meets its constraints.',
  ),
  noSecret: text('시크릿 {V|이/가} 없어요.', "There's no secret named {V}."),
  secretLeft: text('시크릿 {V|이/가} 아직 있어요.', 'The {V} secret still exists.'),
  noConfig: text('컨피그 {V|이/가} 없어요.', "There's no config named {V}."),
  configText: text('컨피그 {V}의 내용에 {have|이/가} 없어요.', 'The {V} config doesn\'t contain "{have}".'),
  inEnv: text(
    '{S}의 환경 변수 {what}에 비밀번호가 보여요.',
    '{S} exposes the password in the {what} environment variable.',
  ),
  otherPassword: text(
    '{S|이/가} {what} 때문에 정해 둔 비밀번호를 쓰지 않아요.',
    '{what} makes {S} ignore the password you gave it.',
  ),
  joined: text('{S|이/가} 아직 {N} 네트워크에 연결되지 않았어요.', "{S} isn't attached to {N} yet."),
  notAttached: text(
    '오버레이 네트워크에 연결된 일반 컨테이너 {V|이/가} 아직 없어요.',
    'No standalone container named {V} is attached to an overlay network yet.',
  ),
  noVip: text('{S}의 VIP가 {N}에 없어요.', '{S} has no virtual IP on {N}.'),
  noNetwork: text('네트워크 {N|이/가} 없어요.', "There's no network named {N}."),
  network: text('네트워크 {N}의 {what|이/가} {have|이에요/예요}.', "The {N} network's {what} is {have}."),
  absent: text('{H}에 {V|이/가} 없어요.', "There's no {V} on {H}."),
  managers: text(
    '전체 매니저 {have}대 중 {r}대가 응답해요.',
    'The swarm has {have|manager/managers}, with {r} responding.',
  ),
  powered: text('{H|이/가} 아직 켜져 있어요.', '{H} is still powered on.'),
  engineRuns: text('{H}의 엔진을 아직 중지하지 않았어요.', "The engine on {H} hasn't been stopped."),
  noLeader: text('스웜에 아직 리더가 없어요.', 'The swarm has no leader yet.'),
  leader: text('스웜에 아직 리더가 있어요.', 'The swarm still has a leader.'),
  notLocked: text('{H|은/는} 잠겨 있지 않아요.', "{H} isn't locked."),
  sameLeader: text('{H|이/가} 아직 리더예요.', '{H} is still the leader.'),
  cluster: text('{path|이/가} 아직 {have|이에요/예요}.', 'The {path} is still {have}.'),
  autolocked: text('자동 잠금이 아직 켜져 있어요.', 'Autolock is still on.'),
  unlocked: text('자동 잠금이 아직 꺼져 있어요.', 'Autolock is still off.'),
  unchanged: text('{path|이/가} 아직 그대로예요.', "The {path} hasn't changed yet."),
  job: text('{S|이/가} {n}회 중 {have}회 완료됐어요.', '{S} has completed {have} of {n|run/runs}.'),
  reruns: text('{S|이/가} {have}회 다시 실행됐어요.', '{S} has been rerun {have|time/times}.'),
  notRerun: text('{S|이/가} 아직 다시 실행되지 않았어요.', "{S} hasn't been rerun yet."),
  rows: text(
    '노드 목록에 {H|이/가} {have}줄 있어요. {n}줄이어야 해요.',
    'The node list has {have|row/rows} for {H}, but it should have {n}.',
  ),
  sameNode: text('{H|이/가} 아직 새 노드로 참가하지 않았어요.', "{H} hasn't joined as a new node yet."),
  busy: text('{H}에 아직 태스크가 {have}개 있어요.', '{H} still has {have|task/tasks}.'),
  notDelayed: text('{S}에 재시작을 기다리는 태스크가 없어요.', 'No {S} task is waiting to restart.'),
  notPending: text('{S}에 Pending인 태스크가 없어요.', 'No {S} task is Pending.'),
  up: text('{V} 스택의 서비스 {n}개 중 {have}개만 준비됐어요.', 'The {V} stack has {have} of {n|service/services} up.'),
  together: text(
    '{S|과/와} {name|이/가} 둘 다 {N} 네트워크에 있어요. 서로 다른 네트워크로 분리하세요.',
    "{S} and {name} are both on the {N} network, but they shouldn't share one.",
  ),
  apart: text('{S|과/와} {name|이/가} 함께 쓰는 네트워크가 없어요.', "{S} and {name} don't share a network."),
  notDeployed: text('{S|을/를} 아직 다시 배포하지 않았어요.', "{S} hasn't been redeployed yet."),
  altered: text(
    '{S}의 설정이 파일과 달라서 이번 배포로 바뀌었어요. 한 번 더 배포해서 확인하세요.',
    "The deployment changed {S}, because it didn't match the file. Deploy again to check that it does now.",
  ),
  votes: text('{S}에 저장된 표가 {have}개예요.', '{S} holds {have|vote/votes}.'),
  notOutlived: text(
    '{S}의 컨테이너가 교체된 뒤에도 남은 표가 아직 없어요.',
    'No vote has survived a container replacement in {S} yet.',
  ),
  shut: text('비밀번호 {want|으로/로} {S}에 접속할 수 없어요.', "{S} doesn't accept the password {want}."),
  brief: text('잠깐 그대로 두고 기다리세요.', 'Leave it like this for a moment.'),
  unseen: text('먼저 {P|을/를} 확인해야 해요.', 'You need to see this first: {P}.'),
  forbidden: text(
    '피해야 할 상황이 생겼어요. 실행 취소를 누르고 다시 해 보세요.',
    'Something happened that this step needs you to avoid. Press Undo and try again.',
  ),
  happened: text(
    '{P|은/는} 피해야 해요. 실행 취소를 누르고 다시 해 보세요.',
    'You need to avoid this: {P}. Press Undo and try again.',
  ),
  unanswered: text('아직 답하지 않았어요.', "You haven't answered yet."),
  ask: text('다시 확인하고 답해 보세요.', 'Take another look, then answer again.'),
} as const satisfies Readonly<Record<string, Text>>;

/** Stands for a missing value. */
export const none: Text = { ko: '없음', en: 'none' };

/** The message about a number of running tasks. "2 of 3" only makes sense if 3 is the number to reach. */
export const countMessage = (operator: string): Text =>
  operator === '=' || operator === '>=' ? messages.running : messages.runningNow;
