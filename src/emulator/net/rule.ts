import { addressNumber, inNetwork } from './address.ts';

export type Protocol = 'tcp' | 'udp' | 'icmp' | 'esp';

/** A packet's addresses. For ICMP, the client's port is the echo ID and the other one is 0. */
export interface Header {
  readonly source: string;
  readonly sourcePort: number;
  readonly address: string;
  readonly port: number;
}

export interface Counter {
  packets: number;
  bytes: number;
}

/** A packet as the firewall of one namespace sees it. */
export interface Packet {
  readonly at: { owns: (address: string) => boolean };
  readonly protocol: Protocol;
  readonly header: Header;
  /** The header with which the connection's first packet reached this namespace, before any translation. */
  readonly original: Header;
  /** Interface names; empty where there is none. */
  readonly into: string;
  readonly out: string;
  /** Whether it opens a connection. */
  readonly isFirst: boolean;
  readonly isReply: boolean;
  /** Whether this namespace translates the connection's destination, and whether it load-balances it. */
  readonly isTranslated: boolean;
  readonly isBalanced: boolean;
  mark: number;
  /** Called for each LOG rule that it matches. */
  log: (rule: Rule) => void;
}

type Test = (packet: Packet) => boolean;
type Matcher<T> = (value: string) => (found: T) => boolean;

const ports: Matcher<number> = (value) => {
  const ranges = value.split(',').map((range) => range.split(':').map(Number));
  return (port) => ranges.some((range) => port >= range[0]! && port <= range.at(-1)!);
};

const device: Matcher<string> = (value) =>
  value.endsWith('+') ? (name) => name.startsWith(value.slice(0, -1)) : (name) => name === value;

const range: Matcher<string> = (value) => {
  const [first = 0, last = 0] = value.split('-').map(addressNumber);
  return (address) => addressNumber(address) >= first && addressNumber(address) <= last;
};

const states: Matcher<Packet> = (value) => {
  const [fresh, established, translated] = ['NEW', 'ESTABLISHED', 'DNAT'].map((state) => value.includes(state));
  return (packet) => (packet.isFirst ? fresh! : established!) || (translated! && packet.isTranslated);
};

const on =
  <T>(matcher: Matcher<T>, field: (packet: Packet) => T): Matcher<Packet> =>
  (value) => {
    const test = matcher(value);
    return (packet) => test(field(packet));
  };

const sourcePort = on(ports, ({ header }) => header.sourcePort);
const port = on(ports, ({ header }) => header.port);

const matchers = {
  '-s': on(inNetwork, ({ header }) => header.source),
  '-d': on(inNetwork, ({ header }) => header.address),
  '-i': on(device, ({ into }) => into),
  '-o': on(device, ({ out }) => out),
  '-p': (value) => (packet) => packet.protocol === value,
  '--sport': sourcePort,
  '--sports': sourcePort,
  '--dport': port,
  '--dports': port,
  '--tcp-flags': () => (packet) => packet.isFirst,
  '--icmp-type': (value) => (packet) => value === 'any' || value === (packet.isReply ? '0' : '8'),
  '--state': states,
  '--ctstate': states,
  '--ctorigsrc': on(inNetwork, ({ original }) => original.source),
  '--ctorigdst': on(inNetwork, ({ original }) => original.address),
  '--ctorigsrcport': on(ports, ({ original }) => original.sourcePort),
  '--ctorigdstport': on(ports, ({ original }) => original.port),
  '--ctdir': (value) => (packet) => packet.isReply === (value === 'REPLY'),
  '--src-type': () => (packet) => packet.at.owns(packet.header.source),
  '--dst-type': () => (packet) => packet.at.owns(packet.header.address),
  '--src-range': on(range, ({ header }) => header.source),
  '--dst-range': on(range, ({ header }) => header.address),
  '--mark': (value) => (packet) => packet.mark === Number(value),
  '--ipvs': () => (packet) => packet.isBalanced,
  '--comment': () => () => true,
} satisfies Record<string, Matcher<Packet>>;

/** What a rule requires of a packet. */
export interface Condition {
  readonly flag: keyof typeof matchers;
  readonly value: string;
  readonly negated: boolean;
  /** The extension that provides it, as named by `-m`; empty for the basic conditions. */
  readonly module: string;
}

/** A firewall rule, with the traffic that it has matched. */
export class Rule implements Counter {
  packets = 0;
  bytes = 0;
  /** As `iptables -S` prints it after the chain's name. Two rules are equal if their texts are. */
  readonly text: string;
  readonly conditions: Condition[] = [];
  /** Empty for a rule that only counts packets. */
  readonly target: string;
  /** The value of the target's first option, such as the address after `--to-destination`. */
  readonly argument: string;
  /** With `-g`, the target chain doesn't return to this one. */
  readonly isGoto: boolean;
  readonly #tests: Test[] = [];

  /** @param text must be exactly what `iptables -S` would print, because it isn't checked */
  constructor(text: string) {
    this.text = text;
    const words: string[] = text.match(/"(?:\\.|[^"\\])*"|FIN,SYN,RST,ACK SYN|\S+/gs) ?? [];
    const take = (): string => (words.shift() ?? '').replace(/^"|"$|\\(.)/gs, '$1');
    let module = '';
    while (words.length > 0 && words[0] !== '-j' && words[0] !== '-g') {
      const negated = words[0] === '!' && take() === '!';
      const flag = take() as Condition['flag'] | '-m';
      const value = flag === '--ipvs' ? '' : take();
      if (flag === '-m') module = value;
      else {
        const test = matchers[flag](value);
        this.conditions.push({ flag, value, negated, module });
        this.#tests.push(negated ? (packet) => !test(packet) : test);
      }
    }
    this.isGoto = take() === '-g';
    this.target = take();
    take();
    this.argument = take();
  }

  matches(packet: Packet): boolean {
    for (const test of this.#tests) if (!test(packet)) return false;
    return true;
  }
}
