import { say, type Text } from '../../../../i18n/text.ts';
import type { ServiceState } from '../observations.ts';
import type { Availability } from '../types.ts';
import { at, changeOf, contentFor, hasChanged, joined, linesFor, perService, setting } from './context.ts';
import { whenDeployed, type Context, type Draft, type Rule } from './context.ts';
import { isDeadlock } from './failures.ts';
import { guessAt } from './guessed-variables.ts';
import { guessAboutStart, isStandIn } from './guesses.ts';
import { healthCheckFor } from './health-check.ts';
import { canOverlap, hasHealthCheck, hasReservations, isSingle, isStartFirst, mayBeDatabase } from './services.ts';
import { runsOnce, seemsStateful, shareNetwork, tcpPorts, writesData } from './services.ts';

/* Findings about what happens while services are updated: downtime, failed requests, and jobs that run again. */

/** How a service fared in the release. */
interface ReleaseOutcome {
  readonly service: string;
  readonly availability: Availability;
  readonly asked: number;
  readonly lost: number;
  /** The service as it ran before this deployment; undefined on a first deployment. */
  readonly running: ServiceState | undefined;
}

type Explanation = Omit<Draft, 'moment'>;

/** The measurements of this deployment. Those after a first deployment are left to the verdict, so that its findings read alike. */
function measured({ availability, asked, lost, running }: ReleaseOutcome): Text | undefined {
  if (!running) return undefined;
  const values = { seconds: Math.max(1, Math.round(availability.without)), asked, lost };
  const down = {
    ko: '약 {seconds}초 동안 실행 중인 태스크가 없어요.',
    en: 'For about {seconds} s, it has no running task.',
  };
  const failed = { ko: '요청 {asked}개 중 {lost}개가 실패해요.', en: '{lost} of {asked} requests fail.' };
  return say(joined(availability.fewest === 0 && down, lost > 0 && failed), values);
}

/** Whether the running version's settings would keep a task running throughout an update. */
function wouldStayUp(context: Context, { service, running, availability }: ReleaseOutcome): boolean {
  if (!running) return false;
  const { Parallelism = 1, Order } = running.spec.UpdateConfig ?? {};
  if (Parallelism > 0 && Parallelism < availability.before) return true;
  // Giving up start-first is the fix for two writers, and for an update that would hang.
  return Order === 'start-first' && canOverlap(context, service) && !hasReservations(contentFor(context, service));
}

const avoidable: Text = {
  ko: '지금 실행 중인 버전의 설정은 태스크를 한꺼번에 내리지 않아요.',
  en: "The running version's settings never stop all of its tasks.",
};

/** Restores the running version's way of updating. */
function restoring(
  context: Context,
  { service, running }: ReleaseOutcome,
): Pick<Draft, 'suggestion' | 'proposal'> | undefined {
  const { Parallelism: parallelism = 1, Order: order = 'stop-first' } = running?.spec.UpdateConfig ?? {};
  const now = contentFor(context, service).deploy?.update_config ?? {};
  const settings = {
    ...(parallelism === (now.parallelism ?? 1) ? {} : { parallelism }),
    ...(order === 'start-first' && now.order !== order && canOverlap(context, service) ? { order } : {}),
  };
  const list = Object.entries(settings)
    .map(([key, value]) => `${key}: ${value}`)
    .join(', ');
  if (list === '' || hasChanged(context, service, ['deploy.replicas'])) return undefined;
  const summary = {
    ko: '{service}의 업데이트 설정을 원래대로({list}) 되돌려요.',
    en: 'Update {service} with {list}, as the running version does.',
  };
  return setting(service, { deploy: { update_config: settings } }, say(summary, { service, list }));
}

/** Web servers that are known to run beside a second copy. Another image may be a scheduler, or migrate a database. */
const stateless = /^(docker\.io\/)?(library\/)?(nginx|httpd|traefik\/whoami)([:@]|$)/;

const useStartFirst: Text = {
  ko: '헬스 체크와 함께 start-first를 쓰면 새 태스크가 준비될 때까지 기존 태스크가 남아 있어요.',
  en: 'With start-first and a health check, Swarm keeps an old task until its replacement is ready.',
};

const ifShareable: Text = {
  ko: '두 태스크가 그 데이터를 함께 써도 된다면 start-first로 바꾸세요. SQLite 같은 내장 데이터베이스라면 안 돼요.',
  en: 'If two tasks can share that data, which rules out an embedded database such as SQLite, use start-first.',
};

/** Starts the new task first, and lets Swarm wait until it is healthy. */
function overlapping(context: Context, service: string): Pick<Draft, 'suggestion' | 'proposal'> {
  const content = contentFor(context, service);
  if (!canOverlap(context, service) || isStartFirst(content) || hasReservations(content)) return {};
  const deploy = { update_config: { ...(isSingle(content) ? {} : { parallelism: 1 }), order: 'start-first' } };
  const summary = { ko: '{service|을/를} start-first로 업데이트해요.', en: 'Update {service} with start-first.' };
  if (stateless.test(content.image ?? '') && !isStandIn(context, service))
    return setting(service, { deploy }, say(summary, { service }));
  const check = !hasHealthCheck(content) && { healthcheck: healthCheckFor(context, service) };
  return { suggestion: linesFor(service, { ...check, deploy }) };
}

