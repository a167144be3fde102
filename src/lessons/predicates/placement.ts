import type { View } from '../../lab/index.ts';
import { openNodes, serviceNamed, spread } from './lookup.ts';
import { messages } from './messages.ts';
import { compare, met, stateless, unmet, type Comparison, type Predicate } from './predicate.ts';
import { wrongCountOnHost } from './shortfalls.ts';

/** The nodes that can get new tasks, beginning with the one that runs the fewest of the service's. */
function byLoad(now: View, S: string): { host: string; count: number }[] {
  const counts = spread(now, S);
  return openNodes(now)
    .map(({ hostname }) => ({ host: hostname, count: counts.get(hostname) ?? 0 }))
    .sort((a, b) => a.count - b.count);
}

/** Compares how many of the service's tasks run on a host. */
export function on(S: string, host: string, operator: Comparison, k: number): Predicate {
  return stateless(`on(${S},${host})${operator}${k}`, (now) => {
    const have = spread(now, S).get(host) ?? 0;
    if (compare(have, operator, k)) return met;
    return serviceNamed(now, S) ? wrongCountOnHost(S, host, have, operator, k) : unmet(messages.missing, { S });
  });
}

/** At least `k` of the service's tasks run on each node that can get new tasks. */
export function each(S: string, k: number): Predicate {
  return stateless(`each(${S})>=${k}`, (now) => {
    if (!serviceNamed(now, S)) return unmet(messages.missing, { S });
    const [least] = byLoad(now, S);
    return least && least.count < k ? wrongCountOnHost(S, least.host, least.count, '>=', k) : met;
  });
}

/** The service's tasks are spread evenly: the numbers of any two nodes that can get new tasks differ by at most one. */
export function even(S: string): Predicate {
  return stateless(`even(${S})`, (now) => {
    if (!serviceNamed(now, S)) return unmet(messages.missing, { S });
    const nodes = byLoad(now, S);
    const [least, most] = [nodes[0], nodes.at(-1)];
    if (!least || !most || most.count - least.count <= 1) return met;
    return unmet(messages.spread, { S, H: most.host, have: most.count, name: least.host, k: least.count });
  });
}
