import { text } from '../../../i18n/text.ts';
import type { ContainerView, View } from '../../../lab/index.ts';
import { defineCheck } from '../define.ts';
import { met, sentence, unmet } from '../predicate.ts';
import { hostOf, runningContainersOf, runningTasks, serviceNamed, stillRuns } from '../shared/lookup.ts';
import { countLines, countRunning, listTasks } from '../shared/real-swarm.ts';
import { followRequests, isToItself } from '../shared/requests.ts';
import { withService } from '../shared/sentences.ts';

/* Checks on health checks and their results. */

export const tasksHealthy = defineCheck('tasks.healthy', {
  description: 'This many running tasks pass their health check.',
  value: (is) => is.minimum,
  goals: {
    oneHealthy: text('{service}의 태스크가 헬스 체크를 통과함', '{service} has a healthy task'),
    healthy: text('{service}의 태스크 {n}개 이상이 헬스 체크를 통과함', '{service} has at least {n} healthy tasks'),
  },
  messages: {
    healthy: text(
      '헬스 체크를 통과한 {service} 태스크가 {have}개예요. {n}개가 필요해요.',
      '{have} {service} {have|task is|tasks are} healthy, and you need {n}.',
    ),
    noneHealthy: text('헬스 체크를 통과한 {service} 태스크가 아직 없어요.', 'No {service} task is healthy yet.'),
  },
  create: ({ goals, messages }, service, n) => ({
    goal: sentence(n === 1 ? goals.oneHealthy : goals.healthy, { service, n }),
    judge: withService(service, (_, now) => {
      const containers = runningTasks(now, service).map(({ containerId = '' }) => now.containers[containerId]);
      const have = containers.filter((each) => each?.health === 'healthy').length;
      return have >= n ? met : unmet(have === 0 ? messages.noneHealthy : messages.healthy, { service, n, have });
    }),
    // A task with a health check is only Running while it is healthy.
    onRealSwarm: countRunning(service, ['>=', n]),
  }),
});

/** Running containers only: the engine also reports containers as unhealthy after it has stopped them for another reason. */
const unhealthyContainers = (now: View, service: string): ContainerView[] =>
  runningContainersOf(now, service).filter(({ health }) => health === 'unhealthy');

export const tasksUnhealthy = defineCheck('tasks.unhealthy', {
  description: 'This many tasks have turned unhealthy and stopped during the step.',
  value: (is) => is.minimum,
  goals: {
    oneUnhealthyReplaced: text(
      '헬스 체크에 실패한 {service} 태스크가 교체됨',
      'An unhealthy {service} task was replaced',
    ),
    unhealthyReplaced: text(
      '헬스 체크에 실패한 {service} 태스크 {n}개 이상이 교체됨',
      'At least {n} unhealthy {service} tasks were replaced',
    ),
  },
  messages: {
    tooFewReplaced: text(
      '헬스 체크에 실패해서 교체된 {service} 태스크가 {have}개예요. {n}개가 필요해요.',
      '{have} unhealthy {service} {have|task has|tasks have} been replaced, and you need {n}.',
    ),
    noneReplaced: text(
      '헬스 체크에 실패해서 교체된 {service} 태스크가 아직 없어요.',
      'No unhealthy {service} task has been replaced yet.',
    ),
  },
  create: ({ goals, messages }, service, n) => ({
    goal: sentence(n === 1 ? goals.oneUnhealthyReplaced : goals.unhealthyReplaced, { service, n }),
    begin: (start) => {
      const before = new Set(unhealthyContainers(start, service).map(({ id }) => id));
      const unhealthyTasks = new Set<string | undefined>();
      return ({ now }) => {
        for (const { id, taskId } of unhealthyContainers(now, service)) if (!before.has(id)) unhealthyTasks.add(taskId);
        const have = unhealthyTasks.size - runningTasks(now, service).filter(({ id }) => unhealthyTasks.has(id)).length;
        return have >= n
          ? met
          : unmet(have === 0 ? messages.noneReplaced : messages.tooFewReplaced, { service, have, n });
      };
    },
    // The task list doesn't say that a health check ended a task, so any ended task of the current image counts.
    onRealSwarm: countLines(
      `docker service ps --no-trunc --format '{{.Image}} {{.CurrentState}}' ${service} | grep -F "$(${listTasks(service, '{{.Image}}')} | head -1) "`,
      ' (Complete|Failed)',
      ['>=', n],
    ),
  }),
});

