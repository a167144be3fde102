import { say, type Text } from '../../../../i18n/text.ts';
import type { Problem } from '../observations.ts';
import { at, contentFor, hasChanged, joined, quote, runningContent, setting, whenDeployed } from './context.ts';
import type { Context, Draft, Rule } from './context.ts';
import { guessBehind, guessForPending, isStandIn } from './guesses.ts';
import type { Kind } from './kinds.ts';
import { isStartFirst, runsOnce, stopFirst } from './services.ts';

/* Findings about services that don't come up, and updates that fail or never finish. */

type Symptom = Pick<Problem, 'cause' | 'reason' | 'unmet' | 'why'>;

interface Reason {
  readonly matches: (symptom: Symptom) => boolean;
  readonly kind: Kind;
  readonly keys: readonly string[];
  readonly what: Text;
  /** Why a new task can't start beside the old one, if this reason can have that effect. */
  readonly obstacle?: Text;
  readonly lesson: string;
}

const tooLarge: Reason = {
  matches: ({ unmet }) => unmet === 'resources',
  kind: 'too-large',
  keys: ['deploy.resources.reservations', 'deploy.resources'],
  what: {
    ko: '{service|이/가} 예약하는 만큼 CPU나 메모리가 남은 노드가 없어서 태스크가 Pending 상태로 남아요.',
    en: 'Tasks of {service} stay pending, because no node has enough CPU or memory left for their reservations.',
  },
  obstacle: { ko: '예약한 자원을 하나 더 내줄 노드가 없어요', en: 'no node has room for one more reservation' },
  lesson: 'placement#reserve',
};

const maxReplicas: Reason = {
  matches: ({ unmet }) => unmet === 'max-replicas',
  kind: 'no-place',
  keys: ['deploy.placement.max_replicas_per_node', 'deploy.replicas'],
  what: {
    ko: '{service}의 레플리카 수가 max_replicas_per_node로 배치할 수 있는 수보다 많아서 태스크가 Pending 상태로 남아요.',
    en: 'Tasks of {service} stay pending, because it has more replicas than max_replicas_per_node allows on these nodes.',
  },
  obstacle: {
    ko: '모든 노드가 이미 max_replicas_per_node만큼 차 있어요',
    en: 'every node has already reached max_replicas_per_node',
  },
  lesson: 'placement#max',
};

const hostPort: Reason = {
  matches: ({ unmet }) => unmet === 'ports',
  kind: 'host-port-taken',
  keys: ['ports'],
  what: {
    ko: '{service|이/가} host 모드로 공개하는 포트가 비어 있는 노드가 없어서 태스크가 Pending 상태로 남아요. 한 노드에서는 태스크 하나만 그 포트를 쓸 수 있어요.',
    en: 'Tasks of {service} stay pending, because its host-mode port is taken on every node they could run on. Only one task per node can have that port.',
  },
  obstacle: { ko: '기존 태스크가 host 모드 포트를 쥐고 있어요', en: 'the old tasks still hold the host-mode port' },
  lesson: 'ingress#host-mode',
};

