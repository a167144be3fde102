import type { SomeEventWords } from './event-words.ts';

export const swarmWords = {
  'service.created': {
    en: 'The service {service} was created.',
    ko: '{service} 서비스가 만들어졌어요.',
  },
  'service.changed': {
    rank: 'change',
    topic: 'spec',
    en: 'An update of {service} {change}.',
    ko: '{service} 서비스가 업데이트되면서 {change}.',
  },
  'service.forced': {
    rank: 'change',
    topic: 'updates',
    en: 'An update of {service} was forced, which replaces all of its tasks.',
    ko: '{service} 서비스를 강제로 업데이트해서 모든 태스크가 교체 대상이 됐어요.',
  },
  'service.scaled': {
    rank: 'change',
    topic: 'tasks',
    en: '{service} was scaled from {from} to {to|replica/replicas}.',
    ko: '{service}의 레플리카가 {from}개에서 {to}개로 바뀌었어요.',
  },
  'service.rolled-back': {
    rank: 'change',
    topic: 'failures',
    en: '{service} was rolled back to its previous spec.',
    ko: '{service} 서비스가 직전 스펙으로 롤백됐어요.',
    detail: {
      en: 'Swarm keeps only one earlier spec, and scaling replaces it too.',
      ko: '스웜은 직전 스펙 하나만 보관하고, 레플리카 수만 바꿔도 그 스펙을 덮어써요.',
    },
  },
  'service.removed': {
    rank: 'reason',
    en: 'The service {service} was removed.',
    ko: '{service} 서비스가 삭제됐어요.',
  },
  'service.steady': {
    rank: 'decision',
    topic: 'tasks',
    en: '{service} asks for {tasks|task/tasks} and has {tasks} running, so the **orchestrator** has nothing to do.',
    ko: '{service}에 필요한 태스크 {tasks}개가 모두 실행 중이라 **오케스트레이터**가 할 일이 없어요.',
  },
  'service.completed': {
    rank: 'decision',
    topic: 'jobs',
    en: '{service} is a job, and its {tasks|task/tasks} {tasks:has/have} completed.',
    ko: '{service|은/는} 잡이고, 태스크 {tasks}개가 모두 완료됐어요.',
  },
  'service.nowhere': {
    rank: 'reason',
    topic: 'placement',
    en: "{service} can't run on every node: {reasons}.",
    ko: '{service|을/를} 실행할 수 없는 노드가 있어요({reasons}).',
  },
  'orchestrator.created': {
    topic: 'tasks',
    en: 'The **orchestrator** created {task}, because the service had fewer tasks than it asks for.',
    ko: '태스크가 원하는 수보다 적어서 **오케스트레이터**가 {task|을/를} 만들었어요.',
  },
  'orchestrator.global': {
    rank: 'reason',
    topic: 'modes',
    en: 'The **orchestrator** created a task for {host}, because {service} is global and gets one on every eligible node.',
    ko: '{service|은/는} 조건에 맞는 노드마다 하나씩 실행되는 글로벌 서비스라서, **오케스트레이터**가 {host}용 태스크를 만들었어요.',
  },
  'orchestrator.replaced': {
    topic: 'restarts',
    en: 'The **orchestrator** created a new task to replace {task}.',
    ko: '**오케스트레이터**가 {task|을/를} 대신할 새 태스크를 만들었어요.',
    detail: {
      en: 'A task is never restarted or moved. A new one takes over its name.',
      ko: '태스크는 재시작되거나 옮겨지지 않고, 새 태스크가 이름을 이어받아요.',
    },
  },
  'orchestrator.surplus': {
    rank: 'reason',
    topic: 'tasks',
    en: 'The **orchestrator** removed {task}, because the service had more tasks than it asks for.',
    ko: '태스크가 원하는 수보다 많아서 **오케스트레이터**가 {task|을/를} 제거했어요.',
  },
  'orchestrator.node-lost': {
    rank: 'decision',
    topic: 'tasks',
    en: 'The **orchestrator** gave up {task}, because {host} could no longer run tasks.',
    ko: '{host}에서 더는 태스크를 실행할 수 없어서 **오케스트레이터**가 {task|을/를} 종료 처리했어요.',
  },
  'orchestrator.unsuited': {
    rank: 'reason',
    topic: 'placement',
    en: 'The **orchestrator** stopped {task}, because {reasons} on {host}.',
    ko: '{host|이/가} 더는 조건에 맞지 않아서({reasons}) **오케스트레이터**가 {task|을/를} 내렸어요.',
  },
  'orchestrator.no-restart': {
    rank: 'decision',
    topic: 'restarts',
    en: "The **orchestrator** didn't replace {task}, because its restart condition is {condition}.",
    ko: '재시작 조건이 {condition|이라서/라서} **오케스트레이터**가 {task|을/를} 다시 만들지 않았어요.',
    detail: {
      en: 'Only `any` replaces a task that exits with 0.',
      ko: '종료 코드 0으로 끝난 태스크까지 다시 만드는 조건은 `any`뿐이에요.',
    },
  },
  'orchestrator.gave-up': {
    rank: 'decision',
    topic: 'restarts',
    en: 'The **orchestrator** stopped replacing {task}, because its restart policy allows only {attempts|attempt/attempts}.',
    ko: '재시작 정책의 최대 시도 횟수({attempts}회)를 다 써서 **오케스트레이터**가 {task|을/를} 더는 만들지 않아요.',
  },
  'orchestrator.no-rebalance': {
    rank: 'reason',
    topic: 'rebalancing',
    en: "The tasks of {service} were placed while {host} wasn't available, and Swarm never moves a running task to even out the load.",
    ko: '{service}의 태스크는 {host|을/를} 쓸 수 없을 때 배치됐고, 스웜은 부하를 맞추려고 실행 중인 태스크를 옮기지 않아요.',
    detail: {
      en: 'The node gets its share when tasks are next created, for example by a forced update.',
      ko: '강제 업데이트 등으로 태스크가 새로 만들어질 때 이 노드에도 배치돼요.',
    },
  },
  'updater.replaced': {
    topic: 'updates',
    en: 'The **updater** created a new {task} from the changed spec.',
    ko: '**업데이터**가 바뀐 스펙으로 새 {task|을/를} 만들었어요.',
  },
  'updater.stopped': {
    rank: 'reason',
    topic: 'updates',
    en: 'The **updater** stopped {task}, because it had the old spec.',
    ko: '{task|이/가} 이전 스펙으로 실행 중이라서 **업데이터**가 내렸어요.',
  },
  'updater.paused': {
    rank: 'decision',
    topic: 'failures',
    en: "The **updater** paused, because the new {task} didn't stay up.",
    ko: '새 {task|이/가} 정상적으로 유지되지 않아서 **업데이터**가 교체를 멈췄어요.',
    detail: {
      en: 'The remaining tasks keep their spec until the next update or rollback.',
      ko: '나머지 태스크는 다음 업데이트나 롤백 때까지 그대로 남아요.',
    },
  },
  'updater.rolled-back': {
    rank: 'decision',
    topic: 'failures',
    en: "The **updater** rolled {service} back, because the new {task} didn't stay up and the failure action is `rollback`.",
    ko: '새 {task|이/가} 실패했고 실패 시 동작이 `rollback`이라서 **업데이터**가 {service|을/를} 롤백했어요.',
  },
  'updater.progress': {
    rank: 'decision',
    topic: 'updates',
    en: 'The **updater** has replaced {done} of {tasks|task/tasks}, {parallelism} at a time and {order}, and only goes on once the new ones run.',
    ko: '**업데이터**가 태스크 {tasks}개 중 {done}개를 교체했고({parallelism}개씩, {order}), 새 태스크가 실행돼야 다음으로 넘어가요.',
    detail: {
      en: 'It waits {delay|second/seconds} between batches, and watches the last one for at least {monitor|second/seconds}.',
      ko: '교체 사이에 {delay}초를 쉬고, 마지막에는 {monitor}초 이상 지켜봐요.',
    },
  },
  'updater.done': {
    topic: 'updates',
    en: 'The **updater** finished with the last task of {service}.',
    ko: '**업데이터**가 {service}의 마지막 태스크까지 처리했어요.',
  },
  'updater.none': {
    rank: 'reason',
    topic: 'updates',
    en: 'The last change to {service} needed no rolling update.',
    ko: '{service}의 마지막 변경에는 롤링 업데이트가 필요하지 않았어요.',
  },
  'allocator.exhausted': {
    rank: 'reason',
    topic: 'addresses',
    en: 'The **allocator** found no free address in {subnet} on the network {network}, which already has {tasks|task/tasks}.',
    ko: '태스크 {tasks}개가 쓰고 있는 {network} 네트워크({subnet})에서 **할당기**가 빈 주소를 찾지 못했어요.',
    detail: {
      en: "Each service's VIP and each node's load balancer takes an address too.",
      ko: '서비스의 VIP와 노드의 로드 밸런서도 주소를 하나씩 차지해요.',
    },
  },
  'allocator.waiting': {
    rank: 'decision',
    topic: 'tasks',
    en: '{task} stays New until the **allocator** has given it its addresses and ports.',
    ko: '{task|은/는} **할당기**가 주소와 포트를 줄 때까지 New 상태로 남아요.',
  },
  'scheduler.pending': {
    rank: 'decision',
    topic: 'placement',
    en: 'The **scheduler** found no node for {task}: {reasons}.',
    ko: '**스케줄러**가 {task|을/를} 배치할 노드를 찾지 못했어요({reasons}).',
  },
  'scheduler.abandoned': {
    rank: 'decision',
    topic: 'placement',
    en: "The **scheduler** won't try {task} again, because its service has changed since.",
    ko: '그 뒤에 서비스가 바뀌어서 **스케줄러**가 {task}의 배치를 다시 시도하지 않아요.',
    detail: {
      en: 'It expects an update to replace the task, but scaling starts none. A forced update does.',
      ko: '업데이트가 이 태스크를 교체할 거라고 보는데, 레플리카 수만 바꾸면 업데이트가 시작되지 않아요. 강제 업데이트로 풀 수 있어요.',
    },
  },
  'scheduler.queued': {
    topic: 'tasks',
    en: "{task} is waiting for the **scheduler's** next round.",
    ko: '{task|이/가} **스케줄러**의 다음 차례를 기다리고 있어요.',
  },
  'scheduler.only': {
    rank: 'decision',
    topic: 'placement',
    en: 'The **scheduler** put {task} on {host}, the only node that could run it.',
    ko: '실행할 수 있는 노드가 {host}뿐이라서 **스케줄러**가 {task|을/를} 거기에 배치했어요.',
  },
  'scheduler.spread': {
    rank: 'decision',
    topic: 'placement',
    en: 'The **scheduler** put {task} on {host}, to spread the tasks evenly over the values of {labels}.',
    ko: '{labels} 값마다 태스크를 고르게 나누려고 **스케줄러**가 {task|을/를} {host}에 배치했어요.',
    detail: { en: 'Nodes without the label count as one more group.', ko: '라벨이 없는 노드들도 한 그룹으로 쳐요.' },
  },
  'scheduler.failures': {
    rank: 'decision',
    topic: 'tasks',
    en: 'The **scheduler** put {task} on {host}, because {service} had recently failed more often on the other nodes.',
    ko: '다른 노드에서는 최근 {service|이/가} 더 자주 실패해서 **스케줄러**가 {task|을/를} {host}에 배치했어요.',
  },
  'scheduler.fewest': {
    rank: 'decision',
    topic: 'tasks',
    en: 'The **scheduler** put {task} on {host}, the eligible node with the fewest tasks of {service}.',
    ko: '**스케줄러**가 가능한 노드 중 {service} 태스크가 가장 적은 {host}에 {task|을/를} 배치했어요.',
  },
  'scheduler.least-busy': {
    rank: 'decision',
    topic: 'tasks',
    en: 'The **scheduler** put {task} on {host}, which tied on tasks of {service} but had fewer tasks overall.',
    ko: '{service} 태스크 수가 같은 노드 중 전체 태스크가 더 적은 {host}에 **스케줄러**가 {task|을/를} 배치했어요.',
    detail: {
      en: 'It counts tasks, and never looks at how much CPU or memory is really in use.',
      ko: '스케줄러는 태스크 수만 세고, 실제 CPU나 메모리 사용량은 보지 않아요.',
    },
  },
  'scheduler.tie': {
    rank: 'decision',
    topic: 'tasks',
    en: 'The **scheduler** put {task} on {host}, one of the nodes with the fewest tasks of {service}.',
    ko: '**스케줄러**가 {service} 태스크가 가장 적은 노드 중 하나인 {host}에 {task|을/를} 배치했어요.',
    detail: {
      en: 'A real swarm may break such a tie differently.',
      ko: '이렇게 조건이 같으면 실제 스웜은 다른 노드를 고를 수도 있어요.',
    },
  },
  'scheduler.in-turn': {
    rank: 'decision',
    topic: 'tasks',
    en: 'The **scheduler** dealt out several tasks at once, and for {task} it was the turn of {host}.',
    ko: '**스케줄러**가 여러 태스크를 노드에 차례로 나눠 줬고, {task|은/는} {host} 차례였어요.',
  },
} satisfies SomeEventWords;
