import { text } from '../../../i18n/text.ts';
import type { View } from '../../../lab/index.ts';
import { browserName } from '../../../lab/traffic/browser-name.ts';
import { defineCheck } from '../define.ts';
import { met, sentence, unmet } from '../predicate.ts';
import { hostOf, readyNodes, runningTasks } from '../shared/lookup.ts';
import { polled } from '../shared/polling.ts';
import { entryHost, watchRequests } from '../shared/requests.ts';
import { withService } from '../shared/sentences.ts';

/* Checks on published ports, and on the requests that were sent to them during the step. */

export const servicePublish = defineCheck('service.publish', {
  description: 'The service publishes this port and no other, or no port at all.',
  value: (is) => is.either(is.oneOf('none'), is.portMapping),
  options: (is) => ({
    'publish-mode': is.optional(is.oneOf('ingress', 'host'), 'How the port is published. The default is `ingress`.'),
  }),
  defaults: () => ({ 'publish-mode': 'ingress' as string }),
  goals: {
    noPorts: text('{service|이/가} 포트를 공개하지 않음', "{service} doesn't publish any ports"),
    published: text('{service|이/가} {port} 포트를 공개함', '{service} publishes port {port}'),
    publishedOnHost: text(
      '{service|이/가} {port} 포트를 `host` 모드로 공개함',
      '{service} publishes port {port} in `host` mode',
    ),
  },
  messages: {
    noPorts: text('{service|이/가} 아직 포트를 공개하지 않았어요.', "{service} doesn't publish a port yet."),
    ports: text(
      '{service}의 포트가 {have|으로/로} 공개돼 있어요. {want|이어야/여야} 해요.',
      '{service} publishes {have}, but it should publish {want}.',
    ),
    portMode: text(
      '{service}의 포트가 {have} 모드로 공개돼 있어요. {want} 모드여야 해요.',
      '{service} publishes its port in {have} mode, but it should use {want} mode.',
    ),
    morePorts: text('{service|이/가} 아직 {have} 포트를 공개하고 있어요.', '{service} still publishes {have}.'),
  },
  create: ({ goals, messages }, service, want, { 'publish-mode': mode }) => ({
    goal: sentence(want === 'none' ? goals.noPorts : mode === 'host' ? goals.publishedOnHost : goals.published, {
      service,
      port: want,
    }),
    judge: withService(service, ({ ports }) => {
      const others = ports
        .map((each) => ({
          pair: `${each.PublishedPort ?? 0}:${each.TargetPort ?? 0}`,
          mode: each.PublishMode ?? 'ingress',
        }))
        .filter((each) => each.pair !== want || each.mode !== mode);
      const have = others.map(({ pair }) => pair).join(', ');
      if (ports.length === 0 && want !== 'none') return unmet(messages.noPorts, { service });
      if (!others[0]) return met;
      if (want === 'none' || others.length < ports.length) return unmet(messages.morePorts, { service, have });
      if (have === want) return unmet(messages.portMode, { service, have: others[0].mode, want: mode });
      return unmet(messages.ports, { service, have, want });
    }),
  }),
});

const areConnected = ({ hosts }: View, one: string, other: string): boolean =>
  !hosts[one]?.cutFrom.includes(other) && !hosts[other]?.cutFrom.includes(one);

export const serviceProtocol = defineCheck('service.protocol', {
  description: 'Every port that the service publishes uses this protocol.',
  value: (is) => is.oneOf('tcp', 'udp'),
  goals: { protocol: text('{service|이/가} {want} 포트만 공개함', '{service} only publishes {want} ports') },
  messages: {
    otherProtocol: text(
      '{service}의 {port}번 포트가 {have|으로/로} 공개돼 있어요. {want|이어야/여야} 해요.',
      '{service} publishes port {port} for {have}, but it should be {want}.',
    ),
  },
  create: ({ goals, messages }, service, want) => ({
    goal: sentence(goals.protocol, { service, want }),
    judge: withService(service, ({ ports }) => {
      const other = ports.find(({ Protocol = 'tcp' }) => Protocol !== want);
      if (!other) return met;
      return unmet(messages.otherProtocol, {
        service,
        port: other.PublishedPort ?? 0,
        have: other.Protocol ?? 'tcp',
        want,
      });
    }),
  }),
});