export const tasksReplacedOn = defineCheck('tasks.replaced-on', {
  description:
    "The tasks that ran on this node when the step began have stopped. Learners aren't told which node it is.",
  value: (is) => is.host,
  goals: { faultyReplaced: text('고장 난 {service} 태스크가 교체됨', 'The faulty {service} task has been replaced') },
  messages: {
    faultyRunning: text(
      '고장 난 {service} 태스크가 아직 실행 중이에요.',
      'The faulty {service} task is still running.',
    ),
  },
  create: ({ goals, messages }, service, host) => ({
    goal: sentence(goals.faultyReplaced, { service }),
    begin: (start) => {
      const before = runningTasks(start, service).filter((task) => hostOf(start, task) === host);
      return ({ now }) =>
        before.some((task) => stillRuns(now, task)) ? unmet(messages.faultyRunning, { service }) : met;
    },
  }),
});

/** Ways to end a health check so that it always succeeds. */
const cannotFail = /(?:^|\|\||;)\s*(?:true|:|exit 0|echo\b[^;|&]*)\s*$/;

export const serviceHealthCheck = defineCheck('service.health-check', {
  description:
    "The health check has reached the task's own server, at this path if you give one, and would fail without an answer.",
  value: (is) => is.either(is.yes, is.path),
  goals: {
    healthCheck: text('헬스 체크가 {service}의 서버를 확인함', '{service} has a health check that tests its server'),
    healthCheckPath: text('{service}의 헬스 체크가 {path} 경로를 확인함', "{service}'s health check requests {path}"),
  },
  messages: {
    unprobed: text(
      '{service}의 서버가 응답하는지 확인하는 헬스 체크가 아직 없어요.',
      '{service} has no working health check that tests its server yet.',
    ),
    probeUnanswered: text(
      '{service}의 헬스 체크가 아직 서버의 응답을 받지 못했어요. 앱이 컨테이너 안에서 쓰는 포트로 요청하는지 확인하세요.',
      "{service}'s health check hasn't had an answer from its server yet. It has to call the port that the app listens on in its container.",
    ),
    cannotFail: text(
      '{service}의 헬스 체크는 서버가 응답하지 않아도 항상 통과해요.',
      "{service}'s health check would pass even if its server didn't answer.",
    ),
    otherPath: text(
      '{service}의 헬스 체크가 {path} 경로를 확인하지 않아요.',
      "{service}'s health check doesn't request {path}.",
    ),
  },
  create: ({ goals, messages }, service, path) => ({
    goal: path === true ? sentence(goals.healthCheck, { service }) : sentence(goals.healthCheckPath, { service, path }),
    begin: (start) => {
      const newRequests = followRequests(start);
      /** The commands that have got an answer. */
      const answered = new Set<string>();
      return ({ now }) => {
        const command = serviceNamed(now, service)
          ?.spec.TaskTemplate.ContainerSpec?.Healthcheck?.Test?.slice(1)
          .join(' ');
        for (const { from } of newRequests(now).filter((each) => isToItself(each) && each.outcome === 'answered')) {
          const task = now.swarm?.tasks[now.containers[from]?.taskId ?? ''];
          if (task?.serviceName === service && task.upToDate && command) answered.add(command);
        }
        if (!command || !answered.has(command))
          return unmet(/\b(wget|curl|nc)\b/.test(command ?? '') ? messages.probeUnanswered : messages.unprobed, {
            service,
          });
        if (cannotFail.test(command)) return unmet(messages.cannotFail, { service });
        // The view doesn't have the paths of requests, so look for the path in the command.
        if (path === true || command.split(/[\s'"]/).some((word) => word.endsWith(path))) return met;
        return unmet(messages.otherPath, { service, path });
      };
    },
  }),
});
