import { text } from '../../../i18n/text.ts';
import type { ServiceView, View } from '../../../lab/index.ts';
import { second } from '../../../lab/time.ts';
import { defineCheck, type ValueTypes } from '../define.ts';
import { met, sentence, unmet, type Judgement, type Predicate } from '../predicate.ts';
import { runningTasks, serviceNamed } from '../shared/lookup.ts';
import { followRequests, isFromClient, isToItself } from '../shared/requests.ts';
import { sharedMessages, withService } from '../shared/sentences.ts';

/* Checks on whether a service's published ports keep answering. They count visitors' requests as well as programs'. */

interface PortRequest {
  readonly at: number;
  readonly port: number;
  /** `failed`: it got no answer, or an error page. */
  readonly outcome: 'answered' | 'refused' | 'failed';
}

/** Returns a function that gives the clients' requests that have ended since its last call, or since `start`. */
function followPortRequests(start: View, service: string): (now: View) => PortRequest[] {
  const newRequests = followRequests(start);
  let lastVisit = start.visitors?.recent.at(-1)?.id ?? -1;
  const failedAs = (reason: string): PortRequest['outcome'] => (reason === 'refused' ? 'refused' : 'failed');
  return (now) => {
    const found: PortRequest[] = [];
    const server = serviceNamed(now, service);
    const requests = newRequests(now).filter((each) => (server ? isFromClient(each, server, now) : !isToItself(each)));
    for (const { at, port, outcome, status = 0 } of requests)
      found.push({ at, port, outcome: outcome === 'answered' && status < 500 ? 'answered' : failedAs(outcome) });
    for (const { id, at, failure } of now.visitors?.recent ?? [])
      if (id > lastVisit)
        found.push({ at, port: now.visitors!.port, outcome: failure ? failedAs(failure) : 'answered' });
    lastVisit = now.visitors?.recent.at(-1)?.id ?? lastVisit;
    return found;
  };
}

const hasFailed = ({ outcome }: PortRequest): boolean => outcome !== 'answered';

function toPublishedPorts(requests: readonly PortRequest[], now: View, service: string): PortRequest[] {
  const ports = (serviceNamed(now, service)?.ports ?? []).map((each) => each.PublishedPort);
  return requests.filter(({ port }) => ports.includes(port));
}

export const requestsFailed = defineCheck('requests.failed', {
  description:
    'No request to a published port has failed or got a 5xx status. After one failure it can never hold again, so use `zero-downtime` of `service` for updates.',
  value: (is) => is.oneOf(0),
  goals: {
    noFailedRequests: text('{service}에 보낸 요청이 하나도 실패하지 않음', 'No request to {service} has failed'),
  },
  messages: {
    lost: text('{service}에 보낸 요청 {have}개가 실패했어요.', '{have} {have|request|requests} to {service} failed.'),
  },
  create: ({ goals, messages }, service) => ({
    goal: sentence(goals.noFailedRequests, { service }),
    begin: (start) => {
      const newRequests = followPortRequests(start, service);
      const failed: PortRequest[] = [];
      return ({ now }) => {
        failed.push(...newRequests(now).filter(hasFailed));
        const have = toPublishedPorts(failed, now, service).length;
        return have === 0 ? met : unmet(messages.lost, { service, have });
      };
    },
  }),
});

export const requestsRefused = defineCheck('requests.refused', {
  description: 'A request to a published port was refused while all tasks were running.',
  value: (is) => is.yes,
  goals: {
    refusedWhileRunning: text(
      '{service}의 태스크가 모두 실행 중인데도 요청이 거부됨',
      'A request to {service} was refused while all its tasks were running',
    ),
  },
  messages: {
    notRefused: text(
      '{service}의 태스크가 모두 실행 중일 때 거부된 요청이 아직 없어요.',
      'No request has been refused yet while all the {service} tasks were running.',
    ),
  },
  create: ({ goals, messages }, service) => ({
    goal: sentence(goals.refusedWhileRunning, { service }),
    begin: (start) => {
      const newRequests = followPortRequests(start, service);
      let happened = false;
      return ({ now }) => {
        const refused = toPublishedPorts(newRequests(now), now, service).some(({ outcome }) => outcome === 'refused');
        happened ||= refused && runningTasks(now, service).length >= serviceNamed(now, service)!.desired;
        return happened ? met : unmet(messages.notRefused, { service });
      };
    },
  }),
});

/** An update that replaces a service's tasks, with the rollback that may follow. */
interface Release {
  readonly startedAt: number;
  /** The start that the service's status reports. A manual rollback has its own, but it isn't a new attempt. */
  readonly reportedAt: number;
  /** Undefined while it is under way or paused. */
  readonly endedAt: number | undefined;
}

