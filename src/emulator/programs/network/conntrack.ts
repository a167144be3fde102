import type { Process } from '../../host/index.ts';
import { inNetwork, reversed, type Flow, type Header } from '../../net/index.ts';
import { second } from '../../sim/index.ts';
import { Exit, oneOf, program, readOptions } from '../shared/options.ts';
import { portNamed, protocolNamed, protocolNumbers } from './names.ts';
import { isCapable } from './privilege.ts';
import { idleTime } from './sockets.ts';

const NAME = 'conntrack v1.4.7 (conntrack-tools)';
/** Seconds: the kernel's defaults for TCP, and for other protocols. */
const lifetimes = { SYN_SENT: 120, ESTABLISHED: 432_000, TIME_WAIT: 120, CLOSE: 10, other: 30 };

interface Entry extends Pick<Flow, 'protocol' | 'state'> {
  readonly left: number;
  readonly original: Header;
  readonly reply: Header;
}

/** An entry has the header with which a first packet entered or started in the namespace, and the one that it ended up with. */
function entriesOf(self: Process): Entry[] {
  const { plug } = self.space;
  return plug.flows.flatMap((flow) => {
    const { legs, protocol, state, reached } = flow;
    const left = Math.floor(lifetimes[protocol === 'tcp' ? state : 'other'] - idleTime(self, flow) / second);
    const entry = (original: Header, last: Header): Entry => ({
      protocol,
      state,
      left,
      original,
      reply: reversed(last),
    });
    return legs.flatMap(({ from, to, sender, before, wire, after, isDiverted, hasLeft }, n) => {
      const next = legs[n + 1];
      const passed = next?.sender === 'socket' ? undefined : next?.wire;
      // The kernel doesn't keep an entry for a packet that it drops.
      if (left < 0 || !(passed && (to === plug || isDiverted) ? next?.hasLeft : hasLeft)) return [];
      if (from === plug && sender === 'socket') return entry(before, (isDiverted && passed) || wire);
      return to === plug && from !== plug && n < reached ? entry(wire, passed ?? after) : [];
    });
  });
}

function entryText({ protocol, state, left, original, reply }: Entry): string {
  const tuple = ({ source, sourcePort, address, port }: Header, type: number): string =>
    `src=${source} dst=${address} ${protocol === 'icmp' ? `type=${type} code=0 id=${original.sourcePort}` : `sport=${sourcePort} dport=${port}`}`;
  const isTcp = protocol === 'tcp';
  const isAnswered = state !== 'SYN_SENT';
  return `${protocol.padEnd(8)} ${protocolNumbers.get(protocol)} ${left} ${isTcp ? `${state} ` : ''}${tuple(original, 8)} ${isAnswered ? '' : '[UNREPLIED] '}${tuple(reply, 0)} ${isTcp && isAnswered && state !== 'CLOSE' ? '[ASSURED] ' : ''}mark=0 use=1\n`;
}

/** Lists the connections that the kernel tracks, as recorded with conntrack 1.4.7. */
export const main = program(function* (self) {
  const { has, value, operands } = yield* readOptions(
    self,
    `L|dump C|count V|version p|proto|protonum= s|src|orig-src= d|dst|orig-dst= r|reply-src= q|reply-dst=
    sport|orig-port-src= dport|orig-port-dst= state= n|src-nat g|dst-nat j|any-nat`,
    { status: 2 },
  );
  const misuse = (text: string): never => {
    throw new Exit(`${NAME}: ${text}\nTry \`conntrack -h' or 'conntrack --help' for more information.\n`, 2);
  };
  if (has('V')) throw new Exit(`${NAME}\n`, 0);
  if (!has('L') && !has('C'))
    throw new Exit('Usage: conntrack [commands] [options]\nSwarmbox emulates the commands -L and -C.\n', 0);
  for (const word of operands) oneOf(word, ['conntrack'], 'the argument ');
  for (const name of ['sport', 'dport', 'state'] as const)
    if (has(name) && !has('p')) misuse(`unknown option \`--${name}'`);
  if (!isCapable(self, 'NET_ADMIN'))
    throw new Exit(`${NAME}: Operation failed: sorry, you must be root or get CAP_NET_ADMIN capability to do this\n`);
  const wanted = has('p') && (protocolNamed(value('p')!) ?? misuse(`\`${value('p')}' unsupported protocol`));
  const isAt = (name: 's' | 'd' | 'r' | 'q', address: string): boolean => inNetwork(value(name) ?? address)(address);
  const isPort = (name: 'sport' | 'dport', port: number): boolean => !has(name) || portNamed(value(name)!) === port;
  const found = entriesOf(self).filter(({ protocol, state, original, reply }) => {
    const isSourceNat = original.source !== reply.address;
    const isDestinationNat = original.address !== reply.source || original.port !== reply.sourcePort;
    return (
      (!wanted || wanted === protocol) &&
      (value('state') ?? state) === state &&
      isAt('s', original.source) &&
      isAt('d', original.address) &&
      isAt('r', reply.source) &&
      isAt('q', reply.address) &&
      isPort('sport', original.sourcePort) &&
      isPort('dport', original.port) &&
      (!has('n') || isSourceNat) &&
      (!has('g') || isDestinationNat) &&
      (!has('j') || isSourceNat || isDestinationNat)
    );
  });
  yield* self.print(has('C') ? `${found.length}\n` : found.map(entryText).join(''));
  if (!has('C')) yield* self.printError(`${NAME}: ${found.length} flow entries have been shown.\n`);
  return 0;
});
