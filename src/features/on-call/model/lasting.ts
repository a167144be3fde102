import { second } from '../../../emulator/sim/time.ts';
import type { Probe, ProbeResult, View } from '../../../lab/index.ts';
import type { Text } from '../../../i18n/text.ts';
import { runningTasks, serviceNamed } from '../../../lessons/checks/shared/lookup.ts';
import { polled } from '../../../lessons/checks/shared/polling.ts';
import { met, unmet, type Predicate, type Judgement } from '../../../lessons/checks/predicate.ts';
import { condition } from '../../../lessons/run/tracker.ts';
import type { App } from './app.ts';
import { manager, workers } from './names.ts';
import { stoppedNeighbors, type Neighbors } from './neighbors.ts';
import { healthySeconds } from './timing.ts';

/*
 * Tests a repair in a copy of the lab. The site has no visitors for a while, then serves them for a few minutes, and then
 * every task is replaced. Every node has to take part, because tasks that have only moved away from a broken node would
 * hide the cause.
 */

/** Longer than the load balancer remembers an idle connection. */
const quietSeconds = 20 * 60;
const waitingSeconds = 180;
const updateSeconds = 150;
/** Requests may fail for this long after the update. Without a health check, Swarm doesn't wait for a task that starts slowly. */
const startingSeconds = 35;

const messages = {
  testing: {
    en: 'Testing your repair in a copy of your cluster…',
    ko: '재발하지 않는지 클러스터 사본에서 확인하고 있어요…',
  },
  returns: {
    en: 'Not yet. In a copy of your cluster, requests failed again after 20 quiet minutes and 3 busy ones.',
    ko: '아직이에요. 클러스터 사본에서 요청 없이 20분, 요청을 받으며 3분을 기다렸더니 다시 실패했어요.',
  },
  stuck: {
    en: "Not yet. In a copy of your cluster, `docker service update --force` couldn't replace every task.",
    ko: '아직이에요. 클러스터 사본에서 `docker service update --force`를 실행했더니 교체되지 않는 태스크가 있었어요.',
  },
  breaks: {
    en: 'Not yet. In a copy of your cluster, the outage came back after `docker service update --force`.',
    ko: '아직이에요. 클러스터 사본에서 `docker service update --force`를 실행했더니 장애가 재발했어요.',
  },
  drained: {
    en: 'Not yet. In a copy of your cluster, the outage came back once {host} took tasks again. Draining or pausing a node only hides its problem.',
    ko: '아직이에요. 클러스터 사본에서 {host} 노드를 다시 활성화했더니 장애가 재발했어요. 드레인이나 일시 정지는 노드의 문제를 가릴 뿐이에요.',
  },
  avoided: {
    en: "Not yet. In a copy of your cluster, {service} couldn't run a task on {host}. Every node has to be able to run it.",
    ko: '아직이에요. 클러스터 사본에서 확인해 보니 {host}에서는 {service} 태스크가 실행되지 않아요. 어느 노드에서든 실행할 수 있어야 해요.',
  },
  bypassed: {
    en: 'Not yet. Users have to reach port {port} through {service}, as they did before the outage.',
    ko: '아직이에요. 장애 전처럼 {port}번 포트로 온 요청은 {service|이/가} 받아야 해요.',
  },
  starved: {
    en: 'Not yet. In a copy of your cluster, a task of {service} was stuck in the state `New`.',
    ko: '아직이에요. 클러스터 사본에서 {service} 태스크 하나가 `New` 상태에서 넘어가지 못했어요.',
  },
  harms: {
    en: 'Not yet. Another team needs {name} running again. To see how it was started, use `history` on {host}.',
    ko: '아직이에요. 다른 팀이 쓰는 {name} 실행이 멈췄어요. 어떻게 시작했는지는 {host}의 `history`에 남아 있어요.',
  },
  harmsBoth: {
    en: 'Not yet. Another team needs both running again. To see how they were started, use `history` on {host} and {other}.',
    ko: '아직이에요. 다른 팀이 쓰는데 둘 다 멈췄어요. 어떻게 시작했는지는 {host}, {other}의 `history`에 남아 있어요.',
  },
} as const satisfies Readonly<Record<string, Text>>;

const hosts = [manager, ...workers];

