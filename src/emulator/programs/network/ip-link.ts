import { frameBytes, type Process } from '../../host/index.ts';
import type { Counter, Device } from '../../net/index.ts';
import { isBusybox } from '../shared/busybox.ts';
import { Exit, NotEmulated } from '../shared/options.ts';
import { broadcast, flagsOf, isIdle, links, portsOf } from './links.ts';
import { isCapable } from './privilege.ts';

/* `ip link` and `ip address`, as recorded with iproute2 6.1. `-d` leaves out the settings that nothing here uses. */

export type Flag = '4' | '6' | 'brief' | 'details' | 'oneline' | 'stats';

export function linkNamed(self: Process, name: string, missing = `Cannot find device "${name}"`): Device {
  const link = self.space.plug.devices.get(name);
  if (!link) throw new Exit(isBusybox(self) ? `ip: can't find device '${name}'\n` : `${missing}\n`);
  return link;
}

/** Reads `KEY VALUE` pairs and refuses the keys in `others`. Any other word is the value of the first key. */
export function selectors<Key extends string>(
  words: readonly string[],
  keys: readonly Key[],
  others: string,
): Partial<Record<Key, string>> {
  const found: Partial<Record<Key, string>> = {};
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined; word = rest.shift()) {
    const key = keys.find((each) => each === word);
    if (others.split(' ').includes(word) || (!key && found[keys[0]!] !== undefined))
      throw new NotEmulated(`the argument ${word}`);
    const value = key ? rest.shift() : word;
    if (value === undefined) throw new Exit('Command line is not complete. Try option "help"\n', 255);
    found[key ?? keys[0]!] = value;
  }
  return found;
}

const fullName = ({ name, peer, tunnel, index }: Device): string =>
  peer || tunnel ? `${name}@if${peer?.index ?? index}` : name;

const stateOf = (link: Device): string =>
  link.kind === 'loopback' || link.tunnel ? 'UNKNOWN' : isIdle(link) ? 'DOWN' : 'UP';

/** A namespace numbers the others in the order in which it gets to know them. */
function namespaceId(link: Device): string {
  const otherOf = ({ peer, tunnel, owner }: Device) => peer?.owner ?? (tunnel && owner.root);
  const id = [...new Set([...link.owner.devices.values()].flatMap((each) => otherOf(each) ?? []))].findIndex(
    (each) => each === otherOf(link),
  );
  return id < 0 ? '' : ` link-netnsid ${id}`;
}

function details(link: Device): string {
  const { kind, master, tunnel, mac } = link;
  const own = {
    loopback: '',
    ether: '',
    veth: 'veth',
    bridge: `bridge forward_delay 1500 hello_time 200 max_age 2000 ageing_time 30000 stp_state 0 priority 32768 vlan_filtering 0 vlan_protocol 802.1Q bridge_id 8000.${mac.replace(/\b0/g, '')}`,
    vxlan: `vxlan id ${tunnel?.vni} srcport 0 0 dstport 4789 proxy l2miss l3miss ttl auto ageing 300 udpcsum noudp6zerocsumtx noudp6zerocsumrx`,
  }[kind];
  const port =
    master &&
    `bridge_slave state forwarding priority 32 cost ${tunnel ? 100 : 2} hairpin off guard off root_block off fastleave off learning on flood on port_id 0x${(0x8001 + portsOf(master).indexOf(link)).toString(16)}`;
  const limits = kind === 'loopback' ? 'minmtu 0 maxmtu 0' : 'minmtu 68 maxmtu 65535';
  return `${[` promiscuity ${master ? 1 : 0}  allmulti ${master ? 1 : 0} ${limits}`, own, port].filter(Boolean).join(' \n    ')} `;
}

function statistics({ received, sent }: Device): string {
  const row = (counter: Counter): string =>
    `${String(frameBytes(counter)).padStart(14)} ${String(counter.packets).padStart(7)}      0       0       0       0 \n`;
  return `    RX:  bytes packets errors dropped  missed   mcast           \n${row(received)}    TX:  bytes packets errors dropped carrier collsns           \n${row(sent)}`;
}