/** The first reason that matches is used. */
const reasons: readonly Reason[] = [
  tooLarge,
  maxReplicas,
  hostPort,
  {
    matches: ({ cause }) => cause === 'pending',
    kind: 'no-node',
    keys: ['deploy.placement.constraints', 'deploy.placement'],
    what: {
      ko: '{service}의 태스크를 실행할 수 있는 노드가 없어요: {why}.',
      en: 'No node can run the tasks of {service}: {why}.',
    },
    lesson: 'placement#label',
  },
  {
    matches: ({ reason }) => reason === 'no-address',
    kind: 'not-up',
    keys: ['deploy.replicas', 'networks'],
    what: {
      ko: '{service}의 태스크 일부가 IP 주소를 받지 못해요. 네트워크의 서브넷이 가득 찼거나 다른 서브넷과 겹치는지 확인하세요.',
      en: "Some tasks of {service} get no IP address. Check whether a network's subnet is full, or overlaps another.",
    },
    lesson: 'overlay-networks#create',
  },
  {
    matches: ({ cause }) => cause === 'no-image',
    kind: 'no-image',
    keys: ['image'],
    what: { ko: '{service}의 이미지를 받을 수 없어요: {why}.', en: "The image of {service} can't be pulled: {why}." },
    lesson: 'failed-updates#paused',
  },
  {
    matches: ({ cause }) => cause === 'unhealthy',
    kind: 'unhealthy',
    keys: ['healthcheck', 'image'],
    what: {
      ko: '{service}의 헬스 체크가 계속 실패해요: {why}.',
      en: 'The health check of {service} keeps failing: {why}.',
    },
    lesson: 'health-checks#add-check',
  },
  {
    matches: ({ cause }) => cause === 'oom',
    kind: 'not-up',
    keys: ['deploy.resources.limits.memory', 'image'],
    what: {
      ko: '{service}의 태스크가 메모리 부족으로 강제 종료돼요: {why}.',
      en: 'The tasks of {service} run out of memory: {why}.',
    },
    lesson: 'self-healing#how-it-died',
  },
  {
    matches: ({ cause, reason }) => cause === 'no-path' || reason === 'bad-mount',
    kind: 'not-up',
    keys: ['volumes'],
    what: {
      ko: '{service}의 마운트 설정 때문에 태스크가 거부돼요: {why}.',
      en: 'Nodes reject the tasks of {service} because of a mount: {why}.',
    },
    lesson: 'volumes#mount',
  },
  {
    matches: ({ cause, why }) => cause === 'exited' && why.includes('Read-only file system'),
    kind: 'not-up',
    keys: ['read_only', 'volumes', 'image'],
    what: {
      ko: '{service}의 태스크가 읽기 전용 경로에 쓰려다 종료돼요: {why}. 그 경로에 볼륨이나 type: tmpfs 마운트를 연결하세요.',
      en: 'The tasks of {service} exit, because they write to a read-only path: {why}. Mount a volume there, or one with type: tmpfs.',
    },
    lesson: 'self-healing#crash-loop',
  },
  {
    matches: ({ cause, why }) => cause === 'exited' && why.includes('in 18+, these Docker images'),
    kind: 'not-up',
    keys: ['image'],
    what: {
      ko: '{service}의 이미지는 PostgreSQL 18 이상이라서 /var/lib/postgresql/data에 마운트가 있으면 시작하지 않아요. 데이터를 만든 메이저 버전으로 이미지를 고정하거나, 새 데이터베이스라면 /var/lib/postgresql에 마운트하세요.',
      en: 'The image of {service} is PostgreSQL 18 or later, which refuses to start with a mount at /var/lib/postgresql/data. Pin the image to the major version that wrote your data, or mount /var/lib/postgresql for a new database.',
    },
    lesson: 'self-healing#crash-loop',
  },
  {
    matches: ({ cause }) => cause === 'finished',
    kind: 'not-up',
    keys: ['deploy.restart_policy.condition', 'command', 'image'],
    what: {
      ko: '{service}의 태스크가 정상 종료되고 다시 시작되기를 반복해요. 한 번만 실행할 작업이라면 restart_policy.condition을 on-failure로 바꾸세요.',
      en: "The tasks of {service} exit successfully and are restarted over and over. If it's meant to run once, set restart_policy.condition to on-failure.",
    },
    lesson: 'self-healing#exits-zero',
  },
];

const crashing: Omit<Reason, 'matches'> = {
  kind: 'not-up',
  keys: ['image'],
  what: { ko: '{service}의 태스크가 실행에 실패해요: {why}.', en: 'The tasks of {service} fail to run: {why}.' },
  lesson: 'self-healing#crash-loop',
};

const outcomes = {
  hangs: { ko: '그래서 업데이트가 끝나지 않아요.', en: 'The update never finishes.' },
  paused: { ko: '그래서 업데이트가 일시 정지돼요.', en: 'The update pauses.' },
  'rolled back': { ko: '그래서 업데이트가 롤백돼요.', en: 'The update is rolled back.' },
} satisfies Record<string, Text>;

const useShell = {
  ko: 'CMD는 명령줄 전체를 프로그램 이름으로 읽으니 CMD-SHELL을 쓰세요.',
  en: "CMD takes the whole command line for a program's name, so use CMD-SHELL.",
};

/** Proposes stopping the old task before the new one starts. */
export const stoppingFirst = (context: Context, service: string) =>
  setting(
    service,
    { deploy: stopFirst(contentFor(context, service)) },
    say(
      {
        ko: '{service}의 업데이트 순서를 stop-first로 바꿔요.',
        en: 'Change the update order of {service} to stop-first.',
      },
      { service },
    ),
  );

