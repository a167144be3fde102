import type { NodeView, View } from '../../lab/index.ts';
import { say } from '../../i18n/text.ts';
import { nodeOf } from './lookup.ts';
import { messages } from './messages.ts';
import { terms } from './messages/terms.ts';
import { compare, met, stateless, unmet, type Comparison, type Predicate } from './predicate.ts';
import { wantedCount } from './shortfalls.ts';

/** The host is a manager or worker of the swarm. */
export function role(H: string, wanted: 'manager' | 'worker'): Predicate {
  return stateless(`role(${H},${wanted})`, (now) => {
    const own = now.hosts[H]?.swarm;
    const actual = own?.state === 'active' ? (own.manager ? 'manager' : 'worker') : undefined;
    if (actual === wanted) return met;
    if (actual) return unmet(messages.otherRole, { H, have: terms[actual], r: terms[wanted] });
    const [only, ...others] = Object.values(now.swarm?.nodes ?? {});
    // `docker swarm init` ran on the wrong host.
    if (wanted === 'manager' && only && others.length === 0 && only.hostname !== H)
      return unmet(messages.ledByOther, { H, holder: only.hostname });
    return unmet(now.swarm && wanted === 'worker' ? messages.noNode : messages.role, { H, r: terms[wanted] });
  });
}

/** There is a swarm: at least one manager answers. */
export const swarm: Predicate = stateless('swarm', (now) => (now.swarm ? met : unmet(messages.noSwarm)));

/** Properties of a node, by their column in `docker node ls`. */
const nodeFields = {
  STATUS: (node: NodeView) => node.state,
  AVAILABILITY: (node: NodeView) => node.availability,
} as const;

/** Docker's tables print states with a capital. */
const asListed = (state: string): string => state.charAt(0).toUpperCase() + state.slice(1);

/** A node's state (`ready`, `down` …) or availability (`active`, `pause`, `drain`). */
export function node(H: string, what: keyof typeof nodeFields, want: string): Predicate {
  return stateless(`node(${H},${want})`, (now) => {
    const found = nodeOf(now, H);
    if (!found) return unmet(messages.noNode, { H });
    const have = nodeFields[what](found);
    if (have === want) return met;
    const values = { H, what: terms.availability, have: asListed(have), want: asListed(want) };
    return unmet(what === 'STATUS' ? messages.status : messages.node, values);
  });
}

/** The node has a label with this value. */
export function label(H: string, key: string, want: string): Predicate {
  return stateless(`node(${H},label ${key}=${want})`, (now) => {
    const found = nodeOf(now, H);
    if (!found) return unmet(messages.noNode, { H });
    const have = found.labels[key];
    if (have === undefined) return unmet(messages.noLabel, { H, want: `${key}=${want}` });
    const what = say(terms.labelNamed, { key });
    return have === want ? met : unmet(messages.node, { H, what, have, want });
  });
}

const nodesOf = (now: View): readonly NodeView[] => Object.values(now.swarm?.nodes ?? {});

/** Exactly `n` nodes are Ready. */
export function ready(n: number): Predicate {
  return stateless(`ready=${n}`, (now) => {
    const have = nodesOf(now).filter((each) => each.state === 'ready').length;
    return have === n ? met : unmet(messages.ready, { have, n });
  });
}

/** Compares the number of reachable managers with `n`. */
export function managers(n: number, operator: Comparison = '='): Predicate {
  return stateless(`mgrs${operator}${n}`, (now) => {
    const all = nodesOf(now).filter((each) => each.role === 'manager');
    const r = all.filter((each) => each.reachability === 'reachable').length;
    if (compare(r, operator, n)) return met;
    const want = wantedCount(operator, n, '대');
    return unmet(r === all.length ? messages.managerCount : messages.managers, { have: all.length, r, want });
  });
}

/**
 * The predicate holds, and not only because the managers have yet to notice that a node has stopped or left. It keeps its name
 * and words.
 */
export function confirmed(predicate: Predicate): Predicate {
  return {
    ...predicate,
    begin: (start) => {
      const judge = predicate.begin(start);
      return (moment) => {
        const verdict = judge(moment);
        const gone = nodesOf(moment.now).find(({ id, hostname, state, reachability }) => {
          const host = moment.now.hosts[hostname];
          const isThere = host?.powered && host.engine === 'running' && host.swarm.nodeId === id;
          return !isThere && (state === 'ready' || reachability === 'reachable');
        });
        return verdict.met && gone ? unmet(messages.unnoticed, { H: gone.hostname }) : verdict;
      };
    },
  };
}

/** The swarm has a leader. */
export const leader: Predicate = stateless('leader', (now) => (now.swarm?.leader ? met : unmet(messages.noLeader)));

/** The swarm has no leader. */
export const noLeader: Predicate = stateless('!leader', (now) => (now.swarm?.leader ? unmet(messages.leader) : met));

/** The swarm's leader is another host. */
export function otherLeader(H: string): Predicate {
  return stateless(`leader!=${H}`, ({ swarm: has }) => {
    const host = has?.nodes[has.leader ?? '']?.hostname;
    if (host === undefined) return unmet(messages.noLeader);
    return host === H ? unmet(messages.sameLeader, { H }) : met;
  });
}

/** The host's engine is locked: it waits for `docker swarm unlock`. */
export function locked(H: string): Predicate {
  return stateless(`locked(${H})`, (now) =>
    now.hosts[H]?.swarm.state === 'locked' ? met : unmet(messages.notLocked, { H }),
  );
}

/** The host has no power. */
export function off(H: string): Predicate {
  return stateless(`off(${H})`, (now) => (now.hosts[H]?.powered === false ? met : unmet(messages.powered, { H })));
}

/** The host's engine was stopped, and not by a power cut: after one, a host runs for a moment before its engine starts. */
export function halted(H: string): Predicate {
  return {
    name: `halted(${H})`,
    begin: () => {
      let cutOff = false;
      return ({ now }) => {
        const { powered = false, engine } = now.hosts[H] ?? {};
        if (!powered) cutOff = true;
        else if (engine === 'running') cutOff = false;
        return powered && engine === 'stopped' && !cutOff ? met : unmet(messages.engineRuns, { H });
      };
    },
  };
}
