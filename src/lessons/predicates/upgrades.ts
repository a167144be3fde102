import type { View } from '../../lab/index.ts';
import { say } from '../../i18n/text.ts';
import { isReady, runningTasks } from './lookup.ts';
import { upgradeMessages } from './messages/upgrades.ts';
import { met, stateless, unmet, type Predicate } from './predicate.ts';

/* Checks on upgrading and restoring a swarm. */

/** The view gives a node's engine version only if it is not this one. */
export const latestEngine = '28.2.2';

/**
 * The Ready nodes of these hosts have this engine version.
 * @param others whether these are the remaining hosts of the lab rather than all of them, which changes the words
 */
export function upgraded(want: string, others: boolean, ...hosts: readonly string[]): Predicate {
  const words =
    hosts.length === 1 ? upgradeMessages.oneEngine : others ? upgradeMessages.otherEngines : upgradeMessages.allEngines;
  const check = stateless(`engine(${hosts.join()})=${want}`, (now) => {
    const nodes = Object.values(now.swarm?.nodes ?? {}).filter(({ state }) => state === 'ready');
    for (const H of hosts) {
      const node = nodes.find(({ hostname }) => hostname === H);
      const have = node?.engineVersion ?? latestEngine;
      if (node && have !== want) return unmet(upgradeMessages.oldEngine, { H, have });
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
        return n === Math.ceil(managers.length / 2)
          ? unmet(upgradeMessages.majority)
          : unmet(upgradeMessages.stopped, { have, n });
      };
    },
  };
}

/** Exactly `n` tasks of the service run on Ready nodes. For a while, a restored swarm lists tasks of lost nodes as running. */
export function alive(S: string, n: number): Predicate {
  const check = stateless(`alive(${S},${n})`, (now) => {
    const have = runningTasks(now, S).filter(({ nodeId }) => isReady(now, nodeId)).length;
    return have === n ? met : unmet(upgradeMessages.notAlive, { S, have, n });
  });
  return { ...check, words: say(n === 1 ? upgradeMessages.oneAlive : upgradeMessages.alive, { S, n }) };
}
