import type { View } from '../../lab/index.ts';
import { say, text } from '../model/text.ts';
import { isReady, runningTasks } from './lookup.ts';
import { met, stateless, unmet, type Predicate } from './predicate.ts';

/* Checks on upgrading and restoring a swarm. Their messages are here because every lesson loads `messages.ts`. */

const texts = {
  oneEngine: text('`{H}`의 엔진이 {want} 버전임', '`{H}` runs Engine {want}'),
  allEngines: text('모든 노드의 엔진이 {want} 버전임', 'Every node runs Engine {want}'),
  otherEngines: text('나머지 노드의 엔진도 모두 {want} 버전임', 'All the other nodes run Engine {want} too'),
  oldEngine: text('{H}의 엔진이 아직 {have} 버전이에요.', '{H} is still running Engine {have}.'),
  majority: text('아직 매니저의 과반이 실행 중이에요.', 'A majority of the managers are still running.'),
  stopped: text(
    '멈춘 매니저가 {have}대예요. {n}대여야 해요.',
    '{have|manager is/managers are} stopped, and you need {n}.',
  ),
  alive: text('`Ready`인 노드에서 `{S}`의 태스크 {n}개가 실행 중', '`{S}` is running {n} tasks on `Ready` nodes'),
  oneAlive: text('`Ready`인 노드에서 `{S}`의 태스크 1개가 실행 중', '`{S}` is running 1 task on a `Ready` node'),
  notAlive: text(
    '`Ready`인 노드에서 {S}의 태스크 {have}개가 실행 중이에요. {n}개여야 해요.',
    '{S} is running {have|task/tasks} on `Ready` nodes, but it should run {n}.',
  ),
};

/** The view gives a node's engine version only if it is not this one. */
export const latestEngine = '28.2.2';

/**
 * The Ready nodes of these hosts have this engine version.
 * @param others whether these are the remaining hosts of the lab rather than all of them, which changes the words
 */
export function upgraded(want: string, others: boolean, ...hosts: readonly string[]): Predicate {
  const words = hosts.length === 1 ? texts.oneEngine : others ? texts.otherEngines : texts.allEngines;
  const check = stateless(`engine(${hosts.join()})=${want}`, (now) => {
    const nodes = Object.values(now.swarm?.nodes ?? {}).filter(({ state }) => state === 'ready');
    for (const H of hosts) {
      const node = nodes.find(({ hostname }) => hostname === H);
      const have = node?.engineVersion ?? latestEngine;
      if (node && have !== want) return unmet(texts.oldEngine, { H, have });
    }
    return met;
  });
  return { ...check, words: say(words, { H: hosts.join(), want }) };
}

const managerHosts = (view: View): string[] =>
  Object.values(view.swarm?.nodes ?? {}).flatMap(({ role, hostname }) => (role === 'manager' ? [hostname] : []));

/**
 * The engines of at least `n` managers are not running.
 * @param hosts the managers' hosts; by default those that are managers as the step begins
 */
export function stoppedManagers(n: number, ...hosts: readonly string[]): Predicate {
  return {
    name: `stopped(managers)>=${n}`,
    begin: (start) => {
      const managers = hosts.length > 0 ? hosts : managerHosts(start);
      return ({ now }) => {
        const have = managers.filter((name) => now.hosts[name]?.engine !== 'running').length;
        if (have >= n) return met;
        return n === Math.ceil(managers.length / 2) ? unmet(texts.majority) : unmet(texts.stopped, { have, n });
      };
    },
  };
}

/** Exactly `n` tasks of the service run on Ready nodes. For a while, a restored swarm lists tasks of lost nodes as running. */
export function alive(S: string, n: number): Predicate {
  const check = stateless(`alive(${S},${n})`, (now) => {
    const have = runningTasks(now, S).filter(({ nodeId }) => isReady(now, nodeId)).length;
    return have === n ? met : unmet(texts.notAlive, { S, have, n });
  });
  return { ...check, words: say(n === 1 ? texts.oneAlive : texts.alive, { S, n }) };
}
