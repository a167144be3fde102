import { diff } from '../../lab/view/patch.ts';
import type { View } from '../../lab/index.ts';
import { serviceNamed, tasksOf } from './lookup.ts';
import { messages } from './messages.ts';
import { met, stateless, unmet, type Predicate } from './predicate.ts';
import { conv } from './services.ts';

/* Checks on stacks: how many services are up, and which of them share a network. */

/** At least `n` services of a stack have converged. */
export function up(stack: string, n: number): Predicate {
  return stateless(`up(${stack},${n})`, (now) => {
    const names = Object.values(now.swarm?.services ?? {}).map(({ name }) => name);
    const have = names.filter(
      (name) => name.startsWith(`${stack}_`) && conv(name).begin(now)({ now, answers: new Map() }).met,
    ).length;
    return have >= n ? met : unmet(have === 0 ? messages.noneUp : messages.up, { V: stack, n, have });
  });
}

/** The service publishes no port. */
export function closed(S: string): Predicate {
  return stateless(`closed(${S})`, (now) => {
    const service = serviceNamed(now, S);
    if (!service) return unmet(messages.missing, { S });
    const have = service.ports.map((each) => `${each.PublishedPort ?? 0}:${each.TargetPort ?? 0}`).join(', ');
    return have === '' ? met : unmet(messages.morePorts, { S, have });
  });
}

/**
 * The name of a network on which two services can reach each other; undefined when there is none. The ingress network does
 * not count: it only carries requests to published ports.
 */
export function common(now: View, one: string, other: string): string | undefined {
  const networksOf = (S: string): Set<string> =>
    new Set(
      tasksOf(now, S)
        .filter(({ desiredState }) => desiredState === 'running')
        .flatMap(({ networks }) => networks.map(({ networkId }) => networkId)),
    );
  const others = networksOf(other);
  return [...networksOf(one)]
    .map((id) => now.swarm?.networks[id])
    .find((network) => network && !network.ingress && others.has(network.id))?.name;
}

/** Two services share a network or, with `apart`, share none. */
function sharedNetwork(S: string, name: string, apart: boolean): Predicate {
  return stateless(`${apart ? 'apart' : 'together'}(${S},${name})`, (now) => {
    for (const each of [S, name]) if (!serviceNamed(now, each)) return unmet(messages.missing, { S: each });
    const N = common(now, S, name);
    if (apart) return N === undefined ? met : unmet(messages.together, { S, name, N });
    return N === undefined ? unmet(messages.apart, { S, name }) : met;
  });
}

/** Two services share a network. */
export const together = (S: string, name: string): Predicate => sharedNetwork(S, name, false);
/** Two services share no network. */
export const apart = (S: string, name: string): Predicate => sharedNetwork(S, name, true);

/** The service was updated or deployed again since the step began, even without a change. */
export function redeployed(S: string): Predicate {
  return {
    name: `redeployed(${S})`,
    begin: (start) => {
      const before = serviceNamed(start, S)?.specVersion;
      return ({ now }) => {
        const version = serviceNamed(now, S)?.specVersion;
        return version !== undefined && version !== before ? met : unmet(messages.notDeployed, { S });
      };
    },
  };
}

/**
 * The service was deployed again since the step began, and the last deployment changed nothing: the service matches its
 * file.
 */
export function unaltered(S: string): Predicate {
  return {
    name: `unaltered(${S})`,
    begin: (start) => {
      const again = redeployed(S).begin(start);
      return (moment) => {
        const service = serviceNamed(moment.now, S);
        const verdict = again(moment);
        if (!service || !verdict.met) return verdict;
        return diff(service.previousSpec, service.spec).length === 0 ? met : unmet(messages.altered, { S });
      };
    },
  };
}

/** The field that a rollback of the service would change now: its image, its number of replicas, or neither. */
export function undone(S: string, now: View): 'image' | 'replicas' | 'nothing' {
  const service = serviceNamed(now, S);
  const [spec, previous] = [service?.spec, service?.previousSpec];
  if (!spec || !previous) return 'nothing';
  if (spec.TaskTemplate.ContainerSpec?.Image !== previous.TaskTemplate.ContainerSpec?.Image) return 'image';
  return spec.Mode.Replicated?.Replicas === previous.Mode.Replicated?.Replicas ? 'nothing' : 'replicas';
}

/** How many more managers can fail before the swarm loses its quorum. */
export function spare(now: View): number {
  const managers = Object.values(now.swarm?.nodes ?? {}).filter(({ role }) => role === 'manager');
  const reachable = managers.filter(({ reachability }) => reachability === 'reachable').length;
  return Math.max(0, reachable - Math.floor(managers.length / 2) - 1);
}
