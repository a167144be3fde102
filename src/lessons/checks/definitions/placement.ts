import { text } from '../../../i18n/text.ts';
import type { NodeView, ServiceView, View } from '../../../lab/index.ts';
import { allows } from '../../../lab/rules/constraints.ts';
import { defineCheck } from '../define.ts';
import { met, sentence, unmet } from '../predicate.ts';
import { countOnHost, nodesOf, openNodes, readyNodes, runningTasks, tasksOf } from '../shared/lookup.ts';
import { hasLine, inspectService, listTasks } from '../shared/real-swarm.ts';
import { withService, wrongCountOnHost } from '../shared/sentences.ts';
import { errorReasonOf, taskErrors } from '../../../lab/rules/task-errors.ts';

/* Checks on where a service's tasks may run, and where they do. */

const allowedNodes = (now: View, { spec }: ServiceView): NodeView[] =>
  nodesOf(now).filter((node) => allows(spec.TaskTemplate.Placement?.Constraints, node));

const nodesRunning = (view: View, service: string): string[] => runningTasks(view, service).map(({ nodeId }) => nodeId);

const alsoAllowed = text(
  '{service|이/가} 아직 {host}에도 배치될 수 있어요.',
  'Swarm could still place {service} on {host}.',
);

const nowhere = text('{service}의 제약 조건에 맞는 노드가 없어요.', 'No node meets the constraints of {service}.');

const compact = (constraint: string): string => constraint.replaceAll(/\s/g, '').toLowerCase();

export const serviceConstraint = defineCheck('service.constraint', {
  description:
    "The service's constraints, however they are written, allow some nodes, and only those that satisfy this one. While no node does, the service must have this very constraint. Tasks that run there by chance don't count.",
  value: (is) => is.constraint,
  goals: {
    constrained: text(
      '{service|이/가} {constraint} 조건에 맞는 노드에만 배치됨',
      '{service} can only be placed on nodes with {constraint}',
    ),
  },
  messages: { alsoAllowed, nowhere },
  create: ({ goals, messages }, service, constraint) => ({
    goal: sentence(goals.constrained, { service, constraint }),
    judge: withService(service, (found, now) => {
      const allowed = allowedNodes(now, found);
      const other = allowed.find((node) => !allows([constraint], node));
      if (other) return unmet(messages.alsoAllowed, { service, host: other.hostname });
      // A lesson may ask for the constraint before it asks for the label.
      const awaitsNode =
        !nodesOf(now).some((node) => allows([constraint], node)) &&
        found.spec.TaskTemplate.Placement?.Constraints?.some((each) => compact(each) === compact(constraint));
      return allowed.length > 0 || awaitsNode ? met : unmet(messages.nowhere, { service });
    }),
  }),
});

export const serviceKeptOff = defineCheck('service.kept-off', {
  description:
    "No new task can be placed on this node, because of the service's constraints or the node's availability. The constraints must allow some node.",
  value: (is) => is.host,
  goals: { keptOff: text('{service|이/가} {host}에는 배치되지 않음', "{service} can't be placed on {host}") },
  messages: { alsoAllowed, nowhere },
  create: ({ goals, messages }, service, host) => ({
    goal: sentence(goals.keptOff, { service, host }),
    judge: withService(service, (found, now) => {
      const allowed = allowedNodes(now, found);
      if (allowed.length === 0) return unmet(messages.nowhere, { service });
      const isOpen = allowed.some(({ hostname, availability }) => hostname === host && availability === 'active');
      return isOpen ? unmet(messages.alsoAllowed, { service, host }) : met;
    }),
  }),
});

export const servicePinned = defineCheck('service.pinned', {
  description: 'The constraints allow exactly one node, and the tasks run there.',
  value: (is) => is.yes,
  goals: { pinned: text('{service|을/를} 노드 하나에 고정함', '{service} is pinned to one node') },
  messages: {
    notPinned: text(
      '{service|을/를} 한 노드에 고정하는 제약 조건이 없어요.',
      'No constraint pins {service} to one node.',
    ),
    nowhere,
  },
  create: ({ goals, messages }, service) => ({
    goal: sentence(goals.pinned, { service }),
    judge: withService(service, (found, now) => {
      const nodes = allowedNodes(now, found);
      if (nodes.length === 0) return unmet(messages.nowhere, { service });
      const runsThere = nodesRunning(now, service).every((id) => id === nodes[0]?.id);
      return nodes.length === 1 && runsThere ? met : unmet(messages.notPinned, { service });
    }),
    onRealSwarm: {
      // No command tells how many nodes a constraint allows.
      command: hasLine(inspectService(service, '{{json .Spec.TaskTemplate.Placement.Constraints}}'), '=='),
      isPartial: true,
    },
  }),
});