/** The scheduler prefers a node that has no task of the service, so two more tasks reach every node that can take one. */
const spread = (service: string): string =>
  [
    `nodes=$(docker service ps -f desired-state=running --format '{{.Node}}' ${service})`,
    `[ $(echo "$nodes" | sort -u | grep -c .) -ge ${hosts.length} ] || docker service scale -d ${service}=$(($(echo "$nodes" | wc -l) + 2))`,
  ].join('; ');

/** @param web the service that every node must be able to run; undefined if nodes may be left out */
function trialOf(database: string, others: readonly string[], web: string | undefined): Probe {
  const update = `timeout ${updateSeconds} docker service update -q --force`;
  const command = [
    `sleep ${waitingSeconds}`,
    // The learner may have made another node the manager.
    `for host in ${workers.join(' ')}; do docker node ls || export DOCKER_HOST=ssh://$host; done`,
    ...(web ? ['docker node ls -q | xargs -n 1 docker node update --availability active'] : []),
    `${update} ${database}`,
    `for service in ${others.join(' ')}; do ${update} $service & done`,
    'wait',
    ...(web ? [spread(web)] : []),
    `sleep ${startingSeconds + healthySeconds}`,
  ].join('; ');
  const trial = { after: healthySeconds * second, skip: quietSeconds * second, timeout: 600 * second };
  return { type: 'command', host: manager, command, trial };
}

/** What is still wrong with the cluster at the end of a test, although the users are served. */
function remainingHarm({ name: stack, services, port }: App, view: View): Judgement | undefined {
  const [web, entry] = [`${stack}_${services.web}`, `${stack}_${services.proxy ?? services.web}`];
  // Otherwise anything with the proxy's name would do in its place.
  if (!serviceNamed(view, entry)?.ports.some(({ PublishedPort }) => PublishedPort === port))
    return unmet(messages.bypassed, { service: entry, port });
  const running = runningTasks(view, web).map(({ containerId = '' }) => view.containers[containerId]?.host);
  const host = hosts.find((name) => !running.includes(name));
  if (host) return unmet(messages.avoided, { service: web, host });
  // A restart can hand the last address of a full network to the application, and leave another task without one.
  const starved = Object.values(view.swarm?.tasks ?? {}).find(
    ({ state, desiredState, since }) =>
      state === 'new' && desiredState === 'running' && since < view.clock.now - healthySeconds * second,
  );
  return starved && unmet(messages.starved, { service: starved.serviceName });
}

/**
 * @param conditions what must hold now, and again at the end of the test
 * @param needsEveryNode false to grade an older attempt by the rules that it was made under
 */
export function repairLasts(
  app: App,
  neighbors: Neighbors,
  conditions: readonly Predicate[],
  needsEveryNode: boolean,
): Predicate {
  const services = Object.keys(app.tasks).map((key) => `${app.name}_${key}`);
  const database = `${app.name}_${app.services.db}`;
  const web = needsEveryNode ? `${app.name}_${app.services.web}` : undefined;
  const probe = trialOf(
    database,
    services.filter((name) => name !== database),
    web,
  );
  const checks = conditions.map(condition);
  const isHealthy = (view: View): boolean => checks.every((holds) => holds(view));

  function judge({ began, view }: NonNullable<ProbeResult['trial']>, now: View): Judgement {
    const updated = began + waitingSeconds * second;
    const waiting = view.traffic?.periods.filter(({ from }) => from > began && from + 5 * second < updated) ?? [];
    if (waiting.some(({ failed }) => failed > 0)) return unmet(messages.returns);
    if (!isHealthy(view)) {
      const nodes = Object.values(now.swarm?.nodes ?? {});
      const idle = nodes.find(({ state, availability }) => state === 'ready' && availability !== 'active');
      return idle ? unmet(messages.drained, { host: idle.hostname }) : unmet(messages.breaks);
    }
    const harm = needsEveryNode && remainingHarm(app, view);
    if (harm) return harm;
    const [stopped, other] = stoppedNeighbors(neighbors, view);
    if (stopped)
      return other ? unmet(messages.harmsBoth, { ...stopped, other: other.host }) : unmet(messages.harms, stopped);
    const tasks = services.flatMap((name) => runningTasks(view, name));
    return tasks.some(({ createdAt }) => createdAt < began) ? unmet(messages.stuck) : met;
  }

  return {
    name: `lasts(${app.name})`,
    ...polled(probe),
    begin:
      () =>
      ({ now, resultOf }) => {
        if (!isHealthy(now)) return { met: false };
        const trial = resultOf?.(probe)?.trial;
        return trial ? judge(trial, now) : unmet(messages.testing);
      },
  };
}
