import type { Micros } from '../../emulator/sim/index.ts';
import type { DiagramName } from '../details/names.ts';
import type { Chain, ChainEvent, EventKind, Facts, QuestionKind } from './types.ts';

/* Chooses the diagram for an answer. Pages load this file without the emulator, so it may only import types. */

export interface Illustration {
  readonly diagram: DiagramName;
  /** The name of a service, host or network, or `request ID` with the ID in the view. */
  readonly subject: string | undefined;
  /** The lab's time at which the cause is best seen. Undefined if the present shows it. */
  readonly at: Micros | undefined;
}

/**
 * A `state` lasts, and an `instant` is seen when it happens. A `report` is seen once the managers have heard of it. An
 * `aftermath` is seen at the fault that led to it, while the task is still in its old place.
 */
type Timing = 'state' | 'instant' | 'report' | 'aftermath';

/**
 * The first `decisive` event on an answer's main line chooses the diagram, or else the deepest `telling` one. A
 * `background` event, such as a power cut, is best seen in the diagram of what it has led to.
 */
type Weight = 'decisive' | 'telling' | 'background';

interface Depiction {
  /** Undefined if no diagram shows such an event by itself. */
  readonly diagram: DiagramName | undefined;
  readonly timing: Timing;
  readonly weight: Weight;
}

const all = <Kind extends string, Value>(value: Value, kinds: readonly Kind[]): Record<Kind, Value> =>
  Object.fromEntries(kinds.map((kind) => [kind, value])) as Record<Kind, Value>;

const drawn = <Kind extends EventKind>(
  diagram: DiagramName | undefined,
  timing: Timing,
  weight: Weight,
  kinds: readonly Kind[],
): Record<Kind, Depiction> => all({ diagram, timing, weight }, kinds);

