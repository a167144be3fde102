import type { DecisionTable, EventKind, Counterfactual, QuestionKind, TermKind } from '../../lab/why/types.ts';
import type { Language, Text } from '../../i18n/text.ts';
import { containerWords } from './containers.ts';
import { deliveryWords } from './delivery.ts';
import type { EventWords } from './event-words.ts';
import { hostWords } from './hosts.ts';
import { networkWords } from './network.ts';
import { swarmWords } from './swarm.ts';

export const eventWords: Readonly<Record<EventKind, EventWords>> = {
  ...hostWords,
  ...swarmWords,
  ...containerWords,
  ...deliveryWords,
  ...networkWords,
};

export const questionWords: Readonly<Record<QuestionKind, Text>> = {
  'task.placed': { en: 'Why is {task} on {host}?', ko: '{task|은/는} 왜 {host}에 있나요?' },
  'task.waiting': { en: 'Why is {task} {state}?', ko: '{task|은/는} 왜 {state} 상태인가요?' },
  'task.troubled': { en: "What's wrong with {task}?", ko: '{task}에 무슨 문제가 있나요?' },
  'task.ended': { en: 'Why did {task} end?', ko: '{task|은/는} 왜 끝났나요?' },
  'service.replicas': {
    en: 'Why is {service} at {running}/{desired}?',
    ko: '{service|은/는} 왜 {running}/{desired}인가요?',
  },
  'service.restarting': { en: 'Why did a task of {service} restart?', ko: '{service}의 태스크는 왜 다시 시작됐나요?' },
  'service.uneven': {
    en: 'Why does {service} have no task on {host}?',
    ko: '{host}에는 왜 {service}의 태스크가 없나요?',
  },
  'service.overcounted': {
    en: 'Why does `docker service ls` show {service} at {running}/{desired}?',
    ko: '`docker service ls`에는 왜 {service|이/가} {running}/{desired|으로/로} 나오나요?',
  },
  'service.gone': { en: 'Why is {service} gone?', ko: '{service|은/는} 왜 사라졌나요?' },
  'service.looping': { en: 'Why does {service} keep restarting?', ko: '{service|은/는} 왜 계속 다시 시작되나요?' },
  'service.stale': {
    en: "Why hasn't Swarm replaced {task} on {host}?",
    ko: '스웜은 왜 {host}의 {task|을/를} 교체하지 않나요?',
  },
  'running.network': {
    en: '{name} looks healthy, so why can requests fail?',
    ko: '{name|은/는} 정상으로 보이는데 왜 요청이 실패할 수 있나요?',
  },
  'running.port': {
    en: "{service} is running, so why can't it be reached?",
    ko: '{service|은/는} 실행 중인데 왜 접속이 안 되나요?',
  },
  'running.request': {
    en: '{service} is running, so why did a request to {target} fail?',
    ko: '{service|은/는} 실행 중인데 {target} 요청은 왜 실패했나요?',
  },
  'running.errors': {
    en: '{service} is running, so why is it logging errors?',
    ko: '{service|은/는} 실행 중인데 왜 오류 로그가 쌓이나요?',
  },
  'running.build': { en: 'Why does {service} run an older build?', ko: '{service|은/는} 왜 이전 빌드를 실행하나요?' },
  'running.data': {
    en: "Why doesn't {service} see its earlier data?",
    ko: '{service}에서 이전 데이터가 왜 안 보이나요?',
  },
  'running.setting': {
    en: 'Why is a value missing from the settings of {service}?',
    ko: '{service}의 설정에서 값이 왜 빠졌나요?',
  },
  'update.running': { en: 'Why is {service} still updating?', ko: '{service|은/는} 왜 아직 업데이트 중인가요?' },
  'update.paused': { en: 'Why is the update of {service} paused?', ko: '{service}의 업데이트는 왜 멈췄나요?' },
  'update.rolled-back': { en: 'Why was {service} rolled back?', ko: '{service|은/는} 왜 롤백됐나요?' },
  'update.done': { en: 'Why was {service} updated?', ko: '{service|은/는} 왜 업데이트됐나요?' },
  'node.state': { en: 'Why is {host} listed as {state}?', ko: '{host|은/는} 왜 {state} 상태인가요?' },
  'node.tasks': { en: 'Why does {host} run {tasks} {tasks|task|tasks}?', ko: '{host}의 태스크는 왜 {tasks}개인가요?' },
  'node.outside': { en: "Why isn't {host} in the swarm?", ko: '{host|은/는} 왜 스웜에 없나요?' },
  'node.duplicate': { en: 'Why is {host} listed {n} times?', ko: '{host|은/는} 왜 목록에 {n}번 나오나요?' },
  'node.silent': { en: "Why isn't {host} responding?", ko: '{host|은/는} 왜 응답하지 않나요?' },
  'node.leaderless': { en: 'Why does the swarm have no leader?', ko: '스웜에 왜 리더가 없나요?' },
  'request.failed': { en: 'Why did this request to {target} fail?', ko: '{target|으로/로} 보낸 요청은 왜 실패했나요?' },
  'request.answered': { en: 'Why did {target} give this answer?', ko: '{target}에서 왜 이 응답이 왔나요?' },
  'request.unsent': { en: 'Why did this request fail?', ko: '이 요청은 왜 실패했나요?' },
  'command.interrupted': { en: "Why didn't this command finish?", ko: '이 명령은 왜 끝나지 않았나요?' },
  'command.failed': { en: 'Why did this command fail?', ko: '이 명령은 왜 실패했나요?' },
  'command.waiting': { en: "Why hasn't this command finished?", ko: '이 명령은 왜 끝나지 않나요?' },
  unknown: { en: 'Why?', ko: '왜 그럴까요?' },
};

