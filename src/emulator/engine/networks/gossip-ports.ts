import type { Host } from '../../host/index.ts';
import { NetError, type Connection } from '../../net/index.ts';
import { second, type Cancel } from '../../sim/index.ts';

/** The ports of a swarm's gossip, TCP and UDP, and of the tunnels of overlay networks, UDP. */
const [GOSSIP, VXLAN] = [7946, 4789];

/** How long memberlist, which the nodes use for gossip, waits for a message (its TCPTimeout). */
const PATIENCE = 10 * second;

/**
 * Opens the ports over which the nodes of a swarm exchange messages. The emulated messages do not use them (see
 * `Gossip`): the ports exist so that tools such as `nc -z` find them. A connection that sends other data is closed.
 */
export function openGossip({ plug, clock }: Host): Cancel {
  const accept = (connection: Connection): void => {
    connection.onMessage((message) => {
      // A node that tries to join at this port gets an error that it cannot read.
      if (typeof message === 'object' && message !== null && 'call' in message) connection.send({ refused: true });
      connection.close();
    });
    const cancel = clock.after(PATIENCE, () => connection.close());
    connection.onClose(cancel);
  };
  plug.catchUp();
  for (const port of [GOSSIP, VXLAN]) plug.listeningUdp.add(port);
  let stop: Cancel | undefined;
  try {
    stop = plug.listen(GOSSIP, accept);
  } catch (error) {
    // Another process uses the port. The real dockerd only logs that.
    if (!(error instanceof NetError)) throw error;
  }
  return () => {
    stop?.();
    plug.catchUp();
    for (const port of [GOSSIP, VXLAN]) plug.listeningUdp.delete(port);
  };
}
