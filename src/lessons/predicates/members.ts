import { isReady, nodeOf } from './lookup.ts';
import { messages } from './messages.ts';
import { met, stateless, unmet, type Predicate } from './predicate.ts';

/* Checks on a host's entries in the list of nodes. */

/** `docker node ls` has `n` rows with the host's name. */
export function rows(H: string, n: number): Predicate {
  return stateless(`rows(${H})=${n}`, (now) => {
    const have = Object.values(now.swarm?.nodes ?? {}).filter((each) => each.hostname === H).length;
    if (have === n) return met;
    return unmet(n === 0 ? messages.stillListed : have === 0 ? messages.notListed : messages.rows, { H, have, n });
  });
}

/** The host has left the swarm and joined it as a new node since the step began. */
export function renewed(H: string): Predicate {
  return {
    name: `renewed(${H})`,
    begin: (start) => {
      const before = nodeOf(start, H)?.id;
      return ({ now }) => {
        const id = now.hosts[H]?.swarm.nodeId;
        return id !== undefined && id !== before && isReady(now, id) ? met : unmet(messages.sameNode, { H });
      };
    },
  };
}

/** No task runs on the host's node, and none is supposed to. */
export function idle(H: string): Predicate {
  return stateless(`idle(${H})`, (now) => {
    const id = nodeOf(now, H)?.id;
    const have = Object.values(now.swarm?.tasks ?? {}).filter(
      (task) => task.nodeId === id && (task.state === 'running' || task.desiredState === 'running'),
    ).length;
    return have === 0 ? met : unmet(messages.busy, { H, have });
  });
}
