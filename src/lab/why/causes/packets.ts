import type { Blocker, Flow } from '../../../emulator/net/index.ts';
import { tunnelOf } from '../../../emulator/net/trip.ts';
import { anyOf, type Cause } from '../cause.ts';
import { portOf, whyJustEnded, whyPortClosed } from './discovery.ts';
import { whyFiltered, whyNotForwarded } from './firewall.ts';
import { linkFaults, smallMtu, whyOff } from './hosts.ts';
import { byInput } from './inputs.ts';
import { barriersBetween, gossipPort } from './partitions.ts';
import type { Past } from '../past.ts';
import { isRunning } from './services.ts';
import type { DecisionTable } from '../types.ts';

/** The load balancers and tunnels on a connection's way. */
export function hopsOf(past: Past, { legs }: Flow): Cause[] {
  return legs.flatMap((leg) => {
    const {
      from,
      to,
      hop: { candidates, address },
    } = leg;
    const host = from.machine;
    const tunnel = tunnelOf(leg) ? [past.event('net.tunnel', { host, other: to.machine })] : [];
    if (!candidates) return tunnel;
    const table: DecisionTable = {
      kind: 'balancer',
      rows: candidates.map(({ plug, address: each }) => ({
        cells: [past.containerName(plug.name), plug.machine, each],
        verdict: plug === to ? 'chosen' : undefined,
      })),
    };
    const facts = { host, task: past.containerName(to.name), address, tasks: candidates.length, sandbox: from.name };
    return [past.event('balancer.picked', facts, [], { table, taskId: past.taskIn(to.name)?.id }), ...tunnel];
  });
}

/** Notes that the routing mesh hid a client's address from the task. */
export function maskingOf(past: Past, { legs }: Flow): Cause[] {
  const leg = legs.find(({ from, hop }) => hop.candidates && from.name === 'ingress_sbox');
  if (!leg) return [];
  const addresses = { client: legs[0]!.before.source, seen: leg.after.source };
  return [
    past.event('balancer.masked', { host: leg.from.machine, task: past.containerName(leg.to.name), ...addresses }),
  ];
}

/** Notes that a load balancer on the way didn't know all running tasks of its service. */
export function missingBackends(past: Past, { legs }: Flow): Cause[] {
  return legs.flatMap(({ from: { machine: host }, to, hop: { candidates } }) => {
    const task = candidates && past.taskIn(to.name);
    if (!task) return [];
    const others = new Set(
      past
        .tasksOf(task.serviceId)
        .filter(isRunning)
        .map(({ nodeId }) => past.hostOf(nodeId)),
    );
    for (const { plug } of candidates) others.delete(plug.machine);
    const barriers = [...others].flatMap((other) => barriersBetween(past, host, other, gossipPort));
    return barriers.length > 0
      ? past.event('balancer.no-gossip', { service: task.serviceName, host, others: [...others] }, barriers)
      : [];
  });
}

export function whyDropped(past: Past, blocker: Blocker): Cause {
  const host = blocker.at.machine;
  const lost = (causes: readonly Cause[]): Cause => past.event('net.lost', { host }, past.orUnknown(anyOf(causes)));
  switch (blocker.by) {
    case 'firewall': {
      const { protocol, original, isReply } = blocker.packet;
      // Docker forwards a port that it has opened, so the packet only got to INPUT because it hasn't.
      const isUnopened =
        blocker.hook === 'INPUT' &&
        protocol === 'tcp' &&
        !isReply &&
        blocker.at === blocker.at.root &&
        past.list('service').some((service) => portOf(service, original.port));
      return isUnopened ? whyPortClosed(past, host, original.port) : lost(whyFiltered(past, blocker.at.name, blocker));
    }
    case 'forwarding':
      return lost(whyNotForwarded(past, blocker.at.name));
    case 'checksum': {
      const card = past.inputs('nic').findLast(({ line }) => line.input.host === host)!;
      return past.event('net.checksum', { host }, [
        byInput(past, card, 'input.nic', { host, driver: card.line.input.driver }),
      ]);
    }
    case 'link': {
      const other = blocker.to.machine;
      const faults = [...whyOff(past, other), ...linkFaults(past, host, other)];
      const mtu = faults.length > 0 ? [] : smallMtu(past, host, other);
      if (mtu.length > 0) return past.event('net.too-large', { host, other }, mtu);
      const task = past.taskIn(blocker.to.name);
      return past.event(
        'net.unreached',
        { host: other },
        past.orUnknown(anyOf(faults.length === 0 && task ? whyJustEnded(past, task) : faults)),
      );
    }
  }
}
