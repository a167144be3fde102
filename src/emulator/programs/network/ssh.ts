import { NetError, type Process } from '../../host/index.ts';
import { SSH_PORT, type FromShell, type ToShell } from '../../host/ssh/protocol.ts';
import { CAUSE, causeOf } from '../../net/index.ts';
import { Channel, second, within, type Co } from '../../sim/index.ts';
import { Exit, NotEmulated, program, readOptions } from '../shared/options.ts';
import { FAILED, settingsFor } from './ssh-settings.ts';

type Connection = ReturnType<Process['connect']> extends Co<infer Made> ? Made : never;

const USAGE = 'usage: ssh [-t] [-l login_name] [-o option] [-p port] destination [command [argument ...]]\n';

interface Call {
  name: string;
  port: number;
  command: string | undefined;
  terminal: boolean;
  quiet: boolean;
  user: string | undefined;
  /** ServerAliveInterval and ServerAliveCountMax. */
  alive: { seconds: number; count: number };
}

/** The ssh client. It asks for no password and shows no host key, because the hosts of a lab trust each other. */
export const main = program(function* (self) {
  const read = (args: readonly string[]) =>
    readOptions(self, 'l= p= o= t T n q V', {
      // Every login is over IPv4, and needs neither a key nor an agent.
      inert: 'i= A a C x 4',
      args,
      stop: true,
      status: FAILED,
    });
  const { operands } = yield* read(self.argv.slice(1));
  const [destination] = operands;
  // Options may also follow the destination.
  const options = yield* read(self.argv.toSpliced(self.argv.length - operands.length, 1).slice(1));
  if (options.has('V')) {
    yield* self.printError('OpenSSH_9.2p1 Debian-2+deb12u7, OpenSSL 3.0.17 1 Jul 2025\n');
    return 0;
  }
  const [, login, alias = ''] = /^(?:(.*)@)?(.*)/.exec(destination ?? '')!;
  const settings = yield* settingsFor(self, alias, options.values('o'));
  const number = (key: string, usual: number): number => {
    const value = Number(settings.get(key) ?? usual);
    if (Number.isNaN(value)) throw new NotEmulated(`${key} ${settings.get(key)}`, 'Give a number.', FAILED);
    return value;
  };
  const [port, seconds] = [Number(options.value('p') ?? number('port', SSH_PORT)), number('connecttimeout', 0)];
  const user = options.value('l') ?? login ?? settings.get('user');
  const alive = { seconds: number('serveraliveinterval', 0), count: number('serveralivecountmax', 3) };
  if (destination === undefined || !(port > 0)) throw new Exit(USAGE, FAILED);
  if (options.has('n')) self.setFile(0, yield* self.open('/dev/null', 'r'));
  const name = settings.get('hostname')?.replaceAll('%h', alias) ?? alias;
  const command = options.operands.join(' ') || undefined;
  const terminal = self.stdin.terminal !== undefined && (options.last('t', 'T') ?? (command ? 'T' : 't')) === 't';
  const call = { name, port, user, alive, command, terminal, quiet: options.has('q') };
  let connection: Connection;
  try {
    const connecting = self.connect(name, port);
    connection = yield* seconds > 0
      ? within(self.clock, connecting, seconds * second, () => {
          throw new NetError('connection timed out');
        })
      : connecting;
  } catch (error) {
    if (!(error instanceof NetError)) throw error;
    throw new Exit(call.quiet ? '' : `ssh: ${problem(call, error)}\n`, FAILED);
  }
  return yield* session(self, call, connection);
});

function problem({ name, port }: Call, { fault }: NetError): string {
  if (fault === 'no such host') return `Could not resolve hostname ${name}: Name or service not known`;
  return `connect to host ${name} port ${port}: ${fault.charAt(0).toUpperCase()}${fault.slice(1)}`;
}

function* session(self: Process, call: Call, connection: Connection): Co<number> {
  const { terminal } = self.stdin;
  const send = (message: ToShell): void => connection.send(message);
  const events = new Channel<FromShell>();
  connection.onMessage((message) => events.push(message as FromShell));
  const { seconds, count } = call.alive;
  const timeout = `Timeout, server ${call.name} not responding.`;
  let farewell = `Connection to ${call.name} closed by remote host.`;
  connection.onClose((fault) => {
    if (seconds > 0 && fault === 'connection timed out')
      farewell = `${timeout} Swarmbox gives up 15 seconds after an unanswered probe.`;
    events.close();
  });
  function* receiveProbing(): Co<FromShell | undefined> {
    for (let probes = 0; probes <= count; probes++) {
      if (probes > 0) send({ probe: true });
      const event = yield* within(self.clock, events.receive(), seconds * second, () => null);
      if (event !== null) return event;
    }
    farewell = timeout;
    return undefined;
  }
  const { cols, rows } = terminal?.size ?? { cols: 80, rows: 24 };
  send({
    open: { cols, rows, user: call.user, command: call.command, terminal: call.terminal },
    [CAUSE]: causeOf(self.clock),
  });
  const mode = terminal?.mode;
  if (terminal && call.terminal) {
    terminal.mode = 'raw';
    self.trap('SIGWINCH', () => send({ size: [terminal.size.cols, terminal.size.rows] }));
  }
  const endReading = self.thread(forwardInput(self, send));
  try {
    for (;;) {
      const event = yield* seconds > 0 ? receiveProbing() : events.receive();
      if (!event) {
        yield* self.printError(`${farewell}\r\n`);
        return FAILED;
      }
      if ('exit' in event) {
        if (call.terminal && !call.quiet) yield* self.printError(`Connection to ${call.name} closed.\r\n`);
        return event.exit;
      }
      if ('data' in event) yield* (event.stream === 'stdout' ? self.stdout : self.stderr).write(event.data);
    }
  } finally {
    endReading();
    if (terminal && mode) terminal.mode = mode;
    connection.close();
  }
}

function* forwardInput(self: Process, send: (message: ToShell) => void): Co<void> {
  for (let data = yield* self.stdin.read(); data !== ''; data = yield* self.stdin.read()) send({ data });
  send({ end: true });
}
