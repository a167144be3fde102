import { groupBy } from '../../../emulator/swarm/group.ts';
import type { Node, Service, Task } from '../../../emulator/swarm/objects.ts';
import { criterionOf } from '../../../emulator/swarm/scheduler/choice.ts';
import {
  factsOf,
  isKnownKey,
  labelNamed,
  matches,
  parseConstraints,
} from '../../../emulator/swarm/scheduler/constraint.ts';
import { claimOf } from '../../../emulator/swarm/scheduler/load.ts';
import type { RequirementName } from '../../../emulator/swarm/scheduler/requirements.ts';
import { terminal } from '../../../emulator/swarm/states.ts';
import type { Assessment } from '../../../emulator/swarm/trace-events.ts';
import { anyOf, inRole, latestFirst, term, type Cause } from '../cause.ts';
import type { Entry } from '../entries.ts';
import { whoChangedMatch, whyAvailable, whyUnavailable } from './nodes.ts';
import type { Past } from '../past.ts';
import { memorySize, whoSet } from './settings.ts';
import type { DecisionTable, Fact, Phrase, TermKind } from '../types.ts';

const reservations = /^Resources\.Reservations/;

/** One reason why a node can't run a task. */
export interface Refusal extends Cause {
  readonly reason: Phrase<TermKind>;
  /** It's a constraint that the node has never met. */
  readonly isPermanent?: boolean;
}

export function unmetConstraints(
  past: Past,
  { serviceId, spec }: Pick<Task, 'serviceId' | 'spec'>,
  node: Node,
): Refusal[] {
  const texts = spec.Placement?.Constraints ?? [];
  return parseConstraints(texts).flatMap((parsed, n) => {
    if (matches(parsed, node)) return [];
    const constraint = texts[n]!;
    const setting = whoSet(past, serviceId, (line) => line === `Placement.Constraints: ${constraint}`);
    const value = /^node\.role$/i.test(parsed.key) ? node.role : labelNamed(parsed.key)?.(factsOf(node));
    const actual = value ? [term('actual', { value })] : [];
    const change = whoChangedMatch(past, node.id, parsed);
    const reason = term(isKnownKey(parsed.key) ? 'unmet.constraints' : 'unmet.key', {
      constraint,
      key: parsed.key,
      actual,
    });
    return { reason, isPermanent: change.length === 0, causes: latestFirst([...change, ...setting]) };
  });
}

function unavailability(past: Past, { id, status, spec }: Node): Refusal[] {
  const kind = status.state === 'ready' ? 'availability' : spec.Availability === 'active' ? 'state' : 'both';
  const reason = term(`unmet.${kind}`, { state: stateName(status.state), availability: spec.Availability });
  const causes = anyOf(whyUnavailable(past, id));
  return causes.length > 0 ? [{ reason, causes }] : [];
}

/** A state as `docker` prints it. */
export const stateName = (state: string): string => state.replace(/^./, (letter) => letter.toUpperCase());

export function refusalsFor(past: Past, task: Task, node: Node, requirement: RequirementName): Refusal[] {
  const set = (keys: RegExp): Cause[] => whoSet(past.atCreationOf(task), task.serviceId, keys);
  const neighbors = (): Task[] =>
    past
      .list('task')
      .filter((other) => other.nodeId === node.id && other.status.state !== 'pending' && !terminal(other));
  const { memory, cpus, ports, devices } = claimOf(task);
  switch (requirement) {
    case 'available':
      return unavailability(past, node);
    case 'constraints':
      return unmetConstraints(past, task, node);
    case 'resources': {
      const { MemoryBytes = 0, NanoCPUs = 0 } = node.description?.Resources ?? {};
      const others = neighbors();
      const claims = others.map(claimOf);
      const freeMemory = claims.reduce((left, claim) => left - claim.memory, MemoryBytes);
      const freeCpus = claims.reduce((left, claim) => left - claim.cpus, NanoCPUs);
      const [wanted, free] =
        memory > freeMemory
          ? [memory, freeMemory].map(memorySize)
          : cpus > freeCpus
            ? [cpus, freeCpus].map((nano) => `${nano / 1e9} CPU`)
            : [];
      const reason =
        wanted && free
          ? term('unmet.resources', { wanted, free })
          : term('unmet.devices', { kinds: devices.map(([kind]) => kind) });
      // Another service shares the blame if the task would fit without it.
      const rivals = [...groupBy(others, ({ serviceId }) => serviceId)].flatMap(([id, tasks]) => {
        const held = (key: 'memory' | 'cpus'): number => tasks.reduce((sum, each) => sum + claimOf(each)[key], 0);
        const wouldFit = wanted && memory <= freeMemory + held('memory') && cpus <= freeCpus + held('cpus');
        return wouldFit && id !== task.serviceId ? whoSet(past.atCreationOf(tasks[0]!), id, reservations) : [];
      });
      return [{ reason, causes: [...set(reservations), ...rivals] }];
    }
    case 'ports': {
      const holder = neighbors().find((other) => claimOf(other).ports.some((port) => ports.includes(port))) ?? task;
      const port = claimOf(holder)
        .ports.find((each) => ports.includes(each))!
        .split('/')
        .reverse()
        .join('/');
      const causes = latestFirst([...set(/^Ports/), ...whoSet(past.atCreationOf(holder), holder.serviceId, /^Ports/)]);
      return [{ reason: term('unmet.ports', { port, service: holder.serviceName }), causes }];
    }
    case 'max-replicas':
      return [
        {
          reason: term('unmet.max-replicas', { limit: task.spec.Placement?.MaxReplicas ?? 0 }),
          causes: set(/MaxReplicas/),
        },
      ];
    case 'plugins':
      return [{ reason: term('unmet.plugins'), causes: set(/^(Mounts|LogDriver|Networks)/) }];
    case 'platform':
      return [{ reason: term('unmet.platform'), causes: set(/^Image/) }];
  }
}