export const serviceReachableOn = defineCheck('service.reachable-on', {
  description:
    'Every Ready node answers requests to this published port. They are sent in a copy of the lab. With `seen`, `never`, `for` or `after`, only the tasks and the links between hosts count.',
  value: (is) => is.port,
  goals: {
    portAlwaysAnswers: text(
      '어느 노드로 요청해도 {port}번 포트가 항상 응답함',
      'Port {port} responds reliably on every node',
    ),
  },
  messages: {
    notPublished: text('{port}번 포트가 아직 공개되지 않았어요.', "Port {port} isn't published yet."),
    someUnanswered: text(
      '{port}번 포트로 보낸 요청 중 일부가 응답을 받지 못해요.',
      'Some requests to port {port} get no response.',
    ),
    noNodeAnswers: text(
      '{port}번 포트는 공개돼 있지만, 모든 노드에서 요청이 실패해요.',
      'Port {port} is published, but requests to it fail on every node.',
    ),
    notRequested: text(
      '다른 조건이 모두 맞으면 {port}번 포트로 요청을 보내서 확인해요.',
      'Port {port} will be tested once everything else is in place.',
    ),
  },
  create: ({ goals, messages }, service, port) => {
    const probe = { type: 'port', port } as const;
    const infer = withService(service, ({ ports }, now) => {
      const published = ports.find(({ PublishedPort }) => PublishedPort === port);
      if (!published) return unmet(messages.notPublished, { port });
      const tasks = runningTasks(now, service);
      const answers = readyNodes(now).every(({ id, hostname }) =>
        published.PublishMode === 'host'
          ? tasks.some(({ nodeId }) => nodeId === id)
          : tasks.every((task) => areConnected(now, hostname, hostOf(now, task) ?? '')),
      );
      return answers && tasks.length > 0 ? met : unmet(messages.someUnanswered, { port });
    });
    return {
      goal: sentence(goals.portAlwaysAnswers, { port }),
      ...polled(probe),
      isProbeOptional: true,
      begin:
        () =>
        ({ now, resultOf }) => {
          // The view shows some faults at once, and a probe only a moment later.
          const inferred = infer(now);
          if (!inferred.met || !resultOf) return inferred;
          const failing = resultOf(probe)?.failingHosts;
          if (!failing) return { ...unmet(messages.notRequested, { port }), waitsForOthers: true };
          const nodes = readyNodes(now);
          const count = nodes.filter(({ hostname }) => failing.includes(hostname)).length;
          return count === 0
            ? met
            : unmet(count < nodes.length ? messages.someUnanswered : messages.noNodeAnswers, { port });
        },
    };
  },
});

export const portAnswered = defineCheck('port.answered', {
  description: 'This many requests to the port of a host were answered.',
  value: (is) => is.minimum,
  options: (is) => ({ host: is.optional(is.host, 'Counts only requests to this host.') }),
  goals: {
    portAnsweredOnce: text('{port}번 포트에서 응답을 받음', 'Port {port} has answered a request'),
    portAnswered: text('{port}번 포트에서 응답을 {n}개 이상 받음', 'Port {port} has answered {n} requests'),
    answeredOnce: text('{address}에서 응답을 받음', '{address} has answered a request'),
    answered: text('{address}에서 응답을 {n}개 이상 받음', '{address} has answered {n} requests'),
  },
  messages: {
    answered: text(
      '{host}의 {port}번 포트에서 받은 응답이 {have}개예요. {n}개가 필요해요.',
      "You've had {have} {have|response|responses} from port {port} on {host}, and you need {n}.",
    ),
    notAnswered: text(
      '{host}의 {port}번 포트에서 받은 응답이 아직 없어요.',
      "You haven't had a response from port {port} on {host} yet.",
    ),
    answeredAt: text(
      '{port}번 포트에서 받은 응답이 {have}개예요. {n}개가 필요해요.',
      "You've had {have} {have|response|responses} from port {port}, and you need {n}.",
    ),
    notAnsweredAt: text(
      '{port}번 포트에서 받은 응답이 아직 없어요.',
      "You haven't had a response from port {port} yet.",
    ),
  },
  create: ({ goals, messages }, port, n, { host }) => {
    const [once, often, none, tooFew] = host
      ? [goals.answeredOnce, goals.answered, messages.notAnswered, messages.answered]
      : [goals.portAnsweredOnce, goals.portAnswered, messages.notAnsweredAt, messages.answeredAt];
    return {
      goal: sentence(n === 1 ? once : often, { port, n, address: `${host}:${port}` }),
      begin: watchRequests((since, now) => {
        const answered = since.filter((each) => each.port === port && each.outcome === 'answered');
        const have = answered
          .map((each) => entryHost(each, now))
          .filter((entry) => entry && entry === (host ?? entry)).length;
        return have >= n ? met : unmet(have === 0 ? none : tooFew, { host: host ?? '', port, have, n });
      }),
    };
  },
});

