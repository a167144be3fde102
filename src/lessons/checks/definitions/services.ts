import { text } from '../../../i18n/text.ts';
import { second } from '../../../lab/time.ts';
import { defineCheck } from '../define.ts';
import { met, sentence, unmet } from '../predicate.ts';
import { convergence, convergenceMessages } from '../shared/convergence.ts';
import { serviceNamed, servicesOf, tasksOf } from '../shared/lookup.ts';
import { countRunning, hasConverged, hasLine, lacksLine, listServices } from '../shared/real-swarm.ts';
import { missingService, sharedMessages, withService } from '../shared/sentences.ts';
import { tasksRunning } from './tasks.ts';

/* Checks on whether a service exists and has converged. */

export const serviceExists = defineCheck('service.exists', {
  description: 'The service exists, or does not.',
  value: (is) => is.flag,
  goals: {
    serviceExists: text('{service} 서비스가 있음', '{service} exists'),
    serviceGone: text('{service} 서비스를 지움', '{service} has been removed'),
  },
  messages: { present: text('{service} 서비스가 아직 있어요.', 'The {service} service still exists.') },
  create: ({ goals, messages }, service, exists) => ({
    goal: sentence(exists ? goals.serviceExists : goals.serviceGone, { service }),
    judge: (now) => {
      if (!!serviceNamed(now, service) === exists) return met;
      return exists ? missingService(now, service) : unmet(messages.present, { service });
    },
    onRealSwarm: (exists ? hasLine : lacksLine)(listServices('{{.Name}}'), `^${service}$`),
  }),
});

export const serviceAlone = defineCheck('service', {
  description: 'It exists.',
  create: (_, service) => serviceExists(service, true),
});

export const serviceRunning = defineCheck('service.running', {
  description:
    'With a number or `all`, the service has converged: its tasks run with its current spec and no update is in progress. A comparison only counts running tasks.',
  value: (is) => is.either(is.oneOf('all'), is.count),
  goals: {
    converged: text('{service}의 태스크가 모두 실행 중', 'All {service} tasks are running'),
    convergedAt: text('{service}의 태스크 {n}개가 실행 중', '{service} is running {n} {n|task|tasks}'),
  },
  messages: convergenceMessages,
  create: ({ goals }, service, wanted) => {
    if (wanted !== 'all' && wanted[0] !== '=') return tasksRunning(service, wanted);
    const n = wanted === 'all' ? undefined : wanted[1];
    return {
      goal: n === undefined ? sentence(goals.converged, { service }) : sentence(goals.convergedAt, { service, n }),
      judge: withService(service, (found, now) => convergence(found, now, n)),
      onRealSwarm: hasConverged(service, n),
    };
  },
});

export const serviceMinReplicas = defineCheck('service.min-replicas', {
  description: 'The service has converged with at least this many tasks.',
  value: (is) => is.minimum,
  goals: {
    oneRunning: text(
      '{service}의 태스크가 1개 이상이고 모두 실행 중',
      '{service} has at least 1 task, and all its tasks are running',
    ),
    enoughRunning: text(
      '{service}의 태스크가 {n}개 이상이고 모두 실행 중',
      '{service} has at least {n} {n|task|tasks}, all running',
    ),
  },
  messages: {
    tooFew: text(
      '{service}의 태스크가 {have}개로 설정돼 있어요. {n}개 이상이어야 해요.',
      '{service} is set to run {have} {have|task|tasks}, but it should run at least {n}.',
    ),
  },
  create: ({ goals, messages }, service, n) => ({
    goal: sentence(n === 1 ? goals.oneRunning : goals.enoughRunning, { service, n }),
    judge: withService(service, (found, now) =>
      found.desired < n ? unmet(messages.tooFew, { service, have: found.desired, n }) : convergence(found, now),
    ),
    onRealSwarm: `${hasConverged(service)} && ${countRunning(service, ['>=', n])}`,
  }),
});

export const serviceStableFor = defineCheck('service.stable-for', {
  description: 'The service has stayed converged for this long.',
  value: (is) => is.seconds,
  goals: {
    stable: text('{service|이/가} {n}초 동안 멈추지 않고 실행됨', '{service} stays up for {n} {n|second|seconds}'),
  },
  messages: {
    stable: text(
      '{service|이/가} 떴어요. 계속 실행되는지 {n}초 더 지켜볼게요.',
      '{service} is up, and has to stay up for {n} {n|more second|more seconds}.',
    ),
  },
  create: ({ goals, messages }, service, seconds) => ({
    goal: sentence(goals.stable, { service, n: seconds }),
    measuresTime: true,
    begin: () => {
      let since: number | undefined;
      return ({ now }) => {
        const judgement = withService(service, convergence)(now);
        since = judgement.met ? (since ?? now.clock.now) : undefined;
        if (since === undefined) return judgement;
        const held = Math.floor((now.clock.now - since) / second);
        return held >= seconds ? met : unmet(messages.stable, { service, n: Math.ceil(seconds - held) });
      };
    },
    onRealSwarm: { command: hasConverged(service), lasting: seconds },
  }),
});

export const serviceScaledToZero = defineCheck('service.scaled-to-zero', {
  description: 'The service is scaled to 0 and its last task has stopped.',
  value: (is) => is.yes,
  goals: {
    scaledToZero: text('{service}의 태스크가 0개로 줄어 모두 끝남', '{service} is scaled to 0 and has stopped'),
  },
  create: ({ goals }, service) => ({
    goal: sentence(goals.scaledToZero, { service }),
    judge: withService(service, ({ desired }, now) => {
      if (desired > 0) return unmet(sharedMessages.desired, { service, have: desired, n: 0 });
      const isRunning = tasksOf(now, service).some(({ state }) => state === 'running');
      return isRunning ? unmet(sharedMessages.alive, { service }) : met;
    }),
  }),
});

export const serviceMode = defineCheck('service.mode', {
  description: "The service's mode.",
  value: (is) => is.oneOf('replicated', 'global', 'replicated-job', 'global-job'),
  goals: { mode: text('{service|이/가} {mode} 모드로 실행됨', '{service} runs in {mode} mode') },
  messages: {
    mode: text(
      '{service|은/는} {have} 모드예요. {want} 모드여야 해요.',
      '{service} is in {have} mode, but it should be {want}.',
    ),
  },
  create: ({ goals, messages }, service, want) => ({
    goal: sentence(goals.mode, { service, mode: want }),
    judge: withService(service, ({ mode: have }) =>
      have === want ? met : unmet(messages.mode, { service, have, want }),
    ),
  }),
});

export const servicesKept = defineCheck('swarm.services-kept', {
  description: 'No service that existed when the step began was removed, not even to be created again.',
  value: (is) => is.yes,
  goals: { servicesKept: text('원래 있던 서비스를 지우지 않음', 'No service was removed') },
  messages: {
    recreated: text(
      '{service|을/를} 지우고 새로 만들었어요. 실행 취소를 누르고 원래 있던 서비스를 고쳐 보세요.',
      '{service} was removed and recreated. Press Undo and repair the original instead.',
    ),
    removed: text(
      '{service|을/를} 지웠어요. 실행 취소를 누르고 그 서비스를 고쳐 보세요.',
      '{service} was removed. Press Undo and repair it instead.',
    ),
  },
  create: ({ goals, messages }) => ({
    goal: sentence(goals.servicesKept),
    begin:
      (start) =>
      ({ now }) => {
        const service = servicesOf(start).find(({ id }) => !now.swarm?.services[id])?.name;
        if (service === undefined) return met;
        return unmet(serviceNamed(now, service) ? messages.recreated : messages.removed, { service });
      },
  }),
});