export const termWords: Readonly<Record<TermKind, Text>> = {
  'unmet.state': { en: 'the status is {state}', ko: '노드 상태 {state}' },
  'unmet.availability': { en: 'the availability is {availability}', ko: '가용성 {availability}' },
  'unmet.both': {
    en: 'the status is {state} and the availability is {availability}',
    ko: '노드 상태 {state}, 가용성 {availability}',
  },
  'unmet.resources': {
    en: 'the task reserves {wanted}, but only {free} is unreserved',
    ko: '예약할 양은 {wanted}, 남은 양은 {free}',
  },
  'unmet.devices': { en: "there's no free {kinds}", ko: '{kinds} 자원 부족' },
  'unmet.plugins': { en: 'a volume, network or log plugin is missing', ko: '볼륨·네트워크·로그 플러그인 없음' },
  'unmet.constraints': {
    en: "the constraint {constraint} isn't met{actual}",
    ko: '제약 조건 {constraint} 불일치{actual}',
  },
  'unmet.key': {
    en: "{key} isn't a key that Swarm knows (a label's key begins with `node.labels.`), so {constraint} fails",
    ko: '{constraint}의 {key|은/는} 스웜에 없는 키, 라벨은 `node.labels.`로 시작',
  },
  'unmet.platform': { en: "the image's platform isn't supported", ko: '이미지와 플랫폼 불일치' },
  'unmet.ports': {
    en: 'a task of {service} already has the host-mode port {port}',
    ko: '{service} 태스크가 호스트 모드 포트 {port} 사용 중',
  },
  'unmet.max-replicas': {
    en: 'the limit of {limit} {limit|replica|replicas} per node is reached',
    ko: '노드당 최대 레플리카 {limit}개에 도달',
  },
  'would.differ': { en: 'the outcome would be different', ko: '결과가 달랐을 거예요' },
  'would.be': { en: '{name} would be {state}', ko: '{name|은/는} {state} 상태였을 거예요' },
  'would.be-on': { en: '{name} would be {state} on {host}', ko: '{name|은/는} {host}에서 {state} 상태였을 거예요' },
  'would.be-absent': { en: "{name} wouldn't be in the swarm", ko: '{name|은/는} 스웜에 없었을 거예요' },
  'would.loop': { en: '{name} would be restarting', ko: '{name|은/는} 재시작 중이었을 거예요' },
  'would.end': { en: '{name} would have ended', ko: '{name|은/는} 이미 끝났을 거예요' },
  'would.count': {
    en: '{name} would be at {running}/{desired}',
    ko: '{name|은/는} {running}/{desired} 상태였을 거예요',
  },
  'would.run': {
    en: '{name} would be Ready, with {tasks} {tasks|task|tasks}',
    ko: '{name|은/는} Ready 상태이고 태스크가 {tasks}개였을 거예요',
  },
  'would.lead': { en: 'the swarm would have a leader', ko: '스웜에 리더가 있었을 거예요' },
  'would.not-pause': { en: '{name} would have no paused update', ko: '{name}에 멈춘 업데이트가 없었을 거예요' },
  'would.not-roll-back': { en: "{name} wouldn't have been rolled back", ko: '{name|은/는} 롤백되지 않았을 거예요' },
  'would.not-restart': {
    en: 'no running task of {name} would be a replacement',
    ko: '{name}의 태스크가 대체되는 일은 없었을 거예요',
  },
  'would.freeze': { en: 'the swarm would have no leader', ko: '스웜에 리더가 없었을 거예요' },
  'on-hosts': { en: 'on {hosts}, {reason}', ko: '{hosts}: {reason}' },
  replacement: { en: 'the replacement for {task}', ko: '{task}의 대체 태스크' },
  'pull.missing': {
    en: 'the registry has no image with that name and tag',
    ko: '레지스트리에도 그런 이름과 태그가 없어서',
  },
  'pull.failed': { en: "couldn't pull it ({error})", ko: '받아 오지도 못해서({error})' },
  actual: { en: ' (the value there is {value})', ko: ', 실제 값은 {value}' },
  printed: { en: 'with {line}', ko: '{line} 메시지와 함께' },
  silent: { en: 'without any output', ko: '아무 출력 없이' },
  yes: { en: 'yes', ko: '예' },
  no: { en: 'no', ko: '아니요' },
  added: { en: 'set {lines}', ko: '{lines} 설정이 적용됐어요' },
  dropped: { en: 'removed {lines}', ko: '{lines} 설정이 빠졌어요' },
};

