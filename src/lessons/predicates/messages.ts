import type { Text } from '../text.ts';

/*
 * Messages of checks that do not hold yet. Placeholders: S service, H host, N network, V volume, secret, config, stack or
 * container, and present values. See `fill` for pairs such as `이/가`.
 */

const text = (ko: string, en: string): Text => ({ ko, en });

export const messages = {
  role: text('{H|이/가} 아직 스웜의 {r|이/가} 아니에요.', '{H} is not a {r} of the swarm yet.'),
  noNode: text('{H|이/가} 아직 스웜에 참가하지 않았어요.', '{H} has not joined the swarm yet.'),
  node: text(
    '{H}의 {what|이/가} 아직 {have|이에요/예요}. {want|이어야/여야} 해요.',
    '{what} of {H} is {have}; it should be {want}.',
  ),
  ready: text('Ready 노드가 {have}대예요. {n}대가 필요해요.', 'Ready nodes: {have} of {n}.'),
  unnoticed: text(
    '{H|이/가} 아직 목록에는 정상으로 나오지만, 엔진이 멈췄거나 스웜을 떠났어요.',
    '{H} still looks fine in the list, but its engine has stopped or it has left the swarm.',
  ),
  missing: text('서비스 {S|이/가} 없어요.', 'Service {S} does not exist.'),
  present: text('서비스 {S|이/가} 아직 있어요.', 'Service {S} still exists.'),
  mode: text('{S}의 모드가 {have|이에요/예요}.', 'The mode of {S} is {have}.'),
  desired: text(
    '{S}의 태스크 수가 {have}개로 설정돼 있어요. {n}개여야 해요.',
    'The number of tasks of {S} is set to {have}; it should be {n}.',
  ),
  running: text('{S}: {n}개 중 {have}개가 실행 중이에요.', 'Running tasks of {S}: {have} of {n}.'),
  runningNow: text('{S}의 태스크 {have}개가 실행 중이에요.', 'Running tasks of {S}: {have}.'),
  renewed: text(
    '{S}: {n}개 중 {have}개가 새 설정으로 실행 중이에요.',
    'Tasks of {S} that run with the new settings: {have} of {n}.',
  ),
  stable: text('{S|이/가} 안정된 지 {have}초밖에 안 됐어요.', '{S} has been stable for only {have} s.'),
  image: text('{S}의 태스크 {k}개가 아직 {have} 이미지를 써요.', 'Tasks of {S} still on {have}: {k}.'),
  spec: text('{S}의 {path|이/가} {have|이에요/예요}.', 'The {path} of {S} is {have}.'),
  unset: text('{S}에 {path|이/가} 없어요.', '{S} has no {path}.'),
  alive: text('{S}에 아직 끝나지 않은 태스크가 있어요.', '{S} still has a task that has not ended.'),
  slots: text('{image|으로/로} 바뀐 {S}의 슬롯이 {have}개예요.', 'Slots of {S} now on {image}: {have}.'),
  bodies: text('{H}에서 실행 중인 {S}의 컨테이너가 {have}개예요.', 'Containers of {S} running on {H}: {have}.'),
  history: text('{S}에서 {state|으로/로} 끝난 태스크가 {have}개예요.', 'Tasks of {S} that ended as {state}: {have}.'),
  cutOff: text(
    '호스트나 엔진이 꺼져서 끝난 태스크는 세지 않아요.',
    'Tasks that ended because their host or engine went off do not count.',
  ),
  update: text('{S}의 업데이트 상태가 {have|이에요/예요}.', 'State of the update of {S}: {have}.'),
  notUpdated: text('{S|을/를} 아직 업데이트하지 않았어요.', '{S} has not been updated yet.'),
  spread: text('{S}의 태스크 배치가 {have|이에요/예요}.', 'Tasks of {S} per node: {have}.'),
  replaced: text(
    '{S}의 기존 태스크가 교체됐어요. 실행 취소를 누르고 다시 해 보세요.',
    'Running tasks of {S} were replaced. Undo and try again.',
  ),
  sick: text('{S}의 비정상 태스크가 아직 실행 중이에요.', 'The faulty task of {S} is still running.'),
  ports: text('{S}의 포트가 {have|으로/로} 공개돼 있어요.', '{S} publishes {have}.'),
  morePorts: text('{S}에 공개된 포트가 더 있어요: {have}.', '{S} publishes more ports: {have}.'),
  noPorts: text('{S|이/가} 아직 포트를 공개하지 않았어요.', '{S} publishes no port yet.'),
  answered: text('{H}:{p}에서 받은 응답이 {have}개예요. {n}개가 필요해요.', 'Answers from {H}:{p}: {have} of {n}.'),
  answeredAt: text(
    '{p}번 포트에서 받은 응답이 {have}개예요. {n}개가 필요해요.',
    'Answers from port {p}: {have} of {n}.',
  ),
  notViewed: text(
    '{p}번 포트의 페이지를 아직 브라우저에서 열지 않았어요.',
    'The page on port {p} has not been opened in the browser yet.',
  ),
  noDetour: text(
    '{S}의 태스크가 없는 노드를 거친 응답이 아직 없어요.',
    'No answer yet through a node without a task of {S}.',
  ),
  unknown: text('{S}에서 {name|을/를} 호출할 수 없어요.', '{S} cannot reach {name}.'),
  notSole: text('{name}에도 {S} 별칭이 있어요.', '{name} answers to the name {S} as well.'),
  notReceived: text(
    '{S}에서 {name|으로/로} 보낸 요청에 아직 `{have}` 응답이 없어요.',
    '{S} has not received `{have}` from {name} yet.',
  ),
  notServed: text(
    '지금 실행 중인 {S}의 태스크에서 아직 `{have}` 응답이 오지 않았어요.',
    'No running task of {S} has answered with `{have}` yet.',
  ),
  notForwarded: text(
    '아직 {P|이/가} {p}번 포트로 온 요청을 {S|으로/로} 전달한 적이 없어요.',
    '{P} has not passed a request on port {p} to {S} yet.',
  ),
  notForwardedYet: text(
    '아직 {P|을/를} 거쳐 {S}의 `{have}` 응답을 받은 적이 없어요.',
    'No answer with `{have}` from {S} has come through {P} yet.',
  ),
  callerUnknown: text(
    '{S}의 응답에 아직 요청을 보낸 호스트의 주소가 없어요.',
    'The answers of {S} do not name the address of the host that asked yet.',
  ),
  notRedirected: text(
    '80번 포트로 보낸 요청을 {P|이/가} 아직 HTTPS로 보내지 않았어요.',
    '{P} has not redirected a request on port 80 yet.',
  ),
  notMeasured: text(
    '{P|이/가} 값을 받은 {S}의 태스크가 {n}개 중 {have}개예요.',
    '{P} has got answers from {have} of {n} tasks of {S}.',
  ),
  notRang: text(
    '{S}에서 `{have}` 알림이 firing이라는 응답이 아직 오지 않았어요.',
    '{S} has not answered yet that `{have}` is firing.',
  ),
  noRoom: text('{H}의 디스크가 아직 가득 차 있어요.', 'The disk of {H} is still full.'),
  unlimited: text('{S}의 로그 크기에 아직 제한이 없어요.', 'The logs of {S} have no limit yet.'),
  notOutlasted: text(
    '{S}의 연결이 {n}분 동안 조용했다가 다시 쓰인 적이 아직 없어요.',
    'No connection of {S} has worked again after {n} quiet minutes yet.',
  ),
  notAsked: text('{S}에서 {name|으로/로} 보낸 요청이 아직 없어요.', 'No request from {S} to {name} yet.'),
  answeredBy: text('지금까지 응답한 {S}의 태스크가 {d}개예요.', 'Tasks of {S} that have answered so far: {d}.'),
  lost: text('{S}에 보낸 요청 {have}개가 실패했어요.', 'Failed requests to {S}: {have}.'),
  lostInRelease: text(
    '{S|을/를} 업데이트하면서 요청 {have}개가 실패했어요. 원인을 고치고 다시 업데이트하면 실패 횟수가 초기화돼요.',
    'Failed requests in the last update of {S}: {have}. Fix the cause and update again to start a new count.',
  ),
  releasing: text('{S}의 업데이트가 아직 끝나지 않았어요.', "The update of {S} hasn't finished yet."),
  watching: text(
    '업데이트가 끝났어요. 뒤늦게 실패하는 요청이 없는지 {n}초 더 지켜볼게요.',
    'The update is over. Watching for late failures for another {n} s.',
  ),
  untried: text(
    '{S}의 업데이트를 시작한 뒤로 응답을 받은 요청이 없어요.',
    'No request has been answered since the update of {S} began.',
  ),
  noLoad: text(
    '{S|을/를} 업데이트하는 동안 응답을 받은 요청이 없어요. 요청을 보내면서 업데이트하세요.',
    'No request was answered during the update of {S}. Keep requests coming while you update.',
  ),
  notViaVip: text(
    '{P|이/가} 아직 {S}의 VIP로 요청을 보내지 않아요.',
    "{P} isn't sending requests to the virtual IP of {S} yet.",
  ),
  samePage: text(
    '{S}의 태스크들이 모두 같은 페이지로 응답했어요.',
    'All tasks of {S} have answered with the same page.',
  ),
  notTurnedAway: text(
    '{S|이/가} 모두 실행 중일 때 거부된 요청이 아직 없어요.',
    'No request has been refused yet while all of {S} was running.',
  ),
  healthy: text('{S}: {n}개 중 {have}개가 정상(healthy)이에요.', 'Healthy tasks of {S}: {have} of {n}.'),
  fellIll: text(
    '{S}에서 비정상(unhealthy)이라 교체된 태스크가 {have}개예요.',
    'Tasks of {S} replaced because they were unhealthy: {have}.',
  ),
  unprobed: text(
    '{S}의 서버에서 응답을 받은 헬스 체크가 아직 없어요.',
    'No health check has had an answer from {S} yet.',
  ),
  otherPath: text(
    '{S}의 헬스 체크가 {path|을/를} 확인하지 않아요.',
    'The health check of {S} does not ask for {path}.',
  ),
  mounted: text('{S}에서 {target|을/를} 찾을 수 없어요.', '{target} is not in {S}.'),
  otherSource: text(
    '{S}의 {target}에 {have|이/가} 마운트돼 있어요. {want|이어야/여야} 해요.',
    '{target} in {S} is {have}; it should be {want}.',
  ),
  stillMounted: text('{S|이/가} 아직 {V|을/를} 써요.', '{S} still uses {V}.'),
  file: text('{S}의 {target}에 {have|이/가} 없어요.', '{target} in {S} does not contain "{have}".'),
  noFile: text('볼륨 {V}에서 {target|을/를} 찾지 못했어요.', 'Volume {V} has no {target} with that text.'),
  volumes: text('볼륨 {V|이/가} 있는 호스트가 {have}대예요.', 'Hosts with a volume {V}: {have}.'),
  bound: text('{H}에 {V|을/를} {target}에 마운트한 컨테이너가 없어요.', 'No container on {H} mounts {V} at {target}.'),
  unusedVolume: text('{H}에 볼륨 {V|을/를} 쓰는 컨테이너가 없어요.', 'No container on {H} uses the volume {V}.'),
  notMoved: text('{S|이/가} 아직 다른 노드로 옮겨지지 않았어요.', '{S} has not moved to another node yet.'),
  notPinned: text('{S|을/를} 한 노드에 고정하는 제약 조건이 없어요.', 'No constraint pins {S} to one node.'),
  alsoAllowed: text('{S|은/는} {H}에도 배치될 수 있어요.', '{S} could also be placed on {H}.'),
  stillAllowed: text(
    '{S|이/가} 있던 노드가 아직 제약 조건에 맞아요.',
    'The node that {S} was on still meets its constraints.',
  ),
  noSecret: text('시크릿 {V|이/가} 없어요.', 'Secret {V} does not exist.'),
  secretLeft: text('시크릿 {V|이/가} 아직 있어요.', 'Secret {V} still exists.'),
  noConfig: text('컨피그 {V|이/가} 없어요.', 'Config {V} does not exist.'),
  configText: text('컨피그 {V}의 내용에 {have|이/가} 없어요.', 'Config {V} does not contain "{have}".'),
  inEnv: text(
    '{S}의 환경 변수 {what}에 비밀번호가 보여요.',
    'The password is visible in {what}, an environment variable of {S}.',
  ),
  otherPassword: text(
    '{S|이/가} {what} 때문에 정해 둔 비밀번호를 쓰지 않아요.',
    '{S} does not use the password it was given, because of {what}.',
  ),
  joined: text('{S|이/가} 아직 {N} 네트워크에 연결되지 않았어요.', '{S} is not attached to {N} yet.'),
  notAttached: text(
    '오버레이에 연결된 일반 컨테이너 {V|이/가} 아직 없어요.',
    'No standalone container {V} is attached to an overlay yet.',
  ),
  noVip: text('{S}의 VIP가 {N}에 없어요.', '{S} has no virtual IP on {N}.'),
  noNetwork: text('네트워크 {N|이/가} 없어요.', 'Network {N} does not exist.'),
  network: text('네트워크 {N}의 {what|이/가} {have|이에요/예요}.', 'Network {N}: {what} is {have}.'),
  absent: text('{H}에 {V|이/가} 없어요.', 'No {V} on {H}.'),
  managers: text('전체 매니저 {have}대 중 {r}대가 응답해요.', 'Managers that answer: {r} of {have}.'),
  powered: text('{H|이/가} 아직 켜져 있어요.', '{H} is still switched on.'),
  engineRuns: text('{H}의 엔진이 멈춰 있지 않아요.', 'The engine of {H} is not stopped.'),
  noLeader: text('스웜에 아직 리더가 없어요.', 'The swarm has no leader yet.'),
  leader: text('스웜에 아직 리더가 있어요.', 'The swarm still has a leader.'),
  notLocked: text('{H|은/는} 잠겨 있지 않아요.', '{H} is not locked.'),
  sameLeader: text('{H|이/가} 아직 리더예요.', '{H} is still the leader.'),
  cluster: text('{path|이/가} 아직 {have|이에요/예요}.', 'The {path} is still {have}.'),
  autolocked: text('자동 잠금이 아직 켜져 있어요.', 'Autolock is still on.'),
  unlocked: text('자동 잠금이 아직 꺼져 있어요.', 'Autolock is still off.'),
  unchanged: text('{path|이/가} 아직 그대로예요.', 'The {path} has not changed yet.'),
  job: text('{S}: {n}회 중 {have}회 끝났어요.', 'Completed runs of {S}: {have} of {n}.'),
  reruns: text('{S|이/가} {have}회 다시 실행됐어요.', 'Reruns of {S}: {have}.'),
  notRerun: text('{S|이/가} 아직 다시 실행되지 않았어요.', '{S} has not been run again yet.'),
  rows: text(
    '노드 목록에 {H|이/가} {have}줄 있어요. {n}줄이어야 해요.',
    'Rows for {H} in the list of nodes: {have}. There should be {n}.',
  ),
  sameNode: text('{H|이/가} 아직 새 노드로 참가하지 않았어요.', '{H} has not joined as a new node yet.'),
  busy: text('{H}에 아직 태스크가 {have}개 있어요.', '{H} still has tasks: {have}.'),
  notDelayed: text('{S}에 재시작을 기다리는 태스크가 없어요.', 'No task of {S} waits for its restart.'),
  notPending: text('{S}에 Pending인 태스크가 없어요.', 'No task of {S} is Pending.'),
  up: text(
    '{V} 스택의 서비스 {n}개 중 {have}개만 준비됐어요.',
    'Services of the stack {V} that are up: {have} of {n}.',
  ),
  together: text(
    '{S|과/와} {name|이/가} 둘 다 {N} 네트워크에 있어요. 서로 떼어 놓으세요.',
    '{S} and {name} are both on the network {N}; they should share none.',
  ),
  apart: text('{S|과/와} {name|이/가} 함께 쓰는 네트워크가 없어요.', '{S} and {name} share no network.'),
  notDeployed: text('{S|을/를} 아직 다시 배포하지 않았어요.', '{S} has not been deployed again yet.'),
  altered: text(
    '{S|이/가} 파일과 달라서 바뀌었어요. 다시 배포해 확인하세요.',
    '{S} differed from the file, so it has changed. Deploy again to check.',
  ),
  votes: text('{S}에 저장된 표가 {have}개예요.', 'Votes stored in {S}: {have}.'),
  notOutlived: text(
    '{S}의 컨테이너가 교체된 뒤에도 남은 표가 아직 없어요.',
    'No vote has survived a replaced container of {S} yet.',
  ),
  shut: text('비밀번호 {want|으로/로} {S}에 접속할 수 없어요.', '{S} does not accept the password {want}.'),
  brief: text('잠깐 그대로 두고 기다리세요.', 'Leave it like this for a moment.'),
  unseen: text('아직 확인하지 못했어요: {P}.', 'Not seen yet: {P}.'),
  forbidden: text(
    '피해야 할 상황이 생겼어요. 실행 취소를 누르고 다시 해 보세요.',
    "This happened, and it shouldn't have. Undo and try again.",
  ),
  happened: text(
    '피해야 할 일이 생겼어요: {P}. 실행 취소를 누르고 다시 해 보세요.',
    'This should not have happened: {P}. Undo and try again.',
  ),
  unanswered: text('아직 답하지 않았어요.', 'Not answered yet.'),
  ask: text('다시 확인하고 답해 보세요.', 'Check again, then answer.'),
} as const satisfies Readonly<Record<string, Text>>;

/** Stands for a missing value. */
export const none: Text = { ko: '없음', en: 'none' };

/** The message about a number of running tasks. "2 of 3" only makes sense if 3 is the number to reach. */
export const countMessage = (operator: string): Text =>
  operator === '=' || operator === '>=' ? messages.running : messages.runningNow;
