import { second } from '../../../emulator/sim/time.ts';
import type { Probe, ProbeResult, View } from '../../../lab/index.ts';
import type { Text } from '../../../lessons/model/text.ts';
import { runningTasks } from '../../../lessons/predicates/lookup.ts';
import { StepPolling } from '../../../lessons/predicates/polling.ts';
import { met, unmet, type Predicate, type Verdict } from '../../../lessons/predicates/predicate.ts';
import { condition } from '../../../lessons/run/tracker.ts';
import type { App } from './app.ts';
import { manager, workers } from './names.ts';
import { stoppedNeighbors, type Neighbors } from './neighbors.ts';
import { healthySeconds } from './timing.ts';

/*
 * Tests a repair in a copy of the lab. The site has no visitors for a while, then serves them for a few minutes, and then
 * every task is replaced.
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
  harms: {
    en: 'Not yet. Another team needs {name} running again. To see how it was started, use `history` on {host}.',
    ko: '아직이에요. 다른 팀이 쓰는 {name} 실행이 멈췄어요. 어떻게 시작했는지는 {host}의 `history`에 남아 있어요.',
  },
  harmsBoth: {
    en: 'Not yet. Another team needs both running again. To see how they were started, use `history` on {host} and {other}.',
    ko: '아직이에요. 다른 팀이 쓰는데 둘 다 멈췄어요. 어떻게 시작했는지는 {host}, {other}의 `history`에 남아 있어요.',
  },
} as const satisfies Readonly<Record<string, Text>>;

function trialOf(database: string, others: readonly string[]): Probe {
  const update = `timeout ${updateSeconds} docker service update -q --force`;
  const command = [
    `sleep ${waitingSeconds}`,
    // The learner may have made another node the manager.
    `for host in ${workers.join(' ')}; do docker node ls || export DOCKER_HOST=ssh://$host; done`,
    `${update} ${database}`,
    `for service in ${others.join(' ')}; do ${update} $service & done`,
    'wait',
    `sleep ${startingSeconds + healthySeconds}`,
  ].join('; ');
  const trial = { after: healthySeconds * second, skip: quietSeconds * second, timeout: 600 * second };
  return { type: 'command', host: manager, command, trial };
}

/** @param conditions what must hold now, and again at the end of the test */
export function repairLasts(app: App, neighbors: Neighbors, conditions: readonly Predicate[]): Predicate {
  const services = Object.keys(app.tasks).map((key) => `${app.name}_${key}`);
  const database = `${app.name}_${app.services.db}`;
  const probe = trialOf(
    database,
    services.filter((name) => name !== database),
  );
  const checks = conditions.map(condition);
  const isHealthy = (view: View): boolean => checks.every((holds) => holds(view));

  function judge({ began, view }: NonNullable<ProbeResult['trial']>): Verdict {
    const updated = began + waitingSeconds * second;
    const waiting = view.traffic?.periods.filter(({ from }) => from > began && from + 5 * second < updated) ?? [];
    if (waiting.some(({ failed }) => failed > 0)) return unmet(messages.returns);
    if (!isHealthy(view)) return unmet(messages.breaks);
    const [stopped, other] = stoppedNeighbors(neighbors, view);
    if (stopped)
      return other ? unmet(messages.harmsBoth, { ...stopped, other: other.host }) : unmet(messages.harms, stopped);
    const tasks = services.flatMap((name) => runningTasks(view, name));
    return tasks.some(({ createdAt }) => createdAt < began) ? unmet(messages.stuck) : met;
  }

  return {
    name: `lasts(${app.name})`,
    probe,
    createPolling: (...parts) => new StepPolling(...parts),
    begin:
      () =>
      ({ now, resultOf }) => {
        if (!isHealthy(now)) return { met: false };
        const trial = resultOf?.(probe)?.trial;
        return trial ? judge(trial) : unmet(messages.testing);
      },
  };
}
