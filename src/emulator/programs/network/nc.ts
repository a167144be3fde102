import { NetError, type Process } from '../../host/index.ts';
import type { Attempt, Connection } from '../../net/index.ts';
import { Channel, second, type Co } from '../../sim/index.ts';
import { decode, encode, type Message } from '../../text/http.ts';
import { withTimeout } from '../http/client.ts';
import { isBusybox } from '../shared/busybox.ts';
import { Failure, NotEmulated, program, readOptions, type Options } from '../shared/options.ts';
import { isAddress, portName } from './names.ts';

/**
 * Sends what is typed and prints what arrives, until the other end closes.
 * @param escape a key that ends the exchange; returns true if it did
 */
export function* exchange(self: Process, connection: Connection, idle: number, escape = '\0'): Co<boolean> {
  const incoming = new Channel<Message>();
  connection.onClose(() => incoming.close());
  connection.onMessage((message) => incoming.push(message as Message));
  let left = false;
  const end = self.thread(
    (function* () {
      let text = '';
      for (let piece = yield* self.stdin.read(); piece !== ''; piece = yield* self.stdin.read()) {
        left = piece.includes(escape);
        if (left) return incoming.close();
        text += piece;
        // The head of a message is sent when it is complete, other text at once.
        if (/^([A-Z]+ \S+ HTTP|HTTP\/)/.test(text) && !/\r?\n\r?\n/.test(text)) continue;
        connection.send(encode(text));
        text = '';
      }
      if (text !== '') connection.send(encode(text));
      if (idle < Infinity) yield* self.sleep(idle);
      if (idle < Infinity) incoming.close();
    })(),
  );
  try {
    for (let message = yield* incoming.receive(); message; message = yield* incoming.receive()) {
      yield* self.print(decode(message));
      if ('response' in message && !message.streaming) break;
    }
  } finally {
    end();
    connection.close();
  }
  return left;
}

function* listen(self: Process, port: number, options: Options<'v' | 'k' | 'w'>): Co<number> {
  const { plug } = self.space;
  const accepted = new Channel<Connection>();
  const busybox = isBusybox(self);
  if (options.has('v') && !busybox) yield* self.printError(`Listening on 0.0.0.0 ${String(port)}\n`);
  let stop: () => void;
  try {
    stop = plug.listen(port, (connection) => accepted.push(connection), self.hostPid);
  } catch (error) {
    if (!(error instanceof NetError)) throw error;
    throw new Failure(busybox ? 'bind: Address in use' : 'Address already in use');
  }
  try {
    do {
      const connection = yield* accepted.receive();
      if (!connection) return 1;
      if (options.has('v'))
        yield* self.printError(
          `Connection received on ${connection.peerAddress} ${plug.flows.find(({ ends }) => ends.includes(connection))?.legs.at(-1)?.after.sourcePort}\n`,
        );
      yield* exchange(self, connection, Infinity);
    } while (options.has('k'));
  } finally {
    stop();
  }
  return 0;
}

/** The message of each version of nc about an open or closed port. */
function portMessage(self: Process, name: string, port: number, fault: string | undefined, protocol = 'tcp'): string {
  const ip = self.space.lookup(name)?.[0] ?? name;
  const place = name === ip ? name : `${name} (${ip})`;
  const words = fault && fault.charAt(0).toUpperCase() + fault.slice(1);
  if (isBusybox(self))
    return words === undefined
      ? `${name} (${ip}:${String(port)}) open\n`
      : `nc: ${name} (${ip}:${String(port)}): ${words}\n`;
  const service = portName(port).replace(/^\d+$/, '*');
  return words === undefined
    ? `Connection to ${place} ${String(port)} port [${protocol}/${service}] succeeded!\n`
    : `nc: connect to ${place} port ${String(port)} (tcp) ${words === 'Connection timed out' ? 'timed out: Operation now in progress' : `failed: ${words}`}\n`;
}

