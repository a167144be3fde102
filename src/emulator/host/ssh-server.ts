import type { Connection } from '../net/index.ts';
import { load, run, type Co } from '../sim/index.ts';
import { SSH_PORT, SSHD } from './ssh-protocol.ts';
import type { Host, Service } from './types.ts';

/** What serves clients is loaded with the first one. */
export const sshSessions = () => import('./ssh-sessions.ts');

function* accept(host: Host, connection: Connection, clients: Set<Connection>): Co<void> {
  const { serveClient } = yield* load(sshSessions);
  serveClient(host, connection, clients);
}

const unitFile = `[Unit]
Description=OpenBSD Secure Shell server

[Service]
Type=notify
ExecStart=/usr/sbin/sshd -D
ExecReload=/bin/kill -HUP $MAINPID
Restart=on-failure

[Install]
WantedBy=multi-user.target
`;

/** The OpenSSH server of a host, as a service. */
export function sshServer(host: Host): Service {
  let stop: (() => void) | undefined;
  const clients = new Set<Connection>();
  return {
    name: 'ssh',
    unitFile,
    get active() {
      return stop !== undefined;
    },

    *start(): Co<number> {
      stop ??= host.plug.listen(
        SSH_PORT,
        (connection) => void run(host.clock, accept(host, connection, clients), () => undefined),
      );
      host.journal.write(SSHD, `Server listening on 0.0.0.0 port ${SSH_PORT}.`);
      return 0;
    },

    *stop(): Co<void> {
      stop?.();
      stop = undefined;
    },
    reload: () => host.journal.write(SSHD, 'Received SIGHUP; restarting.'),
    shutDown: () => {
      for (const client of clients) client.close();
    },
    powerLost: () => {
      clients.clear();
      stop = undefined;
    },
  };
}
