import { text } from '../../../i18n/text.ts';
import type { ContainerView } from '../../../lab/index.ts';
import { hasSameLetters } from '../../../text/nearest.ts';
import { defineCheck } from '../define.ts';
import { met, sentence, unmet } from '../predicate.ts';
import { runningContainers } from '../shared/lookup.ts';
import { hasLine, hostInfo } from '../shared/real-swarm.ts';

/* Checks on a machine, whether or not it is in a swarm. */

export const hostPower = defineCheck('host.power', {
  description: 'The host is switched off.',
  value: (is) => is.oneOf('off'),
  goals: { poweredOff: text('{host}의 전원이 꺼져 있음', '{host} is powered off') },
  messages: { powered: text('{host}의 전원이 아직 켜져 있어요.', '{host} is still powered on.') },
  create: ({ goals, messages }, host) => ({
    goal: sentence(goals.poweredOff, { host }),
    judge: (now) => (now.hosts[host]?.powered === false ? met : unmet(messages.powered, { host })),
  }),
});

export const hostEngine = defineCheck('host.engine', {
  description: 'The host is on, and Docker is running, was stopped or is waiting for `docker swarm unlock`.',
  value: (is) => is.oneOf('running', 'stopped', 'locked'),
  goals: {
    engineRunning: text('{host}의 엔진이 실행 중', 'The engine on {host} is running'),
    engineStopped: text('{host}의 전원은 켜 두고 엔진만 중지함', '{host} is on, but its engine is stopped'),
    locked: text('{host|이/가} 잠금 해제를 기다림', '{host} is waiting to be unlocked'),
  },
  messages: {
    engineRuns: text('{host}의 엔진을 아직 중지하지 않았어요.', "You haven't stopped the engine on {host} yet."),
    engineNotRunning: text('{host}의 엔진이 실행 중이 아니에요.', "The engine on {host} isn't running."),
    notLocked: text('{host|은/는} 잠겨 있지 않아요.', "{host} isn't locked."),
  },
  create: ({ goals, messages }, host, want) => {
    if (want === 'running')
      return {
        goal: sentence(goals.engineRunning, { host }),
        judge: (now) => (now.hosts[host]?.engine === 'running' ? met : unmet(messages.engineNotRunning, { host })),
        onRealSwarm: hasLine(hostInfo(host, '{{.Name}}'), host),
      };
    if (want === 'locked')
      return {
        goal: sentence(goals.locked, { host }),
        judge: (now) => (now.hosts[host]?.swarm.state === 'locked' ? met : unmet(messages.notLocked, { host })),
        onRealSwarm: hasLine(hostInfo(host, '{{.Swarm.LocalNodeState}}'), 'locked'),
      };
    return {
      goal: sentence(goals.engineStopped, { host }),
      begin: () => {
        // After a power cut, a host runs for a moment before its engine starts.
        let isBooting = false;
        return ({ now }) => {
          const { powered = false, engine } = now.hosts[host] ?? {};
          isBooting = !powered || (isBooting && engine !== 'running');
          return engine === 'stopped' && !isBooting ? met : unmet(messages.engineRuns, { host });
        };
      },
    };
  },
});

export const hostDiskFull = defineCheck('host.disk-full', {
  description: "The host's disk has free space.",
  value: (is) => is.no,
  goals: { diskSpace: text('{host}의 디스크에 빈 공간이 있음', '{host} has free disk space') },
  messages: { diskFull: text('{host}의 디스크가 아직 가득 차 있어요.', 'The disk on {host} is still full.') },
  create: ({ goals, messages }, host) => ({
    goal: sentence(goals.diskSpace, { host }),
    judge: (now) => (now.faults.fullDisks.includes(host) ? unmet(messages.diskFull, { host }) : met),
  }),
});

export const containerHost = defineCheck('container.host', {
  description: 'The container is running on this host.',
  value: (is) => is.host,
  goals: {
    containerExists: text(
      '{host}에서 {container} 컨테이너가 실행 중',
      'The container {container} is running on {host}',
    ),
  },
  messages: {
    noContainer: text(
      '{host}에서 실행 중인 {container} 컨테이너가 없어요.',
      'No container named {container} is running on {host}.',
    ),
    containerElsewhere: text(
      '{container} 컨테이너가 {host|이/가} 아니라 {have}에서 실행 중이에요.',
      '{container} is running on {have}, not on {host}.',
    ),
    containerMisnamed: text(
      '컨테이너 이름이 {have|이에요/예요}. {container|이어야/여야} 해요.',
      'The container is named {have}, but it should be {container}.',
    ),
    containerStopped: text(
      '{container} 컨테이너가 멈춰 있어요. 로그에서 이유를 찾아보세요.',
      'The container {container} has stopped. Its logs may say why.',
    ),
    containerEnded: text(
      '{container} 컨테이너가 멈춰 있어요. 같은 이름으로 다시 띄우려면 먼저 {typed} 명령으로 지우세요.',
      'The container {container} has stopped. Remove it with {typed} before you run another with that name.',
    ),
  },
  create: ({ goals, messages }, container, host) => ({
    goal: sentence(goals.containerExists, { container, host }),
    judge: (now) => {
      const isIt = (each: ContainerView): boolean => each.host === host && each.name === container;
      const running = runningContainers(now);
      if (running.some(isIt)) return met;
      const stopped = Object.values(now.containers).find((each) => isIt(each) && each.state === 'exited');
      // After a clean exit, as with Ctrl+C, there's no error to look for.
      if (stopped?.exitCode === 0)
        return unmet(messages.containerEnded, { container, typed: `docker rm -f ${container}` });
      if (stopped) return unmet(messages.containerStopped, { host, container });
      const misnamed = running.find((each) => each.host === host && hasSameLetters(each.name, container));
      if (misnamed) return unmet(messages.containerMisnamed, { container, have: misnamed.name });
      const elsewhere = running.find(({ name }) => name === container);
      if (elsewhere) return unmet(messages.containerElsewhere, { host, container, have: elsewhere.host });
      return unmet(messages.noContainer, { host, container });
    },
  }),
});
