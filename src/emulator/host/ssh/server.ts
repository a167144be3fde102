import type { Connection } from '../../net/index.ts';
import { load, run, wait, type Co } from '../../sim/index.ts';
import { SSH_PORT, SSHD } from './protocol.ts';
import type { Host, Process, Service } from '../types.ts';

/** What serves clients is loaded with the first one. */
export const sshSessions = () => import('./sessions.ts');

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
  let sshd: Process | undefined;
  const reload = (): void => host.journal.write(SSHD, 'Received SIGHUP; restarting.');
  const clients = new Set<Connection>();
  return {
    name: 'ssh',
    unitFile,
    get active() {
      return sshd !== undefined;
    },

    *start(): Co<number> {
      if (sshd) return 0;
      const close = host.plug.listen(
        SSH_PORT,
        (connection) => void run(host.clock, accept(host, connection, clients), () => undefined),
      );
      sshd = host.root.start({
        argv: ['/usr/sbin/sshd', '-D'],
        program: () => wait<number>(() => undefined),
        isAside: true,
        onExit: () => {
          close();
          sshd = undefined;
        },
      });
      sshd.trap('SIGHUP', reload);
      host.journal.write(SSHD, `Server listening on 0.0.0.0 port ${SSH_PORT}.`);
      return 0;
    },

    *stop(): Co<void> {
      sshd?.signal('SIGKILL');
    },
    reload,
    shutDown: () => {
      for (const client of clients) client.close();
    },
    powerLost: () => {
      clients.clear();
      sshd = undefined;
    },
  };
}