export const serviceEvicted = defineCheck('service.evicted', {
  description: 'The constraints exclude the nodes where the service ran when the step began.',
  value: (is) => is.yes,
  goals: {
    evicted: text(
      '{service|이/가} 있던 노드는 더 이상 제약 조건에 맞지 않음',
      'The node that {service} was on no longer meets its constraints',
    ),
  },
  messages: {
    stillAllowed: text(
      '{service|이/가} 있던 노드가 아직 제약 조건에 맞아요.',
      'The node that {service} was on still meets its constraints.',
    ),
  },
  create: ({ goals, messages }, service) => ({
    goal: sentence(goals.evicted, { service }),
    begin: (start) => {
      const before = nodesRunning(start, service);
      const judge = withService(service, (found, now) =>
        allowedNodes(now, found).some(({ id }) => before.includes(id))
          ? unmet(messages.stillAllowed, { service })
          : met,
      );
      return ({ now }) => judge(now);
    },
  }),
});

export const tasksMoved = defineCheck('tasks.moved', {
  description: 'Tasks are running, and none on a node that had one when the step began.',
  value: (is) => is.yes,
  goals: { moved: text('{service|이/가} 다른 노드로 옮겨 감', '{service} has moved to another node') },
  messages: {
    notMoved: text(
      '{service|이/가} 아직 다른 노드로 옮겨 가지 않았어요.',
      "{service} hasn't moved to another node yet.",
    ),
  },
  create: ({ goals, messages }, service) => ({
    goal: sentence(goals.moved, { service }),
    begin: (start) => {
      const before = nodesRunning(start, service);
      return ({ now }) => {
        const nodes = nodesRunning(now, service);
        return nodes.length > 0 && nodes.every((id) => !before.includes(id))
          ? met
          : unmet(messages.notMoved, { service });
      };
    },
  }),
});

/** The nodes that can get new tasks, beginning with the one that runs the fewest of the service's. */
const byLoad = (now: View, service: string): { host: string; count: number }[] =>
  openNodes(now)
    .map(({ hostname: host }) => ({ host, count: countOnHost(now, service, host) }))
    .sort((a, b) => a.count - b.count);

export const tasksPerActiveNode = defineCheck('tasks.per-active-node', {
  description: 'This many tasks run on each node that is Ready and Active.',
  value: (is) => is.minimum,
  goals: {
    onEachNode: text(
      '노드마다 {service} 태스크가 {n}개 이상 실행 중',
      'Each node runs at least {n} {service} {n|task|tasks}',
    ),
  },
  create: ({ goals }, service, n) => ({
    goal: sentence(goals.onEachNode, { service, n }),
    judge: withService(service, (_, now) => {
      const [least] = byLoad(now, service);
      return least && least.count < n ? wrongCountOnHost(service, least.host, least.count, ['>=', n]) : met;
    }),
  }),
});

export const tasksPerReadyNode = defineCheck('tasks.per-ready-node', {
  description: 'This many tasks run on each Ready node, even a drained one.',
  value: (is) => is.minimum,
  goals: {
    onEveryNode: text(
      '모든 노드에서 {service} 태스크가 {n}개 이상 실행 중',
      'Every node runs at least {n} {service} {n|task|tasks}',
    ),
  },
  create: ({ goals }, service, n) => ({
    goal: sentence(goals.onEveryNode, { service, n }),
    judge: (now) => {
      for (const { id, hostname } of readyNodes(now)) {
        const have = nodesRunning(now, service).filter((each) => each === id).length;
        if (have < n) return wrongCountOnHost(service, hostname, have, ['>=', n]);
      }
      return met;
    },
  }),
});

export const tasksBalanced = defineCheck('tasks.balanced', {
  description: 'The task counts of the Ready, Active nodes differ by at most one.',
  value: (is) => is.yes,
  goals: { spread: text('{service}의 태스크가 노드에 고르게 배치됨', 'The {service} tasks are spread evenly') },
  messages: {
    spread: text(
      '{service}의 태스크가 {host}에는 {have}개, {name}에는 {others}개라서 고르지 않아요.',
      '{service} is spread unevenly, with {have} {have|task|tasks} on {host} and {others} on {name}.',
    ),
  },
  create: ({ goals, messages }, service) => ({
    goal: sentence(goals.spread, { service }),
    judge: withService(service, (_, now) => {
      const nodes = byLoad(now, service);
      const [least, most] = [nodes[0], nodes.at(-1)];
      if (!least || !most || most.count - least.count <= 1) return met;
      return unmet(messages.spread, {
        service,
        host: most.host,
        have: most.count,
        name: least.host,
        others: least.count,
      });
    }),
  }),
});

export const tasksPending = defineCheck('tasks.pending', {
  description: 'A task is pending because no node is suitable.',
  value: (is) => is.yes,
  goals: { pending: text('{service}의 태스크가 노드를 기다림', '{service} has a task waiting for a node') },
  messages: { notPending: text('`Pending` 상태인 {service} 태스크가 없어요.', 'No {service} task is `Pending`.') },
  create: ({ goals, messages }, service) => ({
    goal: sentence(goals.pending, { service }),
    judge: withService(service, (_, now) => {
      const waits = tasksOf(now, service).some(
        (task) => task.state === 'pending' && task.desiredState === 'running' && errorReasonOf(task) === 'no-node',
      );
      return waits ? met : unmet(messages.notPending, { service });
    }),
    onRealSwarm: hasLine(
      listTasks(service, '{{.CurrentState}} {{.Error}}'),
      `^Pending.*${taskErrors['no-node'].source}`,
    ),
  }),
});
