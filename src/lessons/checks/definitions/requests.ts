import { text } from '../../../i18n/text.ts';
import type { RequestView } from '../../../lab/index.ts';
import { second } from '../../../lab/time.ts';
import { defineCheck } from '../define.ts';
import { met, sentence, unmet } from '../predicate.ts';
import { countOnHost, runningTasks, serviceNamed } from '../shared/lookup.ts';
import {
  collectFromRequests,
  entryHost,
  followAbandoned,
  followRequests,
  receiverOf,
  responderOf,
  senderOf,
  watchRequests,
} from '../shared/requests.ts';
import { missingService, sharedMessages, tooFewAnswered } from '../shared/sentences.ts';

/* Checks on which tasks have answered requests during the step, and with what. Visitors don't count. */

const senderDescription = "Counts only requests that this service's containers sent.";

export const requestsAnsweredBy = defineCheck('requests.answered-by', {
  description: 'This many different tasks have answered.',
  value: (is) => is.minimum,
  options: (is) => ({ from: is.optional(is.name, senderDescription) }),
  goals: {
    oneTaskAnswered: text('{service}의 태스크가 요청에 응답함', 'One of the {service} tasks has answered a request'),
    tasksAnswered: text('서로 다른 {service} 태스크 {n}개가 응답함', '{n} different {service} tasks have answered'),
    reachesByName: text('{service|이/가} {name|을/를} 이름으로 호출함', '{service} reaches {name} by name'),
    reachesTasks: text(
      '{service|이/가} 서로 다른 {name} 태스크 {n}개에서 응답을 받음',
      '{service} has reached {n} different {name} tasks',
    ),
  },
  messages: {
    notAsked: text(
      '{service}에서 {name|으로/로} 보낸 요청이 아직 없어요.',
      "{service} hasn't sent a request to {name} yet.",
    ),
    gotNoAnswer: text(
      '{service}에서 {name|으로/로} 요청을 보냈지만 응답이 없었어요.',
      "{service}'s request to {name} got no answer.",
    ),
  },
  create: ({ goals, messages }, name, n, { from: service }) => {
    if (service === undefined)
      return {
        goal: sentence(n === 1 ? goals.oneTaskAnswered : goals.tasksAnswered, { service: name, n }),
        begin: watchRequests((since, now) => {
          const { size } = new Set(since.filter((each) => responderOf(each, now) === name).map(({ taskId }) => taskId));
          return size >= n ? met : tooFewAnswered(name, size, n);
        }),
      };
    return {
      goal: sentence(n === 1 ? goals.reachesByName : goals.reachesTasks, { service, name, n }),
      begin: (start) => {
        const [newRequests, newlyAbandoned] = [followRequests(start), followAbandoned(start)];
        const tasks = new Set<string>();
        let failure = messages.notAsked;
        return ({ now }) => {
          const isAsked = (each: Pick<RequestView, 'from' | 'to'>): boolean =>
            each.to === name && senderOf(each, now) === service;
          for (const { outcome, taskId } of newRequests(now).filter(isAsked))
            if (outcome !== 'answered') failure = sharedMessages.unknown;
            else if (taskId) tasks.add(taskId);
          if (newlyAbandoned(now).some(isAsked)) failure = messages.gotNoAnswer;
          if (tasks.size >= n) return met;
          return tasks.size > 0 ? tooFewAnswered(name, tasks.size, n) : unmet(failure, { service, name });
        };
      },
    };
  },
});

export const requestsResponse = defineCheck('requests.response', {
  description:
    'The first line of a response contained this text. Without `from`, the task that sent it must still be running.',
  value: (is) => is.text,
  options: (is) => ({ from: is.optional(is.name, senderDescription) }),
  goals: {
    serves: text('{service}의 응답에 {text|이/가} 있음', '{service} answers with {text}'),
    received: text('{service|이/가} {name}에서 {text} 응답을 받음', '{service} has received {text} from {name}'),
  },
  messages: {
    notServed: text(
      '지금 실행 중인 {service} 태스크에서 아직 {have} 응답을 받지 못했어요.',
      'No running {service} task has answered with {have} yet.',
    ),
    notReceived: text(
      '{service|이/가} {name}에서 아직 {have} 응답을 받지 못했어요.',
      "{service} hasn't received {have} from {name} yet.",
    ),
  },
  create: ({ goals, messages }, name, part, { from: service }) => {
    if (service === undefined)
      return {
        goal: sentence(goals.serves, { service: name, text: part }),
        begin: collectFromRequests(
          (each, now) => responderOf(each, now) === name && each.answer?.includes(part) && each.taskId,
          (tasks, now) =>
            runningTasks(now, name).some(({ id }) => tasks.has(id))
              ? met
              : unmet(messages.notServed, { service: name, have: part }),
        ),
      };
    return {
      goal: sentence(goals.received, { service, name, text: part }),
      begin: collectFromRequests(
        (each, now) => each.to === name && senderOf(each, now) === service && each.answer?.includes(part) && part,
        (found) => (found.size > 0 ? met : unmet(messages.notReceived, { service, name, have: part })),
      ),
    };
  },
});

export const responsesDiffer = defineCheck('requests.responses-differ', {
  description: 'The latest responses of two tasks have different first lines.',
  value: (is) => is.yes,
  goals: {
    differentPages: text(
      '{service}의 두 태스크가 서로 다른 페이지로 응답함',
      'Two {service} tasks have returned different pages',
    ),
  },
  messages: {
    samePage: text(
      '{service}의 태스크가 모두 같은 페이지로 응답했어요.',
      'Every {service} task answered with the same page.',
    ),
  },
  create: ({ goals, messages }, service) => ({
    goal: sentence(goals.differentPages, { service }),
    begin: watchRequests((since, now) => {
      const pages = since.filter((each) => each.status === 200 && receiverOf(each, now) === service);
      const latest = new Map(pages.map(({ taskId, answer }) => [taskId, answer]));
      if (new Set(latest.values()).size > 1) return met;
      return latest.size > 1 ? unmet(messages.samePage, { service }) : tooFewAnswered(service, latest.size, 2);
    }),
  }),
});