export function* dial(self: Process, name: string, port: number, limit: number): Co<Connection | string> {
  const how: Pick<Attempt, 'flow' | 'outcome'> = {};
  try {
    const found = yield* withTimeout(self, limit, (child) =>
      child.space.plug.dial(self.space.lookup(name)?.[0] ?? name, port, {
        pid: self.hostPid,
        onFlow: (flow) => (how.flow = flow),
      }),
    );
    if (found) how.outcome = 'answered';
    return found ?? 'connection timed out';
  } catch (error) {
    if (error instanceof NetError) return (how.outcome = error.fault);
    throw error;
  } finally {
    self.reportConnection(name, port, how);
  }
}

/** The time for which nc waits until a machine refuses its datagrams (Debian's UDP_SCAN_TIMEOUT). */
const UDP_PATIENCE = 3 * second;

/** Only a refusal is informative: both an open port and a cut link are silent, and nc counts both as a success. */
function* probeUdp(self: Process, name: string, port: number, options: Options<'v' | 'k' | 'w'>): Co<number> {
  const address = self.space.lookup(name)?.[0] ?? name;
  try {
    if (yield* self.space.plug.refusesUdp(address, port)) return 1;
  } catch (error) {
    if (!(error instanceof NetError)) throw error;
  }
  yield* self.sleep(options.value('w') === undefined ? UDP_PATIENCE : Number(options.value('w')) * second);
  if (options.has('v')) yield* self.printError(portMessage(self, name, port, undefined, 'udp'));
  return 0;
}

/** `80`, or each port of `79-81`. */
function portsOf(word: string): number[] {
  const [first = 0, last = first] = word.split('-').map(Number);
  if (!(first > 0 && last < 65_536)) throw new Failure(`port number invalid: ${word}`);
  return Array.from({ length: Math.max(0, last - first) + 1 }, (_, n) => first + n);
}

/**
 * Sends text between two hosts, and HTTP typed by hand. Connections carry typed messages (see
 * src/emulator/net/exchange.ts): typed text that forms a request or an answer is sent as an object, and a received
 * object is printed as text.
 */
export const main = program(function* (self) {
  // There is only IPv4.
  const options = yield* readOptions(self, 'l p= z v w= q= n k u N', { inert: '4' });
  if (options.has('p') && !options.has('l')) throw new NotEmulated('choosing the source port');
  if (options.has('u') && (options.has('l') || !options.has('z')))
    throw new Failure('UDP is emulated by Swarmbox only to test a port: nc -zvu HOST PORT');
  const [name, range] = options.operands;
  if (options.has('l')) return yield* listen(self, Number(options.value('p') ?? range ?? name), options);
  if (name === undefined || range === undefined) throw new Failure('usage: nc [-lvz] [-p port] [-w seconds] host port');
  if (options.has('n') ? !isAddress(name) : !self.space.lookup(name)) {
    if (!options.has('n')) self.reportLookup(name, []);
    throw new Failure(
      isBusybox(self)
        ? `bad address '${name}'`
        : `getaddrinfo for host "${name}" port ${range}: Name or service not known`,
    );
  }
  const limit = Number(options.value('w') ?? Infinity) * second;
  let status = 0;
  for (const port of portsOf(range)) {
    if (options.has('u')) {
      status = Math.max(status, yield* probeUdp(self, name, port, options));
      continue;
    }
    const answer = yield* dial(self, name, port, limit);
    const fault = typeof answer === 'string' ? answer : undefined;
    if (options.has('v') || (fault !== undefined && isBusybox(self)))
      yield* self.printError(portMessage(self, name, port, fault));
    if (typeof answer === 'string') status = 1;
    else if (options.has('z')) answer.close();
    else
      yield* exchange(
        self,
        answer,
        options.has('q') ? Number(options.value('q')) * second : options.has('N') ? second : limit,
      );
  }
  return status;
});
