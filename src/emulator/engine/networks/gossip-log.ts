import type { Peer, Segment } from '../../net/index.ts';
import type { Cancel } from '../../sim/index.ts';
import type { Logger } from '../../swarm/logger.ts';

/** Logs what memberlist and NetworkDB say about the nodes on the ingress network, which are all nodes of a swarm. */
export function watchPeers(log: Logger, segment: Segment, machine: string): Cancel {
  let known = logPeers(log, segment, machine, []);
  return segment.peersChanged.subscribe(() => (known = logPeers(log, segment, machine, known)));
}

/** Logs which nodes a machine has found or lost since it saw the peers `before`, and returns those that it sees now. */
function logPeers(log: Logger, segment: Segment, machine: string, before: readonly Peer[]): Peer[] {
  const now = segment.peers(machine);
  const lacks = (peers: readonly Peer[], peer: Peer): boolean => !peers.some((other) => other.machine === peer.machine);
  for (const peer of now)
    if (lacks(before, peer)) log('info', `Node ${peer.name}/${peer.address}, joined gossip cluster`);
  for (const peer of before.filter((each) => lacks(now, each))) {
    const { name, address } = peer;
    // A node that is only cut off still counts itself as a peer.
    const hasLeft = lacks(segment.peers(peer.machine), peer);
    if (!hasLeft) {
      log('info', `memberlist: Suspect ${name} has failed, no acks received`);
      log('warning', `memberlist: Push/Pull with ${name} failed: dial tcp ${address}:7946: i/o timeout`);
      log('info', `memberlist: Marking ${name} as failed, suspect timeout reached (0 peer confirmations)`);
    }
    log('info', `Node ${name}/${address}, left gossip cluster`);
    log('info', `Node ${name} change state NodeActive --> ${hasLeft ? 'NodeLeft' : 'NodeFailed'}`);
  }
  return now;
}