// oxfmt-ignore
const depictions: Readonly<Record<EventKind, Depiction>> = {
  ...drawn('swarm', 'state', 'background', [
    'input.cut', 'input.lossy', 'input.slow', 'input.clock', 'host.off', 'host.outside', 'host.disk-full',
    'host.log-flood', 'engine.stopped', 'engine.disabled', 'engine.misconfigured', 'engine.damaged', 'engine.worker',
    'node.left', 'node.locked', 'node.expired', 'node.damaged', 'node.joined', 'node.rejoined', 'node.removed',
    'node.availability', 'node.role', 'node.ready', 'dispatcher.down', 'dispatcher.unknown', 'dispatcher.unaware',
    'dispatcher.ready', 'port.no-manager',
  ]),

  ...drawn('managers', 'state', 'decisive', ['raft.no-quorum', 'raft.electing', 'raft.unreachable', 'raft.no-manager']),

  ...drawn('replicas', 'report', 'background', [
    'input.registry', 'input.image', 'service.created', 'service.changed', 'service.forced', 'service.scaled',
    'service.rolled-back', 'service.imported', 'orchestrator.created', 'orchestrator.global', 'orchestrator.replaced',
    'updater.replaced', 'updater.stopped', 'container.started',
  ]),
  ...drawn('replicas', 'state', 'background', [
    'service.steady', 'service.completed', 'service.global', 'service.working', 'updater.paused', 'updater.progress',
    'updater.done', 'updater.none', 'updater.delay', 'agent.preparing', 'agent.delay', 'agent.predecessor',
    'agent.started', 'agent.imported', 'image.pinned', 'image.kept', 'image.unpushed', 'stack.unset',
    'orchestrator.no-restart', 'orchestrator.gave-up', 'health.waiting', 'health.late', 'health.none',
    'health.ignored', 'program.failing',
  ]),
  ...drawn('replicas', 'state', 'telling', ['container.paused']),
  ...drawn('replicas', 'state', 'decisive', ['service.overcounted', 'health.failing']),
  ...drawn('replicas', 'instant', 'telling', ['service.removed', 'orchestrator.surplus']),
  ...drawn('replicas', 'instant', 'decisive', ['health.unhealthy', 'health.too-early', 'health.wrong-port']),
  ...drawn('replicas', 'report', 'telling', [
    'updater.rolled-back', 'agent.no-image', 'agent.no-login', 'agent.port-taken', 'agent.rejected', 'agent.refused',
    'container.exited', 'container.crashed', 'container.finished', 'container.signaled', 'container.oom',
  ]),
  ...drawn('replicas', 'aftermath', 'telling', ['orchestrator.node-lost', 'agent.lost']),

  ...drawn('placement', 'state', 'background', ['node.labeled', 'node.unlabeled', 'scheduler.queued']),
  ...drawn('placement', 'state', 'decisive', [
    'scheduler.pending', 'scheduler.abandoned', 'service.nowhere', 'orchestrator.no-rebalance',
  ]),
  ...drawn('placement', 'instant', 'telling', ['scheduler.avoided']),
  ...drawn('placement', 'instant', 'decisive', [
    'scheduler.only', 'scheduler.spread', 'scheduler.failures', 'scheduler.fewest', 'scheduler.least-busy',
    'scheduler.tie', 'scheduler.in-turn', 'scheduler.passed-over', 'orchestrator.unsuited',
  ]),

  ...drawn('networks', 'state', 'background', [
    'input.mtu', 'input.nic', 'firewall.rule', 'firewall.policy', 'firewall.forwarding', 'net.sent', 'net.visited',
    'net.tunnel', 'balancer.picked', 'balancer.masked', 'stack.address', 'allocator.waiting', 'program.answered',
    'program.unexpected', 'program.error', 'program.logged', 'program.silent',
  ]),
  ...drawn('networks', 'state', 'telling', [
    'allocator.exhausted', 'dns.unknown', 'dns.outside', 'dns.other-network', 'dns.pinned', 'dns.ambiguous',
    'balancer.lag', 'balancer.left-out', 'balancer.no-tasks', 'balancer.no-gossip', 'balancer.expired',
    'net.lost', 'net.too-large',
    'net.checksum', 'net.no-route', 'net.unreached', 'net.partitioned', 'net.unattachable', 'port.wrong',
    'port.mistargeted', 'port.misdialed', 'port.closed', 'port.loopback', 'port.unpublished', 'port.no-mesh',
    'port.taken',
  ]),
  ...drawn('networks', 'state', 'decisive', ['port.host-mode', 'net.stale']),

  ...drawn('routes', 'state', 'telling', ['program.relayed', 'net.untrusted']),
  ...drawn('routes', 'state', 'decisive', ['proxy.unrouted', 'proxy.labels']),

  ...drawn('data', 'state', 'background', [
    'host.written', 'host.access', 'host.removed', 'container.changed', 'container.not-restarted', 'stack.stored',
  ]),
  ...drawn('data', 'state', 'decisive', ['container.other-volume', 'stack.immutable', 'stack.ungranted']),
  ...drawn('data', 'report', 'decisive', ['agent.no-path']),

  ...drawn(undefined, 'instant', 'background', [
    'input.typed', 'input.command', 'input.skip', 'engine.refused', 'net.bad-address', 'net.own-machine',
    'program.exited', 'program.complained', 'program.succeeded', 'program.interrupted', 'unknown.cause',
    'unknown.subject', 'unknown.local',
  ]),
  ...drawn(undefined, 'state', 'background', ['program.running', 'program.waiting']),
};

/** The diagram for a question whose answer has only background events, and whether it's about something that's over. */
// oxfmt-ignore
const settings: Readonly<Record<QuestionKind, { readonly diagram?: DiagramName; readonly isOver?: boolean }>> = {
  ...all({ diagram: 'swarm' } as const, ['node.state', 'node.outside', 'node.duplicate', 'node.silent']),
  ...all({ diagram: 'managers' } as const, ['node.leaderless']),
  ...all({ diagram: 'replicas' } as const, [
    'task.waiting', 'task.troubled', 'service.replicas', 'service.restarting', 'service.looping', 'service.overcounted',
    'service.stale', 'running.errors', 'running.build', 'running.setting', 'update.running', 'update.paused',
    'update.done',
  ]),
  ...all({ diagram: 'replicas', isOver: true } as const, ['task.ended', 'service.gone', 'update.rolled-back']),
  ...all({ diagram: 'placement' } as const, ['task.placed', 'service.uneven', 'node.tasks']),
  ...all({ diagram: 'networks' } as const, ['running.port', 'running.network']),
  ...all({ diagram: 'data' } as const, ['running.data']),
  ...all({}, ['command.waiting', 'unknown']),
  ...all({ isOver: true }, [
    'running.request', 'request.failed', 'request.answered', 'request.unsent', 'command.failed', 'command.interrupted',
  ]),
};

