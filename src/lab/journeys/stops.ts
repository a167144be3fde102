import type { Attempt, Blocker, Flow } from '../../emulator/net/index.ts';
import type { Journey, Obstacle, Place, Stop } from './journey.ts';

type Way = Pick<Journey, 'entry' | 'tunnel' | 'target'>;

/** Where and why an attempt that has just ended got no answer. */
export function stopOf({ outcome, flow }: Attempt, way: Way): Stop | undefined {
  if (outcome === 'answered') return undefined;
  if (!flow) return { place: 'client', obstacle: { is: 'unknown name' } };
  if (flow.loss) {
    const { blocker, isReply } = flow.loss;
    const obstacle = obstacleOf(blocker, flow);
    return { place: obstacle.is === 'gone' ? endOf(way) : placeOf(blocker, way), obstacle, isReply };
  }
  const last = flow.legs.at(-1);
  if (flow.ends.length > 0) return { place: endOf(way), obstacle: { is: outcome ? 'reset' : 'silent' } };
  if (last?.to.balancer) return { place: 'balancer', obstacle: { is: 'no task' } };
  if (last && flow.state === 'CLOSE')
    return { place: endOf(way), obstacle: { is: 'closed', port: last.after.port, listening: last.to.listening } };
  if (way.target) return { place: 'target', obstacle: { is: 'silent' } };
  // Machines outside the cluster can't reach a host whose links are all cut.
  if (way.entry && !last) return { place: 'entry', obstacle: { is: 'cut', host: way.entry } };
  return { place: endOf(way), obstacle: { is: 'no route' } };
}

const endOf = ({ target, entry }: Way): Place => (target ? 'target' : entry ? 'entry' : 'client');

function obstacleOf(blocker: Blocker, { legs, ends }: Flow): Obstacle {
  const host = blocker.at.machine;
  if (blocker.by === 'firewall') {
    const { protocol, original, header, isReply } = blocker.packet;
    const hasPorts = protocol === 'tcp' || protocol === 'udp';
    const port = hasPorts ? `${isReply ? header.sourcePort : original.port}/${protocol}` : protocol;
    return { is: 'firewall', host, port };
  }
  if (blocker.by !== 'link') return { is: blocker.by, host };
  const other = blocker.to.machine;
  const lane = legs.flatMap((leg) => [leg.lane, leg.backLane]).find(({ from, to }) => from === host && to === other);
  if (!blocker.to.machineUp) return { is: 'off', host: other };
  if (lane?.cut) return { is: 'cut', host: other };
  if (!blocker.to.powered || !lane) return { is: 'gone' };
  // The packets of a handshake are too small for any MTU.
  if (lane.mtu !== undefined && (ends.length > 0 || lane.loss === 0)) return { is: 'mtu', mtu: lane.mtu };
  return lane.loss > 0 ? { is: 'lossy', host: other } : { is: 'silent' };
}

function placeOf(blocker: Blocker, way: Way): Place {
  const { entry, tunnel, target } = way;
  const { at } = blocker;
  if (blocker.by === 'link') {
    const hosts = [at.machine, blocker.to.machine];
    const isInTunnel = tunnel && hosts.includes(tunnel.from) && hosts.includes(tunnel.to);
    return isInTunnel ? 'link' : entry ? 'entry' : endOf(way);
  }
  const isCarrier = blocker.by === 'checksum' || (blocker.by === 'firewall' && /udp|esp/.test(blocker.packet.protocol));
  if (tunnel && isCarrier) return at.machine === tunnel.from ? 'departure' : 'arrival';
  if (at.name === target?.id) return 'target';
  if (at.balancer) return 'balancer';
  return at.machine === entry ? 'entry' : 'client';
}