interface NodeVerdict {
  readonly host: string;
  readonly refusals: readonly Refusal[];
}

const verdictsOf = (past: Past, { task, nodes }: Entry<'placement'>): (NodeVerdict & Assessment)[] =>
  nodes.map((each) => ({
    ...each,
    host: past.hostOf(each.node.id),
    refusals: each.unmet.flatMap((name) => refusalsFor(past, task, each.node, name)),
  }));

const tableOf = (verdicts: readonly (NodeVerdict & Assessment)[], chosen?: string): DecisionTable => ({
  kind: 'scheduler',
  rows: verdicts.map(({ node, host, refusals, ranking: [, ofService, total] }) => ({
    cells: [host, refusals.length > 0 ? refusals.map(({ reason }) => reason) : term('yes'), ofService, total],
    verdict: node.id === chosen ? 'chosen' : refusals.length > 0 ? 'excluded' : undefined,
  })),
});

/** The reasons that matter, each with the nodes that share it, and their causes. */
function summaryOf(verdicts: readonly NodeVerdict[]): { reasons: Fact; causes: Cause[] } {
  const isEverywhere = ({ reason: { kind } }: Refusal): boolean =>
    verdicts.every(({ refusals }) => refusals.some(({ reason }) => reason.kind === kind));
  // If a node was never meant to run the task, whatever else is wrong with it is beside the point.
  const relevant = verdicts.map(({ host, refusals }) => ({
    host,
    refusals: refusals.some(({ isPermanent }) => isPermanent)
      ? refusals.filter((each) => each.isPermanent === true || isEverywhere(each))
      : refusals,
  }));
  const all = relevant.flatMap(({ host, refusals }) => refusals.map(({ reason }) => ({ host, reason })));
  return {
    reasons: [...groupBy(all, ({ reason }) => JSON.stringify(reason)).values()].map((group) =>
      term('on-hosts', { reason: group[0]!.reason, hosts: group.map(({ host }) => host) }),
    ),
    causes: latestFirst(relevant.flatMap(({ refusals }) => anyOf(refusals))),
  };
}

/** @param creation why the task exists */
export function whyPending(past: Past, task: Task, creation: readonly Cause[]): Cause {
  const facts = { task: past.nameOf(task), service: task.serviceName };
  const place = { host: past.leaderOf(task), taskId: task.id };
  const decision = past.last('placement', task.id);
  if (!decision || decision.chosen) return past.event('scheduler.queued', facts, creation, place);
  const then = past.at(decision);
  const verdicts = verdictsOf(then, decision);
  const { reasons, causes } = summaryOf(verdicts);
  const pending = then.event('scheduler.pending', { ...facts, reasons }, [...causes, ...creation], {
    ...place,
    table: tableOf(verdicts),
  });
  const abandoned = past.last('abandoned', task.id);
  return abandoned ? past.at(abandoned).event('scheduler.abandoned', facts, [pending], place) : pending;
}

/** Why a global service has no task on any of these nodes. */
export function whyNowhere(past: Past, { id: serviceId, spec }: Service, nodes: readonly Node[]): Cause[] {
  const verdicts = nodes.map((node) => ({
    host: past.hostOf(node.id),
    refusals: [...unavailability(past, node), ...unmetConstraints(past, { serviceId, spec: spec.TaskTemplate }, node)],
  }));
  const { reasons, causes } = summaryOf(verdicts);
  return causes.length > 0 ? [past.event('service.nowhere', { service: spec.Name, reasons }, causes)] : [];
}

/** What made the chosen node eligible, if that happened after the task was created. */
function whyNoLongerPending(past: Past, { task, chosen, nodes }: Entry<'placement'>): Cause[] {
  const refusal = past.all('placement', task.id).findLast((each) => !each.chosen);
  const { node } = nodes.find((each) => each.node.id === chosen)!;
  const changes = [
    ...parseConstraints(task.spec.Placement?.Constraints).flatMap((constraint) =>
      whoChangedMatch(past, node.id, constraint),
    ),
    ...whyAvailable(past, node),
  ];
  const since = past.atCreationOf(task).moment.order;
  return [
    ...latestFirst(changes.filter(({ event }) => event!.order > since)),
    ...inRole('context', refusal ? [whyPending(past.at(refusal), task, [])] : []),
  ];
}

/** The scheduler's choice of a node. A task that belongs to one node has only its creation to show. */
export function whyPlaced(past: Past, task: Task, creation: readonly Cause[]): readonly Cause[] {
  const decision = past.last('placement', task.id);
  if (!decision?.chosen || decision.task.nodeId) return creation;
  const then = past.at(decision);
  const verdicts = verdictsOf(then, decision);
  const name = past.nameOf(task);
  const criterion = criterionOf(decision.task, decision.nodes, decision.chosen);
  const facts = {
    task: past.last('successor', task.id) ? term('replacement', { task: name }) : name,
    service: task.serviceName,
    host: past.hostOf(decision.chosen),
    labels: (task.spec.Placement?.Preferences ?? []).map(({ Spread }) => Spread.SpreadDescriptor),
  };
  return [
    then.event(`scheduler.${criterion}`, facts, [...whyNoLongerPending(then, decision), ...creation], {
      host: then.leaderOf(task),
      table: tableOf(verdicts, decision.chosen),
    }),
  ];
}