export const portStatus = defineCheck('port.status', {
  description: 'A request was answered with status 200.',
  value: (is) => is.oneOf(200),
  goals: { portWorks: text('{port}번 포트가 상태 코드 200으로 응답함', 'Port {port} answers with status 200') },
  messages: {
    notWorking: text(
      '{port}번 포트에서 200 응답을 아직 받지 못했어요.',
      "Port {port} hasn't returned a 200 response yet.",
    ),
  },
  create: ({ goals, messages }, port, status) => ({
    goal: sentence(goals.portWorks, { port }),
    begin: watchRequests((since) =>
      since.some((each) => each.port === port && each.status === status) ? met : unmet(messages.notWorking, { port }),
    ),
  }),
});

export const openedInBrowser = defineCheck('port.opened-in-browser', {
  description: "A page on the port was opened in the lab's browser, which runs the page's scripts.",
  value: (is) => is.yes,
  goals: {
    openedInBrowser: text('브라우저에서 {port}번 포트의 페이지를 열어 봄', "You've opened port {port} in the browser"),
  },
  messages: {
    notViewed: text(
      '{port}번 포트의 페이지를 아직 브라우저에서 열지 않았어요.',
      "You haven't opened port {port} in the browser yet.",
    ),
  },
  create: ({ goals, messages }, port) => ({
    goal: sentence(goals.openedInBrowser, { port }),
    begin: watchRequests((since) =>
      since.some((each) => each.from === browserName && each.port === port && each.status === 200)
        ? met
        : unmet(messages.notViewed, { port }),
    ),
  }),
});

export const portVisitors = defineCheck('port.visitors', {
  description: "The latest request of the port's [visitors](lessons.md#visitors) was answered, or has failed.",
  value: (is) => is.oneOf('served', 'failing'),
  goals: {
    visitorsServed: text('방문자가 {port}번 포트에서 응답을 받음', 'Visitors get answers on port {port}'),
    visitorsFailing: text('{port}번 포트로 온 방문자의 요청이 실패함', "Visitors' requests to port {port} fail"),
  },
  messages: {
    visitorsNotServed: text(
      '방문자가 {port}번 포트에서 응답을 받지 못하고 있어요.',
      'Visitors get no answer on port {port}.',
    ),
    visitorsNotFailing: text('방문자의 요청이 아직 실패하지 않았어요.', "Visitors' requests aren't failing yet."),
  },
  create: ({ goals, messages }, port, want) => ({
    goal: sentence(want === 'served' ? goals.visitorsServed : goals.visitorsFailing, { port }),
    judge: ({ visitors }) => {
      const latest = visitors?.port === port ? visitors.recent.at(-1) : undefined;
      if (want === 'failing') return latest?.failure ? met : unmet(messages.visitorsNotFailing, {});
      return latest && !latest.failure ? met : unmet(messages.visitorsNotServed, { port });
    },
  }),
});
