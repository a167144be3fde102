import { isOutside, NetError, type Process } from '../../host/index.ts';
import { headerSizes, type Echo } from '../../net/index.ts';
import { millisecond, second, type Co, type Micros } from '../../sim/index.ts';
import { reverseName } from './name-server.ts';
import { isBusybox } from '../shared/busybox.ts';
import { Failure, oneOf, program, readOptions } from '../shared/options.ts';

interface Tally {
  sent: number;
  errors: number;
  readonly times: Micros[];
}

/** The most data that fits into an IP packet. */
const LARGEST = 65_507;

const ms = (time: Micros): string => (time / millisecond).toFixed(3);

/** The square root, to a microsecond (Newton's method, the same on every machine). */
function root(of: number): number {
  let guess = of;
  for (let next = (guess + 1) / 2; next < guess; next = (guess + of / guess) / 2) guess = next;
  return guess;
}

/** The messages of one version of ping. */
interface Messages {
  readonly head: (name: string, address: string, size: number) => string;
  readonly answer: (who: string, address: string, size: number, n: number, ttl: number, time: Micros) => string;
  readonly tally: (tally: Tally, took: Micros) => string;
  /** The line for an unreachable destination, and whether ping ends with it. */
  readonly fault: (fault: string, own: string, n: number) => { text: string; error: boolean; fatal: boolean };
  readonly unknown: (name: string) => string;
  /** Exit statuses: no answer, unknown name. */
  readonly failed: { readonly silent: number; readonly unknown: number };
}

const lost = ({ sent, times }: Tally): number => Math.floor((100 * (sent - times.length)) / Math.max(1, sent));

const least = (times: readonly Micros[]): Micros => Math.min(...times);

const mean = (times: readonly Micros[]): Micros => times.reduce((sum, time) => sum + time, 0) / times.length;

const busybox: Messages = {
  head: (name, address, size) => `PING ${name} (${address}): ${String(size)} data bytes\n`,
  answer: (_, address, size, n, ttl, time) =>
    `${String(size + 8)} bytes from ${address}: seq=${String(n)} ttl=${String(ttl)} time=${ms(time)} ms\n`,
  tally: (tally) => {
    const { sent, times } = tally;
    const trip = `round-trip min/avg/max = ${[least(times), mean(times), Math.max(...times)].map(ms).join('/')} ms\n`;
    return `${String(sent)} packets transmitted, ${String(times.length)} packets received, ${String(lost(tally))}% packet loss\n${times.length > 0 ? trip : ''}`;
  },
  fault: (fault) => {
    const unreachable = fault === 'network is unreachable';
    return { text: unreachable ? 'ping: sendto: Network unreachable\n' : '', error: true, fatal: unreachable };
  },
  unknown: (name) => `ping: bad address '${name}'\n`,
  failed: { silent: 1, unknown: 1 },
};

const iputils: Messages = {
  head: (name, address, size) => `PING ${name} (${address}) ${String(size)}(${String(size + 28)}) bytes of data.\n`,
  answer: (who, _, size, n, ttl, time) => {
    // Three significant digits, and at most three decimals.
    const digits = [1, 10, 100].filter((least) => time < least * millisecond).length;
    return `${String(size + 8)} bytes from ${who}: icmp_seq=${String(n + 1)} ttl=${String(ttl)} time=${(time / millisecond).toFixed(digits)} ms\n`;
  },
  tally: (tally, took) => {
    const { sent, errors, times } = tally;
    const wrong = errors > 0 ? `+${String(errors)} errors, ` : '';
    const average = times.length > 0 ? mean(times) : 0;
    const spread = root(mean(times.map((time) => (time - average) * (time - average))));
    const trip = `rtt min/avg/max/mdev = ${[least(times), average, Math.max(...times), spread].map(ms).join('/')} ms\n`;
    return `${String(sent)} packets transmitted, ${String(times.length)} received, ${wrong}${String(lost(tally))}% packet loss, time ${String(Math.floor(took / millisecond))}ms\n${times.length > 0 ? trip : '\n'}`;
  },
  fault: (fault, own, n) =>
    fault === 'network is unreachable'
      ? { text: 'ping: connect: Network is unreachable\n', error: true, fatal: true }
      : { text: `From ${own} icmp_seq=${String(n + 1)} Destination Host Unreachable\n`, error: false, fatal: false },
  unknown: (name) => `ping: ${name}: Name or service not known\n`,
  failed: { silent: 1, unknown: 2 },
};