/** The latest release, given the one that was known before. */
function latest(known: Release | undefined, update: ServiceView['update'], now: number): Release | undefined {
  // The next change of the service clears the status, even one that replaces no task.
  if (update?.startedAt === undefined) return known && { ...known, endedAt: known.endedAt ?? now };
  const { state, message, startedAt, completedAt } = update;
  const continues = known && (startedAt === known.reportedAt || message === 'manually requested rollback');
  return {
    startedAt: continues ? known.startedAt : startedAt,
    reportedAt: startedAt,
    endedAt: state.endsWith('completed') ? (completedAt ?? known?.endedAt ?? now) : undefined,
  };
}

/** Judges the service's latest release in this step, with the requests to the proxy's published ports since its start. */
const watchRelease =
  (
    service: string,
    proxy: string,
    judge: (endedAt: number, requests: readonly PortRequest[], now: View) => Judgement,
  ): Predicate['begin'] =>
  (start) => {
    const earlier = serviceNamed(start, service)?.update?.startedAt;
    const newRequests = followPortRequests(start, proxy);
    let release: Release | undefined;
    let since: PortRequest[] = [];
    const judgeService = withService(service, ({ update }, now) => {
      release = latest(release, update?.startedAt === earlier ? undefined : update, now.clock.now);
      if (!release) return unmet(sharedMessages.notUpdated, { service });
      const { startedAt, endedAt = Infinity } = release;
      since = since.filter(({ at }) => at >= startedAt);
      return judge(endedAt, toPublishedPorts(since, now, proxy), now);
    });
    return ({ now }) => {
      since.push(...newRequests(now));
      return judgeService(now);
    };
  };

const proxyOption = (is: ValueTypes) =>
  is.optional(is.name, 'The service whose published ports receive the requests, if that is a proxy.');

export const zeroDowntime = defineCheck('service.zero-downtime', {
  description:
    "The step's latest update has ended, and requests sent since its start were answered without a single failure. Visitors count.",
  value: (is) => is.yes,
  options: (is) => ({
    'grace-period': is.optional(is.seconds, 'How long after the update a failure still counts. The default is `3s`.'),
    proxy: proxyOption(is),
  }),
  defaults: (service) => ({ 'grace-period': 3, proxy: service }),
  goals: {
    zeroDowntime: text('실패한 요청 없이 {service|을/를} 업데이트함', '{service} was updated without a failed request'),
  },
  messages: {
    lostInRelease: text(
      '{service|을/를} 업데이트하는 동안 요청 {have}개가 실패했어요. 원인을 고치고 다시 업데이트하세요. 이미지가 그대로라면 `--force`를 붙이세요.',
      '{have} {have|request|requests} failed while {service} was updating. Fix the cause, then update it again, with `--force` if the image stays the same.',
    ),
    watching: text(
      '업데이트가 끝났어요. 뒤늦게 실패하는 요청이 없는지 {n}초 더 지켜볼게요.',
      'The update has finished. Watching for late failures for {n} {n|more second|more seconds}.',
    ),
    untried: text(
      '{service}의 업데이트를 시작한 뒤로 응답을 받은 요청이 없어요.',
      "No request has been answered since {service}'s update began.",
    ),
  },
  create: ({ goals, messages }, service, _, { proxy, 'grace-period': gracePeriod }) => ({
    goal: sentence(goals.zeroDowntime, { service }),
    ...(gracePeriod > 0 && { measuresTime: true }),
    begin: watchRelease(service, proxy, (endedAt, requests, { clock }) => {
      // Requests that hang, or that a proxy sends to old tasks, fail late.
      const until = endedAt + gracePeriod * second;
      const have = requests.filter((each) => each.at <= until && hasFailed(each)).length;
      if (have > 0) return unmet(messages.lostInRelease, { service, have });
      if (endedAt === Infinity) return unmet(sharedMessages.releasing, { service });
      if (clock.now < until) return unmet(messages.watching, { n: Math.ceil((until - clock.now) / second) });
      return requests.some((each) => !hasFailed(each)) ? met : unmet(messages.untried, { service });
    }),
  }),
});

export const updatedUnderLoad = defineCheck('service.updated-under-load', {
  description: "A request was answered while the step's latest update was in progress.",
  value: (is) => is.yes,
  options: (is) => ({ proxy: proxyOption(is) }),
  defaults: (service) => ({ proxy: service }),
  goals: {
    updatedUnderLoad: text(
      '{service|을/를} 업데이트하는 동안 요청이 들어옴',
      'Requests came in while {service} was updating',
    ),
  },
  messages: {
    noLoad: text(
      '{service|을/를} 업데이트하는 동안 응답을 받은 요청이 없어요. 요청을 보내면서 업데이트하세요.',
      'No request was answered while {service} was updating. Keep sending requests during the update.',
    ),
  },
  create: ({ goals, messages }, service, _, { proxy }) => ({
    goal: sentence(goals.updatedUnderLoad, { service }),
    begin: watchRelease(service, proxy, (endedAt, requests) =>
      requests.some((each) => each.at <= endedAt && !hasFailed(each)) ? met : unmet(messages.noLoad, { service }),
    ),
  }),
});