/** A time without any ready task. */
function downtime(context: Context, outcome: ReleaseOutcome): Explanation {
  const { service, availability, asked } = outcome;
  const content = contentFor(context, service);
  const values = { service };
  if (availability.hasCrashed) {
    const what = {
      ko: '릴리스 도중에 {service}의 태스크가 스스로 종료돼요. 함께 업데이트되는 다른 서비스에 의존하기 때문일 수 있어요.',
      en: "The tasks of {service} fail during the release, perhaps because they depend on another service that's being updated.",
    };
    return {
      kind: 'ends-meanwhile',
      weight: asked > 0 ? 'serious' : 'note',
      ...at(context, service, 'image'),
      what: joined(say(what, values), measured(outcome)),
      lesson: 'self-healing#how-it-died',
    };
  }
  const keepsData = writesData(context, service) || mayBeDatabase(context, service);
  // Going back to one task is the fix for replicas that share their data.
  const isNew = wouldStayUp(context, outcome) && !(keepsData && isSingle(content));
  if (seemsStateful(context, service) && !isNew) {
    const mayShare = outcome.lost > 0 && !mayBeDatabase(context, service) && !isStartFirst(content);
    const what = {
      ko: '{service|은/는} 데이터를 저장하는 서비스라서 기존 태스크를 먼저 내려야 하고, 업데이트 중에 잠시 멈춰요.',
      en: '{service} pauses during an update, because it stores data and its old task has to stop first.',
    };
    return {
      kind: writesData(context, service) ? 'pause-for-data' : 'pause-for-database',
      weight: outcome.lost > 0 ? 'serious' : 'note',
      ...at(context, service, 'deploy.update_config.order', 'volumes'),
      what: joined(say(what, values), measured(outcome), mayShare && ifShareable),
      lesson: 'rolling-updates#policy',
    };
  }
  const what =
    availability.before === 1 || isSingle(content)
      ? {
          ko: '{service|은/는} 태스크가 하나뿐인데, 업데이트할 때 새 태스크가 뜨기 전에 먼저 내려가요.',
          en: '{service} has a single task, and an update stops it before the new one starts.',
        }
      : {
          ko: '업데이트할 때 {service}의 태스크가 한꺼번에 내려가요.',
          en: 'An update stops all tasks of {service} at the same time.',
        };
  const changed = ['deploy.update_config.parallelism', 'deploy.replicas'].filter((key) =>
    hasChanged(context, service, [key]),
  );
  const restored = isNew ? restoring(context, outcome) : undefined;
  const overlap = restored ? {} : overlapping(context, service);
  return {
    kind: 'gap',
    ...(isNew && { severity: 'error', guess: guessAt(context, service, 'deploy.replicas', 'deploy.update_config') }),
    weight: asked > 0 || isNew ? 'serious' : 'note',
    ...at(
      context,
      service,
      ...changed,
      'deploy.update_config.order',
      'deploy.update_config',
      'deploy.replicas',
      'deploy',
    ),
    what: joined(say(what, values), measured(outcome), isNew && avoidable, overlap.suggestion && useStartFirst),
    ...(restored ?? overlap),
    lesson: 'rolling-updates#no-gap',
  };
}

const passedOn: Text = {
  ko: '요청을 {backend|으로/로} 전달한다면, 헬스 체크가 없는 {backend}의 새 태스크가 준비되기 전에 요청을 받기 때문일 수 있어요.',
  en: "If it passes them on to {backend}, the cause may be there: without a health check, its new tasks get requests before they're ready.",
};

/** A service that a proxy can reach, and that the next release replaces without a health check. One that stops first has its own finding. */
const uncheckedBackendOf = (context: Context, proxy: string): string | undefined =>
  context.facts.release?.updated?.find((other) => {
    const content = contentFor(context, other);
    return other !== proxy && isStartFirst(content) && !hasHealthCheck(content) && shareNetwork(context, proxy, other);
  });