export const throughRoutingMesh = defineCheck('requests.routing-mesh', {
  description: 'A request was answered through a node that runs none of the tasks.',
  value: (is) => is.yes,
  goals: {
    answeredThroughMesh: text(
      '태스크가 없는 노드를 거쳐 {service}의 응답을 받음',
      '{service} has answered through a node that has none of its tasks',
    ),
  },
  messages: {
    notThroughMesh: text(
      '{service} 태스크가 없는 노드를 거쳐 받은 응답이 아직 없어요.',
      "You haven't had a response through a node that runs no {service} task yet.",
    ),
  },
  create: ({ goals, messages }, service) => ({
    goal: sentence(goals.answeredThroughMesh, { service }),
    begin: collectFromRequests(
      (each, now) => {
        const entry = responderOf(each, now) === service && entryHost(each, now);
        return entry && countOnHost(now, service, entry) === 0 && entry;
      },
      (entries) => (entries.size > 0 ? met : unmet(messages.notThroughMesh, { service })),
    ),
  }),
});

export const everyTaskAnswered = defineCheck('requests.every-task', {
  description: 'Every running task has answered a request to its own address, as when Prometheus scrapes it.',
  value: (is) => is.yes,
  options: (is) => ({ from: is.required(is.name, senderDescription) }),
  goals: {
    scraped: text(
      '{monitor|이/가} {service}의 모든 태스크에서 메트릭을 수집함',
      '{monitor} scrapes metrics from every {service} task',
    ),
  },
  messages: {
    notMeasured: text(
      '{monitor|이/가} {service}의 태스크 {n}개 중 {have}개에서 메트릭을 수집했어요.',
      '{monitor} has scraped {have} of {n} {service} tasks.',
    ),
    noneMeasured: text(
      '{monitor|이/가} 아직 {service}의 메트릭을 수집하지 않았어요.',
      "{monitor} hasn't scraped any {service} task yet.",
    ),
  },
  create: ({ goals, messages }, service, _, { from: monitor }) => ({
    goal: sentence(goals.scraped, { monitor, service }),
    begin: collectFromRequests(
      (each, now) =>
        senderOf(each, now) === monitor && responderOf(each, now) === service && `${each.to} ${each.taskId}`,
      (pairs, now) => {
        if (!serviceNamed(now, service)) return missingService(now, service);
        const tasks = runningTasks(now, service).map(({ id }) => id);
        const asked = [...pairs].map((pair) => pair.split(' ')).filter(([, id = '']) => tasks.includes(id));
        // Several requests to the address that the tasks share don't count.
        const have = Math.min(new Set(asked.map(([to]) => to)).size, new Set(asked.map(([, id]) => id)).size);
        if (have > 0 && have >= tasks.length) return met;
        return unmet(have === 0 ? messages.noneMeasured : messages.notMeasured, {
          monitor,
          service,
          have,
          n: tasks.length,
        });
      },
    ),
  }),
});

export const alertFiring = defineCheck('service.alert-firing', {
  description: 'The service, a Prometheus, has shown this alert as firing, through its API or in the Browser pane.',
  value: (is) => is.name,
  goals: { alertFiring: text('{service}에서 {alert} 알림이 발생함', '{service} shows the alert {alert} as firing') },
  messages: {
    notFiring: text(
      '{service}에서 {have} 알림이 발생한 것을 아직 확인하지 못했어요.',
      "{service} hasn't reported {have} as firing yet.",
    ),
  },
  create: ({ goals, messages }, service, alert) => ({
    goal: sentence(goals.alertFiring, { service, alert }),
    begin: collectFromRequests(
      (each, now) =>
        responderOf(each, now) === service &&
        (each.firingAlerts?.includes(alert) === true ||
          [`"alertname":"${alert}"`, '"firing"'].every((part) => each.answer?.includes(part))) &&
        alert,
      (found) => (found.size > 0 ? met : unmet(messages.notFiring, { service, have: alert })),
    ),
  }),
});

export const connectionSurvives = defineCheck('service.connection-survives', {
  description: 'A connection that the service opened still worked after being idle for this long.',
  value: (is) => is.seconds,
  goals: {
    survivesIdle: text(
      '{service}의 연결이 {n}분 동안 트래픽이 없어도 유지됨',
      'A connection from {service} survives {n} {n|minute|minutes} without traffic',
    ),
  },
  messages: {
    notReused: text(
      '{service|이/가} {n}분 동안 유휴 상태였던 연결을 다시 쓴 적이 아직 없어요.',
      "{service} hasn't yet reused a connection that was idle for {n} {n|minute|minutes}.",
    ),
  },
  create: ({ goals, messages }, service, seconds) => ({
    goal: sentence(goals.survivesIdle, { service, n: Number((seconds / 60).toFixed(2)) }),
    measuresTime: true,
    begin: watchRequests((since, now) => {
      const own = since.filter((each) => senderOf(each, now) === service);
      const survived = own.some(({ at, from, outcome }, i) => {
        const before = own.slice(0, i).findLast((each) => each.from === from);
        return outcome === 'answered' && before?.outcome === 'answered' && at - before.at >= seconds * second;
      });
      return survived ? met : unmet(messages.notReused, { service, n: Number((seconds / 60).toFixed(2)) });
    }),
  }),
});