function head(link: Device, flags: ReadonlySet<Flag>, busybox: boolean, isLink: boolean): string {
  const { kind, master, mac } = link;
  const queue = kind === 'loopback' || kind === 'ether' ? 'qlen 1000' : '';
  const state = busybox ? '' : `state ${stateOf(link)}${isLink ? ' mode DEFAULT' : ''} group default `;
  const first = `${link.index}: ${fullName(link)}: <${flagsOf(link)}${busybox && link.peer ? ',M-DOWN' : ''}> mtu ${link.mtu} qdisc noqueue ${master ? `master ${master.name} ` : ''}${state}${queue}`;
  const hardware = kind === 'loopback' ? `loopback ${mac} brd ${mac}` : `ether ${mac} brd ff:ff:ff:ff:ff:ff`;
  const second = isLink || flags.has('details') || !(flags.has('4') || flags.has('6')) ? `\n    link/${hardware}` : '';
  return `${first}${second}${busybox ? '' : namespaceId(link)}${flags.has('details') ? details(link) : ''}\n`;
}

/** A load balancer has the virtual IPs as extra addresses. Only the loopback interface has one for IPv6. */
function addresses(link: Device): string[] {
  const { name, address, owner } = link;
  if (link.kind === 'loopback') return [`inet ${address} scope host lo`, 'inet6 ::1/128 scope host '];
  const virtual = owner.balancer?.services().filter(({ vip }) => link.reaches(vip)) ?? [];
  return address
    ? [`${address} brd ${broadcast(link)}`, ...virtual.map(({ vip }) => `${vip}/32`)].map(
        (text) => `inet ${text} scope global ${name}`,
      )
    : [];
}

export function showLinks(self: Process, flags: ReadonlySet<Flag>, words: readonly string[], isLink: boolean): string {
  // All interfaces are up.
  const { dev, type, master, scope } = selectors(
    words.filter((word) => word !== 'up'),
    ['dev', 'type', 'master', 'scope'],
    'to label group vrf nomaster dynamic permanent primary secondary tentative deprecated',
  );
  const all = links(self);
  const bridge = master && linkNamed(self, master);
  const wanted = [
    ...(flags.has('4') ? ['inet '] : flags.has('6') ? ['inet6'] : []),
    ...(scope ? [`scope ${scope}`] : []),
  ];
  const inOneLine = (text: string): string => text.replace(/\n(?!$)/g, '\\');
  return (dev ? [linkNamed(self, dev, `Device "${dev}" does not exist.`)] : all)
    .filter(
      (link) =>
        (!type || type === link.kind || (type === 'bridge_slave' && link.master)) &&
        (!bridge || link.master === bridge),
    )
    .map((link) => {
      const shown = isLink ? [] : addresses(link).filter((text) => wanted.every((part) => text.includes(part)));
      if (!isLink && shown.length === 0 && wanted.length > 0) return '';
      if (flags.has('brief')) {
        const more = isLink
          ? `${link.mac} <${flagsOf(link)}> `
          : shown.map((text) => `${text.split(' ')[1]!} `).join('');
        return `${fullName(link).padEnd(16)} ${stateOf(link).padEnd(14)} ${more}\n`;
      }
      const entries = shown.map((text) => `    ${text}\n       valid_lft forever preferred_lft forever\n`);
      if (flags.has('oneline') && !isLink)
        return entries.map((text) => `${link.index}: ${link.name}${inOneLine(text)}`).join('');
      const text =
        head(link, flags, isBusybox(self), isLink) + entries.join('') + (flags.has('stats') ? statistics(link) : '');
      return flags.has('oneline') ? inOneLine(text) : text;
    })
    .join('');
}

/** `ip link set NAME mtu BYTES`. */
export function setLink(self: Process, words: readonly string[]): void {
  const { dev, mtu } = selectors(
    words.filter((word) => word !== 'up'),
    ['dev', 'mtu'],
    'down',
  );
  if (dev === undefined) throw new Exit('Not enough information: "dev" argument is required.\n', 255);
  const link = linkNamed(self, dev);
  if (!isCapable(self, 'NET_ADMIN')) throw new Exit('RTNETLINK answers: Operation not permitted\n', 2);
  if (mtu === undefined) return;
  if (!/^\d+$/.test(mtu)) throw new Exit(`Error: argument "${mtu}" is wrong: Invalid "mtu" value\n\n`, 255);
  if (Number(mtu) < 68) throw new Exit('Error: mtu less than device minimum.\n', 2);
  if (Number(mtu) > 1500) throw new NotEmulated('an MTU above 1500');
  if (link.master) throw new NotEmulated("changing the MTU of a bridge's port");
  link.mtu = Number(mtu);
  link.owner.announceChange();
}