/** The title of each table, followed by its columns. */
export const tableWords: Readonly<Record<DecisionTable['kind'], Record<Language, readonly [string, ...string[]]>>> = {
  scheduler: {
    en: ['How the scheduler saw the nodes', 'Node', 'Can run it?', 'Tasks of this service', 'All tasks'],
    ko: ['스케줄러가 본 노드', '노드', '실행 가능', '이 서비스의 태스크', '전체 태스크'],
  },
  managers: {
    en: ['The managers', 'Manager', 'Reachable?', 'Last log entry'],
    ko: ['매니저 상태', '매니저', '연결 가능', '마지막 로그 번호'],
  },
  balancer: {
    en: ["The load balancer's choices", 'Task', 'Node', 'Address'],
    ko: ['로드 밸런서의 후보', '태스크', '노드', '주소'],
  },
};

export const counterfactualWords: Readonly<Record<Counterfactual['result'], Text>> = {
  different: { en: 'Without {n|event|events} {numbers}, {instead}.', ko: '{numbers}번이 없었다면 {instead}.' },
  overdetermined: {
    en: 'Without {n|event|events} {numbers}, the outcome would be the same. It only changes if this is left out too:',
    ko: '{numbers}번이 없었어도 결과는 같아요. 다음 일까지 없어야 달라져요.',
  },
  same: {
    en: 'Without {n|event|events} {numbers}, the outcome would be the same.',
    ko: '{numbers}번이 없었어도 결과는 같아요.',
  },
  untested: {
    en: "{n|Event|Events} {numbers} {n|wasn't|weren't} tested, because this lab takes too long to replay.",
    ko: '실습을 다시 실행하는 데 너무 오래 걸려서 {numbers}번은 확인하지 않았어요.',
  },
};

export const otherWords = {
  suspect: { en: 'Possible cause: {sentence}', ko: '추정 원인: {sentence}' },
  others: { en: '{n} more', ko: '그 밖에 {n}개' },
} satisfies Record<string, Text>;

/** Makes one sentence of two. Korean ones that can't take the ending -고 stay apart. */
export const joined: Readonly<Record<Language, (first: string, second: string) => string>> = {
  en: (first, second) =>
    `${first.slice(0, -1)}, and ${second.replace(/^(The|An?|Packets) /, (word) => word.toLowerCase())}`,
  ko: (first, second) => `${first.replace(/어요\.$/, '고,')} ${second}`,
};