/** Requests that fail although a task is ready all the time. */
function failedRequests(context: Context, outcome: ReleaseOutcome): Explanation {
  const { service, availability, running } = outcome;
  const content = contentFor(context, service);
  const told = (what: Text, port = 0): Text => joined(say(what, { service, port }), measured(outcome));
  const hostPort = tcpPorts(content).find(
    ({ mode, published }) =>
      mode === 'host' &&
      availability.ports.some(({ port, causes }) => port === published && causes?.includes('no-answer')),
  )?.published;
  if (hostPort !== undefined) {
    const what = {
      ko: '{service|은/는} {port}번 포트를 host 모드로 공개해서, 태스크를 교체하는 동안 그 노드는 응답하지 않아요. 앞단의 로드 밸런서가 다른 노드로 재시도해야 해요.',
      en: "{service} publishes port {port} in host mode, so a node doesn't respond there while its task is replaced. A load balancer in front has to retry on another node.",
    };
    const where = at(context, service, `ports.${hostPort}:`, 'ports');
    return {
      kind: 'host-port',
      weight: 'serious',
      ...where,
      what: told(what, hostPort),
      lesson: 'ingress#host-mode',
    };
  }
  const lesson = 'health-checks#safe-release';
  if (hasHealthCheck(content) || !availability.ports.some(({ causes }) => causes?.includes('not-ready'))) {
    const what = told({
      ko: '{service}의 태스크가 계속 실행 중인데도 릴리스 도중에 일부 요청이 실패해요.',
      en: 'Some requests to {service} fail during the release, although it always has a running task.',
    });
    const backend = uncheckedBackendOf(context, service);
    return {
      kind: 'lost-requests',
      weight: 'serious',
      ...at(context, service, 'healthcheck'),
      what: joined(what, backend !== undefined && say(passedOn, { backend })),
      ...(backend !== undefined && {
        suggestion: linesFor(backend, { healthcheck: healthCheckFor(context, backend) }),
      }),
      lesson,
    };
  }
  const [test = 'NONE'] = running?.spec.TaskTemplate.ContainerSpec?.Healthcheck?.Test ?? [];
  const what = told({
    ko: '{service}에는 헬스 체크가 없어서, 업데이트할 때 새 태스크가 준비되기도 전에 요청을 받아요.',
    en: "{service} has no health check, so in an update its new tasks get requests before they're ready.",
  });
  return {
    kind: 'too-early',
    ...(test !== 'NONE' && { severity: 'error', guess: guessAboutStart(context, service) }),
    weight: 'serious',
    ...at(context, service, 'image'),
    what: joined(
      what,
      test !== 'NONE' && { ko: '지금 실행 중인 버전에는 헬스 체크가 있어요.', en: 'The running version has one.' },
    ),
    suggestion: linesFor(service, { healthcheck: healthCheckFor(context, service) }),
    lesson,
  };
}

/** Services that don't respond while they are updated. */
export const gaps: Rule = (context) => {
  const { facts, observed, content } = context;
  const hanging = (observed.next?.problems ?? []).filter((problem) => isDeadlock(context, problem));
  const failing = new Set([...observed.problems, ...hanging].map(({ service }) => service));
  return (facts.release?.services ?? []).flatMap((whole): Draft[] => {
    const { service, before, fewest, worst, firstLost = worst } = whole;
    // Services that fail, and ports that stay silent, have findings of their own.
    if (before === 0 || failing.has(service) || runsOnce(context, service) || !content.services?.[service]) return [];
    const ports = whole.ports.filter(({ port }) => !facts.silentPorts.includes(port));
    const sum = (key: 'asked' | 'lost'): number => ports.reduce((total, port) => total + port[key], 0);
    const running = observed.before.get(service);
    const outcome = { service, availability: { ...whole, ports }, asked: sum('asked'), lost: sum('lost'), running };
    if (fewest > 0 && outcome.lost === 0) return [];
    const moment = { trial: 'release', at: firstLost };
    if (contentFor(context, service).deploy?.replicas !== 0)
      return [{ ...(fewest === 0 ? downtime(context, outcome) : failedRequests(context, outcome)), moment }];
    const what = say(
      {
        ko: '{service}의 레플리카가 0개가 돼서 서비스가 멈춰요.',
        en: '{service} is scaled to 0 replicas, so it stops.',
      },
      { service },
    );
    return [{ kind: 'gap', weight: 'serious', ...at(context, service, 'deploy.replicas'), what, moment }];
  });
};

/** Docker runs a job again whenever its stack is deployed. */
export const jobs = perService((context, service, { deploy }) => {
  const change = changeOf(context, service)?.change;
  if (!deploy?.mode?.endsWith('job') || change === 'unreached' || change === 'refused') return [];
  const isNow = context.observed.before.has(service);
  const what = isNow
    ? {
        ko: '이번 배포에서 {service} 잡이 다시 실행돼요. Docker는 바뀐 것이 없어도 배포할 때마다 잡을 실행해요.',
        en: "The job {service} runs again. Docker runs jobs on every deployment, even if they haven't changed.",
      }
    : {
        ko: '{service} 잡은 바뀐 것이 없어도 배포할 때마다 다시 실행돼요. 여러 번 실행해도 안전해야 해요.',
        en: "The job {service} will run again on every deployment, even if it hasn't changed, so it must be safe to repeat.",
      };
  return {
    kind: 'job-runs-again',
    severity: isNow ? 'warning' : 'risk',
    weight: 'note',
    ...at(context, service, 'deploy.mode'),
    what: say(what, { service }),
    lesson: 'jobs#once',
    ...(isNow ? whenDeployed(context) : {}),
  };
});