/** By then an agent has reported, but the default restart delay of five seconds isn't over. */
const reportTime: Micros = 500_000;

const depictionOf = ({ kind }: ChainEvent): Depiction => depictions[kind];
const showsRequests = (diagram: DiagramName): boolean => diagram === 'networks' || diagram === 'routes';
const ownTimeOf = (event: ChainEvent): Micros => event.at + (depictionOf(event).timing === 'report' ? reportTime : 0);

function nameIn(facts: Facts, key: string): string | undefined {
  const fact = facts[key];
  return typeof fact === 'string' ? fact : undefined;
}

function subjectOf({ question, events, mainLine }: Chain, event: ChainEvent, diagram: DiagramName): string | undefined {
  if (diagram === 'swarm' || diagram === 'managers')
    return nameIn(event.facts, 'host') ?? nameIn(question.facts, 'host');
  if (showsRequests(diagram) && event.request) return `request ${event.request.id}`;
  const network = diagram === 'networks' ? nameIn(event.facts, 'network') : undefined;
  const services = mainLine.map((index) => events[index]!.service);
  return network ?? event.service ?? nameIn(question.facts, 'service') ?? services.find(Boolean);
}

/** A state or a request is only worth a replay if the cluster has changed since, or the view has forgotten the request. */
function illustration(chain: Chain, event: ChainEvent, diagram: DiagramName, moment?: Micros): Illustration {
  const request = showsRequests(diagram) ? event.request : undefined;
  const at = request ? request.endedAt : moment;
  const isLasting = request ? request.isInView : depictionOf(event).timing === 'state';
  const isPresent = at === undefined || (isLasting && at > chain.changedAt);
  return {
    diagram,
    subject: subjectOf(chain, event, diagram),
    at: isPresent ? undefined : Math.min(at, chain.askedAt),
  };
}

function illustrateAnswer(chain: Chain): Illustration | undefined {
  const setting = settings[chain.question.kind];
  const line = chain.mainLine.map((index) => chain.events[index]!);
  const certain = line.filter((event) => event.role === 'cause' && depictionOf(event).diagram);
  const chosen =
    line.find((event) => depictionOf(event).weight === 'decisive') ??
    certain.findLast((event) => depictionOf(event).weight === 'telling');
  const key = chosen ?? certain[0];
  if (!key) return undefined;
  const { diagram: own, timing } = depictionOf(key);
  const fitting = chosen ? own! : (setting.diagram ?? own!);
  // A visitor's packet isn't drawn, but the dead host that it went to is.
  const isVisit = showsRequests(fitting) && !key.request && line.some(({ kind }) => kind === 'host.off');
  const diagram = isVisit ? 'replicas' : fitting;
  if (timing === 'aftermath') return illustration(chain, key, diagram, certain.at(-1)!.at);
  if (timing !== 'state') return illustration(chain, key, diagram, ownTimeOf(key));
  // A state holds now if it explains the present through other states alone. Otherwise it held when it had its effect.
  const effects = line.slice(0, line.indexOf(key));
  const holds =
    (diagram === 'managers' && chain.isLeaderless) ||
    (!setting.isOver && effects.every((event) => depictionOf(event).timing === 'state'));
  return illustration(chain, key, diagram, holds ? undefined : Math.max(key.at, effects.at(-1)?.at ?? key.at));
}

/**
 * The diagram that best shows an answer's cause, or one of its `events`. Undefined if none does, as for a mistyped
 * command.
 */
export function illustrationOf(chain: Chain, event?: ChainEvent): Illustration | undefined {
  const whole = illustrateAnswer(chain);
  if (!event) return whole;
  const { diagram: own, weight } = depictionOf(event);
  // These diagrams also draw the hosts' faults, next to what those lead to.
  const isKept = weight === 'background' && own === 'swarm' && /managers|replicas|placement/.test(whole?.diagram ?? '');
  const diagram = isKept ? whole?.diagram : (own ?? whole?.diagram);
  return diagram && illustration(chain, event, diagram, ownTimeOf(event));
}
