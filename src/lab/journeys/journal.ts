import type { Container } from '../../emulator/engine/containers/container.ts';
import type { Engine } from '../../emulator/engine/index.ts';
import type { Host } from '../../emulator/host/index.ts';
import type { Attempt, Fabric, Flow, Netns, RequestTag } from '../../emulator/net/index.ts';
import { tunnelOf } from '../../emulator/net/trip.ts';
import type { Cancel } from '../../emulator/sim/index.ts';
import { CallLog } from './calls.ts';
import type { Journey, Party } from './journey.ts';
import { stopOf } from './stops.ts';

interface Machine {
  readonly host: Host;
  readonly engine: Engine;
}

/** How many journeys are kept of each origin, so that apps that poll don't push the learner's out. */
const kept: Readonly<Record<Journey['origin'], number>> = { browser: 10, host: 4, exec: 4, run: 4, app: 6 };

/** SSH and the engine's API carry commands, which aren't what those commands are about. */
const commandPorts: ReadonlySet<number> = new Set([22, 2375, 2376]);

/** Notes the way of each attempt as it ends, while its containers still exist. It changes nothing in the cluster. */
export class Journal {
  readonly calls = new CallLog();
  /** Stops taking notes, in a lab that nobody will draw. */
  readonly close: Cancel;
  readonly #machines: ReadonlyMap<string, Machine>;
  readonly #lists: Record<Journey['origin'], Journey[]> = { browser: [], host: [], exec: [], run: [], app: [] };
  /** For each request, the latest failed journey whose parent it is. */
  readonly #onward = new WeakMap<RequestTag, Journey>();
  readonly #failures = new Map<Journey['origin'], Journey>();
  #count = 0;

  constructor(fabric: Fabric, machines: ReadonlyMap<string, Machine>) {
    this.#machines = machines;
    this.close = fabric.attempted.subscribe((attempt) => this.#add(attempt));
  }

  /** Oldest first. */
  get recent(): Journey[] {
    return Object.values(this.#lists)
      .flat()
      .sort((a, b) => a.id - b.id);
  }

  /** The latest of each origin that got no answer, however many have followed it. Oldest first. */
  get failures(): Journey[] {
    return [...this.#failures.values()].sort((a, b) => a.id - b.id);
  }

  #add(attempt: Attempt): void {
    if (commandPorts.has(attempt.port)) return;
    const origin = this.#originOf(attempt);
    // Health checks and database shells talk to their own container, where the loopback address may stand for a socket.
    const isLocal = attempt.from !== attempt.from.root && attempt.flow?.address.startsWith('127.');
    if (isLocal && (origin === 'app' ? attempt.outcome === 'answered' : attempt.kind !== 'request')) return;
    const journey = this.#describe(attempt, origin);
    if (journey.stop && attempt.tag.parent) this.#onward.set(attempt.tag.parent, journey);
    this.calls.note(journey);
    if (journey.stop) this.#failures.set(origin, journey);
    const list = this.#lists[origin];
    if (list.push(journey) > kept[origin]) list.shift();
  }

  #originOf({ from, program }: Attempt): Journey['origin'] {
    if (!program) return 'browser';
    const { daemon } = this.#machines.get(from.machine)!.engine;
    const container = daemon.containers.byId(program.space);
    if (!container) return program.ancestor === daemon.pid ? 'app' : 'host';
    if (container.main?.hostPid === program.ancestor) return container.task ? 'app' : 'run';
    return [...container.execs.values()].some(({ process }) => process?.hostPid === program.ancestor) ? 'exec' : 'app';
  }

  #describe(attempt: Attempt, origin: Journey['origin']): Journey {
    const { tag, kind, began, from, to, port, flow, found, status } = attempt;
    const legs = flow?.legs ?? [];
    const [last, crossing] = [legs.at(-1), legs.find(tunnelOf)];
    const balancer = legs.findLast((leg) => leg.to.balancer)?.to;
    const candidates = legs.findLast(({ hop }) => hop.candidates)?.hop.candidates ?? [];
    const target = last && this.#partyAt(last.to);
    const client = this.#partyAt(from);
    const way = {
      entry: flow && this.#hostAt(flow.address, from),
      tunnel: crossing && {
        from: crossing.from.machine,
        to: crossing.to.machine,
        isEncrypted: tunnelOf(crossing)!.isEncrypted,
      },
      target,
    };
    // A proxy that got the error from its second server didn't fail because of the first.
    const isOwnError = (status ?? 0) >= 500 && !tag.decision?.isDelivered;
    return {
      ...{ id: this.#count++, kind, began, at: from.clock.now, origin, to, port, status, ...way },
      requestId: tag.id,
      sentBy: tag.sentBy,
      sender: flow && senderOf(flow, target),
      host: from.machine,
      client,
      addresses: found ?? (flow ? [flow.address] : []),
      balancer: balancer && {
        host: balancer.machine,
        candidates: candidates.flatMap(({ plug }) => this.#partyAt(plug) ?? []),
      },
      network: networkOf(target, last?.hop.address) ?? networkOf(client, crossing?.out.ip),
      decision: status === undefined ? undefined : tag.decision,
      stop: stopOf(attempt, way),
      onward: isOwnError ? this.#onward.get(tag) : undefined,
    };
  }

  #hostAt(address: string, from: Netns): string | undefined {
    if (/^(127\.|localhost$)/.test(address))
      return from === from.root && this.#machines.has(from.name) ? from.name : undefined;
    for (const [name, { host }] of this.#machines) if (host.address === address) return name;
    return undefined;
  }

  #containerAt({ name, machine }: Netns): Container | undefined {
    return this.#machines.get(machine)?.engine.daemon.containers.byId(name);
  }

  #partyAt(plug: Netns): Party | undefined {
    const container = this.#containerAt(plug);
    return container && partyOf(container, plug.machine);
  }
}

function senderOf({ legs, ends, reached, state }: Flow, target: Party | undefined): Journey['sender'] {
  // Pings and refused connections have no ends, but their first packet has a source too.
  const hasArrived = state === 'ESTABLISHED' || (target !== undefined && reached === legs.length);
  const seen = ends[1]?.peerAddress ?? (hasArrived ? legs.at(-1)?.after.source : undefined);
  return seen === undefined ? undefined : { own: legs[0]!.before.source, seen };
}

const networkOf = (party: Party | undefined, address: string | undefined): string | undefined =>
  Object.entries(party?.networks ?? {}).find(([, own]) => own === address)?.[0];

export function partyOf({ id, name, task, endpoints }: Container, host: string): Party {
  // A task's container is named SERVICE.SLOT.ID, or SERVICE.NODE.ID if the service is global.
  const slot = task && /\.\d{1,9}(?=\.\w+$)/.exec(name)?.[0];
  return {
    id,
    host,
    name: task ? task.serviceName + (slot ?? '') : name,
    serviceId: task?.serviceId,
    networks: Object.fromEntries([...endpoints].map(([network, { address }]) => [network, address])),
  };
}
