import type { Packet, Process, Verdict } from '../../host/index.ts';

/*
 * A machine's packet filter: the chains INPUT and OUTPUT, which see what the machine itself receives and sends. That includes
 * the swarm's management traffic, gossip and overlay networks. Traffic to a container's published port is forwarded, so
 * neither chain sees it.
 */

/** What a rule requires of a packet. */
export interface Condition {
  readonly field: keyof typeof tests;
  /** In the form that `iptables -S` prints: `10.0.0.0/8`, `80,6000:6007`, `RELATED,ESTABLISHED`. */
  readonly value: string;
  readonly negated?: boolean;
  /** The extension that provides it, as named by `-m`. */
  readonly module?: string;
}

/** The answers that REJECT can send, and what they mean to the sender. */
export const rejections = {
  'icmp-port-unreachable': 'reject',
  'tcp-reset': 'reject',
  'icmp-host-unreachable': 'prohibit',
  'icmp-host-prohibited': 'prohibit',
  'icmp-admin-prohibited': 'prohibit',
} as const satisfies Record<string, Verdict>;

export interface Rule {
  readonly conditions: readonly Condition[];
  /** A rule without a target only counts packets. */
  readonly target: '' | 'ACCEPT' | 'DROP' | 'REJECT';
  readonly rejectWith?: keyof typeof rejections;
}

export interface Chain {
  policy: 'ACCEPT' | 'DROP';
  rules: Rule[];
}

export type Firewall = Readonly<Record<Packet['chain'], Chain>>;

/** The network of an address: `10.1.2.3` with 8 bits is `10.0.0.0`. */
export const networkOf = (address: string, bits: number): string =>
  address
    .split('.')
    .map((octet, n) => Number(octet) & (0xff00 >> Math.max(0, Math.min(8, bits - 8 * n))))
    .join('.');

function contains(network: string, address: string): boolean {
  const [base = '', bits = '32'] = network.split('/');
  return networkOf(base, Number(bits)) === networkOf(address, Number(bits));
}

const covers = (ports: string, port: number): boolean =>
  ports.split(',').some((range) => {
    const [first = '', last = first] = range.split(':');
    return port >= Number(first) && port <= Number(last);
  });

const tests = {
  source: (value, { source }) => contains(value, source),
  destination: (value, { destination }) => contains(value, destination),
  device: (value, { device }) => (value.endsWith('+') ? device.startsWith(value.slice(0, -1)) : value === device),
  protocol: (value, { protocol }) => value === protocol,
  sourcePort: (value, { sourcePort }) => covers(value, sourcePort),
  port: (value, { port }) => covers(value, port),
  state: (value, { established }) => value.split(',').includes(established ? 'ESTABLISHED' : 'NEW'),
  icmpType: (value, { established }) => value === (established ? '0' : '8'),
  comment: () => true,
} satisfies Record<string, (value: string, packet: Packet) => boolean>;

/** The first matching rule with a target decides; without one, the chain's policy does. */
function verdictOf({ policy, rules }: Chain, packet: Packet): Verdict {
  const { target = policy, rejectWith = 'icmp-port-unreachable' } =
    rules.find(
      (rule) =>
        rule.target !== '' &&
        rule.conditions.every(({ field, value, negated = false }) => tests[field](value, packet) !== negated),
    ) ?? {};
  if (target === 'REJECT') return rejections[rejectWith];
  return target === 'DROP' ? 'deny' : 'allow';
}

const firewalls = new WeakMap<object, Firewall>();

/** The filter of a process's machine. It accepts everything until it has rules. */
export function firewallOf({ host }: Process): Firewall {
  const firewall = firewalls.get(host) ?? {
    INPUT: { policy: 'ACCEPT', rules: [] },
    OUTPUT: { policy: 'ACCEPT', rules: [] },
  };
  firewalls.set(host, firewall);
  return firewall;
}

/** Puts changed rules into effect, for open connections too. */
export function apply(self: Process): void {
  const firewall = firewallOf(self);
  self.host.plug.filter = (packet) => verdictOf(firewall[packet.chain], packet);
}