/** An update whose new task waits for the old one to make room, while the old one waits for the new one to start. */
function deadlock(context: Context, service: string, { obstacle, lesson }: Partial<Reason>, isNow: boolean): Draft {
  return {
    kind: 'update-hangs',
    weight: 'serious',
    ...at(context, service, 'deploy.update_config.order'),
    what: say(
      {
        ko: '{service}의 {update} 끝나지 않아요. start-first는 새 태스크가 떠야 기존 태스크를 내리는데, {obstacle}.',
        en: '{update} of {service} never finishes. With start-first, the old task keeps running until the new one has started, but {obstacle}.',
      },
      {
        service,
        obstacle: obstacle ?? '',
        update: isNow ? { ko: '업데이트가', en: 'The update' } : { ko: '다음 업데이트가', en: 'The next update' },
      },
    ),
    ...stoppingFirst(context, service),
    ...(lesson === undefined ? {} : { lesson }),
  };
}

const reasonFor = (symptom: Symptom) => reasons.find(({ matches }) => matches(symptom)) ?? crashing;

export const isDeadlock = (context: Context, problem: Problem): boolean =>
  problem.update === 'hangs' && isStartFirst(contentFor(context, problem.service)) && 'obstacle' in reasonFor(problem);

function failure(context: Context, problem: Problem): Draft[] {
  const { service, why, update, isUp, cause } = problem;
  const reason = reasonFor(problem);
  if (isDeadlock(context, problem)) {
    const guess = guessForPending(context, problem);
    return [{ ...deadlock(context, service, reason, true), severity: 'error', guess, ...whenDeployed(context) }];
  }
  const hasFinished = cause === 'finished';
  // Swarm also pauses an update when the new task finishes its work quickly.
  if (isUp && hasFinished) return [];
  const wasRunning = (context.observed.before.get(service)?.ready ?? 0) > 0;
  const [form, program = ''] = contentFor(context, service).healthcheck?.test ?? [];
  const lacksShell = cause === 'unhealthy' && form === 'CMD' && program.includes(' ');
  const guess = lacksShell ? undefined : guessBehind(context, problem);
  const changed = ['command', 'entrypoint', 'configs', 'user'].filter((key) => hasChanged(context, service, [key]));
  const needsHost = cause !== 'unhealthy' && problem.unreached.length > 0;
  // A task that runs once may only have lost the race against a service that it needs.
  const isHarmless = (hasFinished && !wasRunning) || (runsOnce(context, service) && problem.unreached.length > 0);
  return [
    {
      kind: reason.kind,
      severity: isHarmless ? 'warning' : 'error',
      guess,
      // If the real program has never run here, a failure that rests on a guess says little about the file.
      isGeneral:
        guess !== undefined && cause !== 'pending' && (isStandIn(context, service) || !(wasRunning || needsHost)),
      weight: 'serious',
      ...at(context, service, ...(reason === crashing ? changed : []), ...reason.keys),
      what: joined(
        say(reason.what, { service, why: quote(context, why) }),
        update && outcomes[update],
        lacksShell && useShell,
      ),
      lesson: reason.lesson,
      ...whenDeployed(context),
    },
  ];
}

/** What goes wrong in this deployment. */
export const failures: Rule = (context) => context.observed.problems.flatMap((problem) => failure(context, problem));

/** Services that come up, but can never be updated. */
export const futureDeadlocks: Rule = (context) => {
  const { observed, facts } = context;
  const isFine = (service: string): boolean => !observed.problems.some((each) => each.service === service);
  const moment = { trial: 'release', at: observed.next?.at ?? 0 };
  const inNextRelease = (observed.next?.problems ?? [])
    .filter((problem) => isFine(problem.service) && isDeadlock(context, problem))
    .map((problem): Draft => ({
      ...deadlock(context, problem.service, reasonFor(problem), false),
      severity: 'error',
      guess: guessForPending(context, problem),
      moment,
    }));
  // The other services are only updated in the trial of a broken image.
  const inTrial = facts.broken.flatMap(({ service, kind, outcome, unmet, at: end }): Draft[] => {
    const content = contentFor(context, service);
    if (facts.release?.updated?.includes(service)) return [];
    if (kind !== 'exits' || outcome !== 'endless' || !isStartFirst(content) || !isFine(service)) return [];
    const reason = reasonFor({ cause: 'pending', unmet, why: '' });
    if (!('obstacle' in reason)) return [];
    const keys = ['deploy.update_config.order', 'deploy.replicas', 'deploy.mode', 'deploy.placement', ...reason.keys];
    const severity = runningContent(context, service) && !hasChanged(context, service, keys) ? 'risk' : 'error';
    const guess = guessForPending(context, { service, unmet });
    return [{ ...deadlock(context, service, reason, false), severity, guess, moment: { trial: kind, at: end } }];
  });
  return [...inNextRelease, ...inTrial];
};
