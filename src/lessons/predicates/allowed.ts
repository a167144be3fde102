import { allows } from '../../lab/rules/constraints.ts';
import type { NodeView, ServiceView, View } from '../../lab/index.ts';
import { runningTasks, serviceNamed } from './lookup.ts';
import { messages } from './messages.ts';
import { met, stateless, unmet, type Predicate } from './predicate.ts';

/* Checks on the nodes that a service's constraints allow. */

/** The nodes that the service's constraints allow. */
export function allowedNodes(now: View, service: ServiceView): NodeView[] {
  const constraints = service.spec.TaskTemplate.Placement?.Constraints;
  return Object.values(now.swarm?.nodes ?? {}).filter((node) => allows(constraints, node));
}

/**
 * The service's own constraints, whatever they are, allow only nodes that satisfy this one. Tasks that run there by
 * chance, or because the other nodes take no tasks at present, do not count.
 * @param constraint such as `node.role==manager`
 */
export function only(S: string, constraint: string): Predicate {
  return stateless(`only(${S},${constraint})`, (now) => {
    const service = serviceNamed(now, S);
    if (!service) return unmet(messages.missing, { S });
    const other = allowedNodes(now, service).find((node) => !allows([constraint], node));
    return other ? unmet(messages.alsoAllowed, { S, H: other.hostname }) : met;
  });
}

/** The service runs, and its constraints no longer allow a node on which it ran as the step began. */
export function evicted(S: string): Predicate {
  return {
    name: `evicted(${S})`,
    begin: (start) => {
      const before = runningTasks(start, S).map(({ nodeId }) => nodeId);
      return ({ now }) => {
        const service = serviceNamed(now, S);
        if (!service) return unmet(messages.missing, { S });
        return allowedNodes(now, service).some(({ id }) => before.includes(id))
          ? unmet(messages.stillAllowed, { S })
          : met;
      };
    },
  };
}