/** The name of an address, if ping was given a name. Docker's name server has one for each container. */
function nameOf({ space }: Process, name: string, address: string): string {
  if (name === address) return address;
  const found = !space.resolver || isOutside(address) ? name : space.resolver(reverseName(address))?.[0];
  return `${found ?? address} (${address})`;
}

/** A small random difference between the times of packets. */
const withJitter = (self: Process, time: Micros): Micros =>
  time + self.chance.integer('ping', self.host.name, 1 + time / 4);

/** Measures the time to a host, with the output of BusyBox or iputils. */
export const main = program(function* (self) {
  // There is only IPv4.
  const options = yield* readOptions(self, 'c= i= W= w= s= M= q n', { inert: '4', notInBusybox: 'M', status: 2 });
  const [name] = options.operands;
  if (name === undefined) throw new Failure('usage error: Destination address required');
  const words = isBusybox(self) ? busybox : iputils;
  const number = (letter: 'c' | 'i' | 'W' | 'w' | 's', usual: number): number => Number(options.value(letter) ?? usual);
  for (const letter of ['c', 'i', 'W', 'w', 's'] as const)
    if (
      !(number(letter, 0) >= 0) ||
      (letter === 's' && !(Number.isInteger(number('s', 0)) && number('s', 0) <= LARGEST))
    )
      throw new Failure(`invalid ${isBusybox(self) ? 'number' : 'argument:'} '${options.value(letter)}'`);
  const strategy = oneOf(options.value('M') ?? 'want', ['do', 'want', 'dont'], '-M ');
  const [address] = self.space.lookup(name) ?? [];
  if (address === undefined) {
    self.reportLookup(name, []);
    yield* self.printError(words.unknown(name));
    return words.failed.unknown;
  }
  const who = options.has('n') ? address : nameOf(self, name, address);
  const size = number('s', 56);
  const tally: Tally = { sent: 0, errors: 0, times: [] };
  const start = self.clock.now;
  const end = function* (): Co<number> {
    yield* self.print(`\n--- ${name} ping statistics ---\n${words.tally(tally, last - start)}`);
    return tally.times.length > 0 ? 0 : words.failed.silent;
  };
  yield* self.print(words.head(name, address, size));
  let stop = false;
  /** When a packet was last sent or received. */
  let last = start;
  self.trap('SIGINT', () => {
    stop = true;
  });
  const limit = number('c', Infinity);
  const deadline = start + number('w', Infinity) * second;
  const { plug } = self.space;
  const { ip: own, mtu } = plug.deviceTo(plug.owns(address) ? '127.0.0.1' : address);
  for (let n = 0; n < limit && !stop && self.clock.now < deadline; n++) {
    const begun = (last = self.clock.now);
    if (strategy === 'do' && size + headerSizes.icmp > mtu) {
      tally.sent++;
      tally.errors++;
      yield* self.printError(`ping: local error: message too long, mtu=${mtu}\n`);
      yield* self.sleep(number('i', 1) * second);
      continue;
    }
    const answer = yield* once(self, address, { size, sequence: words === busybox ? n : n + 1, id: self.pid });
    tally.sent++;
    if (typeof answer === 'string') {
      const { text, error, fatal } = words.fault(answer, own, n);
      if (!error) tally.errors++;
      yield* error ? self.printError(text) : self.print(text);
      if (fatal) return words.failed.unknown;
    } else if (answer) {
      last = self.clock.now;
      const time = withJitter(self, answer.time);
      tally.times.push(time);
      if (!options.has('q')) yield* self.print(words.answer(who, address, size, n, answer.ttl, time));
    }
    // After the last packet, ping waits for late answers.
    const wait = n + 1 >= limit ? (answer ? 0 : number('W', 10) * second) : number('i', 1) * second;
    const left = Math.min(begun + wait, deadline) - self.clock.now;
    for (let slept = 0; slept < left && !stop; slept += 100 * millisecond)
      yield* self.sleep(Math.min(100 * millisecond, left - slept));
  }
  return yield* end();
});

function* once(self: Process, address: string, echo: Echo): Co<{ time: Micros; ttl: number } | string | undefined> {
  try {
    return yield* self.ping(address, echo);
  } catch (error) {
    if (error instanceof NetError) return error.fault;
    throw error;
  }
}
