import { CAUSE, serveHttp, withCause, type Connection } from '../../net/index.ts';
import { run, sleep, type Co } from '../../sim/index.ts';
import { createPipe } from '../files/pipe.ts';
import { SSHD, type FromShell, type ShellRequest, type ToCaller, type ToShell } from './protocol.ts';
import type { OpenFile } from '../files/file-types.ts';
import type { Host, Process, SpawnOptions } from '../types.ts';

/* A remote shell over typed messages, without keys or passwords: all hosts of a lab trust each other. */

/** 1 MB a second, so that endless output advances the clock. */
const PER_CHARACTER = 1;

interface Session {
  /** Keys, or standard input. */
  input: (data: string) => void;
  end: () => void;
  resize: (cols: number, rows: number) => void;
  hangUp: () => void;
}

/** Guides log in with names such as `ubuntu` and `ec2-user`, so a name without an account stands for root. */
function loginOf({ root }: Host, name: string | undefined): Partial<SpawnOptions> {
  const user = root.users.find((each) => each.name === name);
  if (!user || user.uid === 0) return {};
  const entry = root.files
    .readFile('/etc/passwd')
    .split('\n')
    .find((line) => line.startsWith(`${user.name}:`));
  const home = entry?.split(':')[5] ?? '/';
  const env = { PATH: '/usr/local/bin:/usr/bin:/bin', HOME: home, USER: user.name, TERM: 'xterm-256color' };
  return { user, cwd: root.files.exists(home) ? home : '/', env: new Map(Object.entries(env)) };
}

/** Serves a client that has connected. It's in `clients` while it has a shell. */
export function serveClient(host: Host, connection: Connection, clients: Set<Connection>): void {
  const send = (message: FromShell): void => connection.send(message);
  let session: Session | undefined;
  connection.onClose(() => {
    clients.delete(connection);
    session?.hangUp();
  });
  connection.onMessage((raw) => {
    const message = raw as ToShell;
    if ('open' in message) session = withCause(host.clock, message[CAUSE], () => open(message.open));
    else if ('socket' in message) passTo(message.socket);
    else if ('data' in message) session?.input(message.data);
    else if ('size' in message) session?.resize(...message.size);
    else if ('probe' in message) send({ alive: true });
    else session?.end();
  });

  function passTo(socket: string): void {
    // The path may lead through links, as /var/run does.
    const { files } = host.root;
    const isSocket = (path: string): boolean => files.exists(path) && files.realpath(path) === files.realpath(socket);
    const [, handler] = (files.exists(socket) && [...host.sockets].find(([path]) => isSocket(path))) || [];
    connection.send({ listens: handler !== undefined } satisfies ToCaller);
    if (handler) serveHttp(host.clock, handler)(connection);
    else connection.close();
  }

  function open(request: ShellRequest): Session | undefined {
    clients.add(connection);
    const port = host.chance.between('ssh port', host.name, 32_768, 60_999);
    host.journal.write(SSHD, `Accepted publickey for root from ${connection.peerAddress} port ${port} ssh2`);
    const logOut = request.terminal ? host.journal.logIn('root', connection.peerAddress) : undefined;
    const argv = request.command === undefined ? ['-bash'] : ['bash', '-c', request.command];
    const program = host.root.files.exists('/bin/bash') ? host.root.files.program('/bin/bash') : undefined;
    const finish = (exit: number): void => {
      clients.delete(connection);
      logOut?.();
      host.journal.write(SSHD, `Disconnected from user root ${connection.peerAddress} port ${port}`);
      send({ exit });
      connection.close();
    };
    if (!program) {
      finish(127);
      return undefined;
    }
    const start = (files: readonly OpenFile[]): Process =>
      host.root.start({
        argv,
        program,
        ...loginOf(host, request.user),
        files: new Map(files.map((file, fd) => [fd, file])),
        onExit: ({ code }) => finish(code),
      });
    if (request.terminal) {
      const master = host.openTerminal(request.cols, request.rows);
      master.onOutput((data) => send({ stream: 'stdout', data }));
      start([master.slave, master.slave, master.slave]);
      return {
        input: (data) => master.input(data),
        end: () => master.input('\x04'),
        resize: (cols, rows) => master.resize(cols, rows),
        hangUp: () => master.hangUp(),
      };
    }
    const { reader, writer } = createPipe();
    const process = start([reader, sender('stdout'), sender('stderr')]);
    reader.close();
    return {
      input: (data) => void run(host.clock, writer.write(data), () => undefined),
      end: () => writer.close(),
      resize: () => undefined,
      hangUp: () => process.signal('SIGHUP'),
    };
  }

  function sender(stream: 'stdout' | 'stderr'): OpenFile {
    const file: OpenFile = {
      kind: 'pipe',
      terminal: undefined,

      *read(): Co<string> {
        return '';
      },
      *write(data): Co<void> {
        yield* sleep(host.clock, data.length * PER_CHARACTER);
        send({ stream, data });
      },
      dup: () => file,
      close: () => undefined,
    };
    return file;
  }
}
