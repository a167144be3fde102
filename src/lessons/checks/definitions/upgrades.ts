import { text } from '../../../i18n/text.ts';
import type { NodeView, View } from '../../../lab/index.ts';
import { defineCheck } from '../define.ts';
import { met, sentence, unmet, type Judgement } from '../predicate.ts';
import { nodesOf, readyNodes } from '../shared/lookup.ts';
import { plain } from '../shared/sentences.ts';

/* Checks on upgrading and restoring a swarm. */

/** The view names a version of the engine only if it isn't this one. */
const usualEngine = '28.2.2';

const versionMessages = {
  oldEngine: text('{host}의 엔진이 아직 {have} 버전이에요.', '{host} is still running Engine {have}.'),
};

function judgeVersions({ hosts }: View, nodes: readonly NodeView[], want: string): Judgement {
  for (const { hostname: host, engineVersion: have = usualEngine } of nodes)
    if (have !== (want === 'latest' ? (hosts[host]?.latestEngine ?? usualEngine) : want))
      return unmet(versionMessages.oldEngine, { host, have });
  return met;
}

export const nodeEngineVersion = defineCheck('node.engine-version', {
  description: 'The node runs this Docker version, if it is Ready. `latest` is the newest that apt offers in the lab.',
  value: (is) => is.version,
  goals: {
    oneEngine: text('{host}의 엔진이 {want} 버전임', '{host} runs Engine {want}'),
    oneLatestEngine: text('{host}의 엔진이 새 버전임', '{host} runs the new engine'),
  },
  messages: versionMessages,
  create: ({ goals }, host, want) => ({
    goal: sentence(want === 'latest' ? goals.oneLatestEngine : goals.oneEngine, { host, want: plain(want) }),
    judge: (now) =>
      judgeVersions(
        now,
        readyNodes(now).filter(({ hostname }) => hostname === host),
        want,
      ),
  }),
});

export const swarmEngineVersion = defineCheck('swarm.engine-version', {
  description: 'Every Ready node runs this Docker version, or the `latest`.',
  value: (is) => is.version,
  options: (is) => ({ except: is.optional(is.hostList, 'Ignores these hosts.') }),
  goals: {
    allEngines: text('모든 노드의 엔진이 {want} 버전임', 'Every node runs Engine {want}'),
    otherEngines: text('나머지 노드의 엔진도 모두 {want} 버전임', 'All the other nodes run Engine {want} too'),
    allLatestEngines: text('모든 노드의 엔진이 새 버전임', 'Every node runs the new engine'),
    otherLatestEngines: text('나머지 노드의 엔진도 모두 새 버전임', 'All the other nodes run the new engine too'),
  },
  create: ({ goals }, want, { except }) => ({
    goal:
      want === 'latest'
        ? sentence(except ? goals.otherLatestEngines : goals.allLatestEngines, {})
        : sentence(except ? goals.otherEngines : goals.allEngines, { want: plain(want) }),
    judge: (now) => {
      // In the order of the hosts, which is that of the map.
      const hosts = Object.keys(now.hosts).filter((host) => !except?.includes(host));
      return judgeVersions(
        now,
        hosts.flatMap((host) => readyNodes(now).filter(({ hostname }) => hostname === host)),
        want,
      );
    },
  }),
});

export const stoppedManagers = defineCheck('swarm.stopped-managers', {
  description: "Docker isn't running on this many managers.",
  value: (is) => is.minimum,
  options: (is) => ({
    among: is.optional(is.hostList, 'The hosts to count. The default is those that are managers when the step begins.'),
  }),
  goals: { managersStopped: text('매니저 {n}대 이상의 엔진이 멈춤', 'Docker is stopped on {n} or more managers') },
  messages: {
    majority: text('아직 매니저의 과반이 실행 중이에요.', 'A majority of the managers are still running.'),
    tooFewStopped: text(
      '멈춘 매니저가 {have}대예요. {n}대여야 해요.',
      '{have} {have|manager is|managers are} stopped, and you need {n}.',
    ),
  },
  create: ({ goals, messages }, n, { among }) => ({
    goal: sentence(goals.managersStopped, { n }),
    begin: (start) => {
      const managers = among ?? nodesOf(start).flatMap(({ role, hostname }) => (role === 'manager' ? [hostname] : []));
      return ({ now }) => {
        const have = managers.filter((host) => now.hosts[host]?.engine !== 'running').length;
        if (have >= n) return met;
        return unmet(n === Math.ceil(managers.length / 2) ? messages.majority : messages.tooFewStopped, { have, n });
      };
    },
  }),
});
