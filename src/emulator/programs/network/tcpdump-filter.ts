import { inNetwork, type Frame } from '../../net/index.ts';
import { Failure, NotEmulated } from '../shared/options.ts';
import { compare, readExpression, type Test } from './expression.ts';
import { isAddress, networkOf, portNamed, protocolNamed } from './names.ts';

/* The common part of pcap-filter(7). Like the real filter, it sees only the outer headers of a tunnel's packets. */

export interface Filtered extends Pick<Frame, 'protocol' | 'header'> {
  /** As in `Burst`. */
  readonly flags: string;
  /** Bytes, with the Ethernet header. */
  readonly length: number;
}

const constants = new Map(
  Object.entries({
    'tcp-fin': 1,
    'tcp-syn': 2,
    'tcp-rst': 4,
    'tcp-push': 8,
    'tcp-ack': 16,
    'tcp-urg': 32,
    'icmp-echoreply': 0,
    'icmp-unreach': 3,
    'icmp-echo': 8,
  }),
);
/** A comparison such as `tcp[tcpflags] & (tcp-syn|tcp-rst) != 0`. */
const FIELD =
  /(tcp\[(?:tcpflags|13)\]|icmp\[(?:icmptype|0)\]|len\b)\s*(?:&\s*(\([^()]*\)|[\w-]+)\s*)?(==?|!=|[<>]=?)\s*(\([^()]*\)|[\w-]+)/;
const WORD = new RegExp(`${FIELD.source}|&&|\\|\\||[^\\s()!&|]+|\\S`, 'g');
const OTHERS =
  /\[|:|^(ether|link|vlan|mpls|geneve|gateway|broadcast|multicast|inbound|outbound|ifindex|protochain|mask|len|stp|llc|pppoe[ds]|wlan)$/;

function fail(reason: string): never {
  throw new Failure(reason);
}

function readField([, field = '', mask, operator = '', value = '']: RegExpExecArray, invalid: Error): Test<Filtered> {
  const number = (text: string): number =>
    text
      .replace(/[()\s]/g, '')
      .split('|')
      .reduce((sum, word) => {
        const bits = constants.get(word) ?? Number(word);
        if (Number.isNaN(bits)) throw word.includes('-') ? new NotEmulated(`the filter ${word}`) : invalid;
        return sum | bits;
      }, 0);
  const [bits, wanted] = [mask ? number(mask) : -1, number(value)];
  return ({ protocol, flags, length }) => {
    if (field === 'len') return compare(operator, length & bits, wanted);
    const found =
      protocol === 'icmp'
        ? flags === 'request'
          ? 8
          : 0
        : [...flags].reduce((sum, letter) => sum | (1 << 'FSRP.'.indexOf(letter)), 0);
    return field.startsWith(protocol) && compare(operator, found & bits, wanted);
  };
}

type Lookup = (name: string) => string[] | undefined;

/** Returns a test for one end of a packet. */
function readEnd(kind: string, text: string, lookup: Lookup): (address: string, port: number) => boolean {
  if (kind.startsWith('port')) {
    const [first = 0, last = first] = (kind === 'port' ? [text] : text.split('-')).map(
      (name) => portNamed(name) ?? fail(`unknown port '${name}'`),
    );
    return (_, port) => port >= first && port <= last;
  }
  const [start = '', length] = text.split('/');
  const bits = length ?? 8 * start.split('.').length;
  if (kind === 'host' && start !== text) fail('Mask syntax for networks only');
  const address = `${start}.0.0.0`.split('.', 4).join('.');
  if (!isAddress(address)) {
    const addresses =
      (kind === 'host' ? lookup(text) : undefined) ?? fail(`unknown ${kind === 'host' ? kind : 'network'} '${text}'`);
    return (found) => addresses.includes(found);
  }
  if (!(Number(bits) <= 32)) fail('mask length must be <= 32');
  if (networkOf(address, Number(bits)) !== address) fail(`non-network bits set in "${text}"`);
  return inNetwork(`${address}/${bits}`);
}

export function readPacketFilter(text: string, lookup: Lookup): Test<Filtered> {
  const words: string[] =
    text
      .replace(/\b(src or dst|dst or src)\b/g, 'either')
      .replace(/\b(src and dst|dst and src)\b/g, 'both')
      .replace(/\bgreater\b/g, 'len >=')
      .replace(/\bless\b/g, 'len <=')
      .match(WORD) ?? [];
  const other = words.find((word) => OTHERS.test(word) && !FIELD.test(word));
  if (other) throw new NotEmulated(`the filter ${other}`);
  const invalid = new Failure("can't parse filter expression: syntax error");
  const take = (form: RegExp): string | undefined => (form.test(words[0] ?? '') ? words.shift() : undefined);
  /** A value without qualifiers has those of the one before, as in `port 80 or 443`. */
  let qualifiers: (string | undefined)[] = [];
  const primitive = (): Test<Filtered> => {
    const field = FIELD.exec(take(FIELD) ?? '');
    if (field) return readField(field, invalid);
    const given = [
      take(/^(ip6?|tcp|udp|icmp6?|esp|ah|r?arp|sctp|igmp|vrrp)$/),
      take(/^(src|dst|either|both)$/),
      take(/^(host|net|port|portrange|proto)$/),
    ];
    if (given.some(Boolean)) qualifiers = given;
    const [wanted = 'ip', side, kind = side && 'host'] = qualifiers;
    const isWanted: Test<Filtered> = ({ protocol }) => wanted === 'ip' || wanted === protocol;
    if (!kind && given[0]) return isWanted;
    if (kind && /^(\(|not|!)$/.test(words[0] ?? ''))
      throw new NotEmulated(`"${words[0]}" after ${kind}`, `Put it before ${kind}.`);
    const value = take(/^[\w\\]/);
    if (!kind || !value) throw invalid;
    if (kind === 'proto')
      return (packet) => isWanted(packet) && packet.protocol === protocolNamed(value.replace('\\', ''));
    const isAt = readEnd(kind, value, lookup);
    return (packet) => {
      const { protocol, header } = packet;
      if (!isWanted(packet) || (kind.startsWith('port') && protocol !== 'tcp' && protocol !== 'udp')) return false;
      const [from, to] = [isAt(header.source, header.sourcePort), isAt(header.address, header.port)];
      return side === 'both' ? from && to : (side !== 'dst' && from) || (side !== 'src' && to);
    };
  };
  return readExpression(words, primitive, invalid);
}
