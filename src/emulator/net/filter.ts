import type { Netns, Packet, Verdict } from './types.ts';

/** The port of a client. Rules rarely name one, so all clients use the same. */
export const CLIENT_PORT = 49152;

type Machine = Pick<Netns, 'address' | 'filter'>;

/** The verdict of the sender's filter on a UDP datagram or a new TCP connection, and then that of the receiver's. */
export function verdictBetween(sender: Machine, receiver: Machine, protocol: 'tcp' | 'udp', port: number): Verdict {
  if (!sender.filter && !receiver.filter) return 'allow';
  const packet: Omit<Packet, 'chain'> = {
    protocol,
    source: sender.address,
    sourcePort: CLIENT_PORT,
    destination: receiver.address,
    port,
    device: 'eth0',
    established: false,
  };
  const sent = sender.filter?.({ ...packet, chain: 'OUTPUT' }) ?? 'allow';
  return sent === 'allow' ? (receiver.filter?.({ ...packet, chain: 'INPUT' }) ?? 'allow') : sent;
}

/** The packet that answers another one, as the same machine sees it. */
export const answerTo = (packet: Packet): Packet => ({
  ...packet,
  chain: packet.chain === 'INPUT' ? 'OUTPUT' : 'INPUT',
  source: packet.destination,
  sourcePort: packet.port,
  destination: packet.source,
  port: packet.sourcePort,
  established: true,
});
