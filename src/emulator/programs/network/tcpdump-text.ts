import { headerSizes, overheadOf, payloadOf, type Burst, type Frame, type Sighting } from '../../net/index.ts';
import { millisecond, mix } from '../../sim/index.ts';
import { decode, type Message } from '../../text/http.ts';
import { protocolNumbers } from './names.ts';

/*
 * Packets as tcpdump 4.99 prints them, from recordings. Numbers that the emulated network has no use for, such as
 * checksums and initial sequence numbers, are hashes of the others, so that they agree from one capture to the next.
 */

export interface Style {
  readonly verbosity: number;
  readonly isQuiet: boolean;
  readonly isAbsolute: boolean;
  readonly showsLink: boolean;
  readonly host: (address: string) => string;
  readonly port: (port: number) => string;
}

/** One packet of a burst, with the part of the text that it carries. */
export interface Captured extends Sighting {
  readonly text: string;
  /** How many packets its sender has sent. */
  readonly serial: number;
}

export const ETHERNET = 14;

/** Only plain HTTP and typed text are readable. */
function textOf({ message }: Burst): string {
  const { head, data } = payloadOf(message);
  return head ? decode(message as Message) : typeof data === 'string' ? data : '';
}

export function packetsOf(sighting: Sighting): Captured[] {
  const { burst } = sighting;
  const { packets, size, segment, sequence, flags } = burst;
  const text = sighting.protocol === 'esp' ? '' : textOf(burst);
  const serial = sighting.from.sent.packets;
  if (packets === 1) return [{ ...sighting, serial, text }];
  return Array.from({ length: packets }, (_, n) => {
    const [start, isLast] = [n * segment, n === packets - 1];
    const part = {
      size: Math.min(segment, size - start),
      sequence: sequence + start,
      flags: isLast ? flags : flags.replace('P', ''),
    };
    return {
      ...sighting,
      serial,
      text: text.slice(start, isLast ? undefined : start + segment),
      burst: { ...burst, ...part },
    };
  });
}

/** The bytes of an IP packet. A SYN has more options than other segments, and a reset has none. */
export const lengthOf = ({ protocol, inner, burst: { flags, size } }: Sighting): number =>
  size +
  headerSizes[inner?.protocol ?? protocol] +
  overheadOf(inner?.tunnel) +
  (flags.startsWith('S') ? 8 : flags.startsWith('R') ? -12 : 0);

const hash = (...parts: (string | number)[]): number => mix('packet', ...parts)[0];
const hex = (value: number, digits = 4): string => `0x${value.toString(16).padStart(digits, '0').slice(-digits)}`;
const checksumOf = ({ header, burst }: Sighting): number =>
  hash(header.source, header.sourcePort, burst.sequence, burst.acknowledged, burst.flags);

/** With checksum offload, a packet has no valid checksum until it has left its machine's card. */
const isUnfinished = ({ from, device }: Sighting): boolean =>
  from.owner.root === device.owner.root && !from.owner.card.disabled.has('tx-checksum-ip-generic');

