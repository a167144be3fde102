import type { Connection } from '../net/index.ts';
import { load, run, type Co } from '../sim/index.ts';
import { SSH_PORT } from './ssh-protocol.ts';
import type { Host, Service } from './types.ts';

/** What serves clients is loaded with the first one. */
export const sshSessions = () => import('./ssh-sessions.ts');

function* accept(host: Host, connection: Connection, clients: Set<Connection>): Co<void> {
  const { serveClient } = yield* load(sshSessions);
  serveClient(host, connection, clients);
}

/** The OpenSSH server of a host, as a service. */
export function sshServer(host: Host): Service {
  let stop: (() => void) | undefined;
  const clients = new Set<Connection>();
  return {
    name: 'ssh',
    description: 'OpenBSD Secure Shell server',
    get active() {
      return stop !== undefined;
    },

    *start(): Co<void> {
      stop ??= host.plug.listen(
        SSH_PORT,
        (connection) => void run(host.clock, accept(host, connection, clients), () => undefined),
      );
    },

    *stop(): Co<void> {
      stop?.();
      stop = undefined;
    },
    shutDown: () => {
      for (const client of clients) client.close();
    },
    powerLost: () => {
      clients.clear();
      stop = undefined;
    },
  };
}