function tcpText(packet: Captured, { verbosity, isQuiet, isAbsolute }: Style): string {
  const { header, burst, text, mtu, at } = packet;
  const { flags, size } = burst;
  if (isQuiet) return `tcp ${size}`;
  // The client's port is the one part of the header that no translation changes.
  const isReply = header.port > header.sourcePort;
  const [own = 0, other = 0] = [isReply, !isReply].map(
    (side) => hash(Math.max(header.port, header.sourcePort), String(side)) >>> 1,
  );
  const [isSyn, isReset] = [flags.startsWith('S'), flags.startsWith('R')];
  const scale = isAbsolute || isSyn || isReset ? 1 : 0;
  const sequence = flags === 'R.' ? 0 : burst.sequence + own * scale;
  const stamp = (base: number): number => (base + Math.floor(at / millisecond)) % 2 ** 32;
  const stamps = `TS val ${stamp(own)} ecr ${flags === 'S' ? 0 : stamp(other)}`;
  const sum = checksumOf(packet);
  const fields = [
    `Flags [${flags}]`,
    verbosity > 0 &&
      `cksum ${isUnfinished(packet) && !isReset ? `${hex(sum >>> 16)} (incorrect -> ${hex(sum)})` : `${hex(sum)} (correct)`}`,
    (size > 0 || flags !== '.' || verbosity > 1) && `seq ${sequence}${size > 0 ? `:${sequence + size}` : ''}`,
    flags.includes('.') && `ack ${burst.acknowledged + other * scale}`,
    `win ${isReset ? 0 : isSyn ? 64_240 : 502}`,
    !isReset && `options [${isSyn ? `mss ${mtu - 40},sackOK,${stamps},nop,wscale 7` : `nop,nop,${stamps}`}]`,
    `length ${size}`,
  ]
    .filter(Boolean)
    .join(', ');
  if (size === 0 || ![header.port, header.sourcePort].some((port) => port === 80 || port === 8080)) return fields;
  const lines = text.replace(/\r?\n$/, '').split(/\r?\n/);
  if (!/^HTTP\/| HTTP\/1\.\d$/.test(lines[0]!)) return `${fields}: HTTP`;
  return verbosity > 0 ? `${fields}: HTTP, length: ${size}\n\t${lines.join('\n\t')}` : `${fields}: HTTP: ${lines[0]}`;
}

function udpText(packet: Captured, style: Style): string {
  const { inner } = packet;
  const sum = checksumOf(packet);
  const isBad = inner?.isCorrupt || (isUnfinished(packet) && inner?.protocol !== 'icmp');
  const verdict =
    style.verbosity < 2 ? '' : isBad ? `[bad udp cksum ${hex(sum >>> 16)} -> ${hex(sum)}!] ` : '[udp sum ok] ';
  if (!inner || style.isQuiet) return `${verdict}UDP, length ${lengthOf(packet) - headerSizes.udp}`;
  return `${verdict}VXLAN, flags [I] (0x08), vni ${inner.tunnel.vni}\n${packetText({ ...packet, ...inner, inner: undefined }, style)}`;
}

const contents: Readonly<Record<Frame['protocol'], (packet: Captured, style: Style) => string>> = {
  tcp: tcpText,
  udp: udpText,
  icmp: ({ header, burst }) =>
    `ICMP echo ${burst.flags}, id ${header.sourcePort || header.port}, seq ${burst.sequence}, length ${burst.size + 8}`,
  esp: (packet) =>
    `ESP(spi=${hex(hash(packet.header.source, packet.header.address), 8)},seq=0x${packet.serial.toString(16)}), length ${lengthOf(packet) - headerSizes.esp}`,
};

/** @param isCooked it was captured on `any`, which replaces the Ethernet header */
export function packetText(packet: Captured, style: Style, isCooked = false): string {
  const { protocol, header, from, to, hops, device, direction, inner } = packet;
  const length = lengthOf(packet);
  const end = (address: string, port: number): string =>
    style.host(address) + (/tcp|udp/.test(protocol) ? `.${style.port(port)}` : '');
  const link = isCooked ? `ifindex ${device.index} ${from.mac}` : `${from.mac} > ${to.mac},`;
  return [
    isCooked ? `${device.name.padEnd(5)} ${direction.padEnd(3)} ` : '',
    style.showsLink ? `${link} ethertype IPv4 (0x0800), length ${length + (isCooked ? 20 : ETHERNET)}: ` : 'IP ',
    style.verbosity > 0
      ? `(tos 0x0, ttl ${64 - hops}, id ${hash(checksumOf(packet)) >>> 16}, offset 0, flags [${inner || packet.burst.flags === 'reply' ? 'none' : 'DF'}], proto ${protocol.toUpperCase()} (${protocolNumbers.get(protocol)}), length ${length})\n    `
      : '',
    `${end(header.source, header.sourcePort)} > ${end(header.address, header.port)}: ${contents[protocol](packet, style)}`,
  ].join('');
}

/** What `-A` prints. Headers and binary data are dots. */
export const dataText = (packet: Captured): string =>
  'E'.padEnd(lengthOf(packet) - (packet.text ? packet.burst.size : 0), '.') +
  packet.text.replaceAll('\r\n', '\n').replace(/[^ -~\n\t]/g, '.');
