import type { Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { broadcast, links, LOOPBACK, network, octets, type Link } from './links.ts';
import { bridges } from '../shared/engine-api.ts';
import { isBusybox } from '../shared/busybox.ts';
import { program } from '../shared/options.ts';

/** @param mode text that `ip link` prints, but `ip address` does not */
function head(link: Link, busybox: boolean, mode = ''): string {
  const lo = link.name === 'lo';
  const other = link.peer === undefined ? '' : `@if${String(link.peer)}`;
  const flags = lo
    ? 'LOOPBACK,UP,LOWER_UP'
    : link.idle
      ? 'NO-CARRIER,BROADCAST,MULTICAST,UP'
      : `BROADCAST,MULTICAST,UP,LOWER_UP${busybox && link.peer !== undefined ? ',M-DOWN' : ''}`;
  const master = link.master === undefined ? '' : `master ${link.master} `;
  const more = `${lo ? 'UNKNOWN' : link.idle ? 'DOWN' : 'UP'}${mode} group default ${lo ? 'qlen 1000' : ''}`;
  const tail = busybox ? (lo ? 'qlen 1000' : '') : `${master}state ${more}`;
  const kind = lo ? 'loopback' : 'ether';
  const brd = lo ? LOOPBACK.mac : 'ff:ff:ff:ff:ff:ff';
  const netns = link.peer === undefined || busybox ? '' : ' link-netnsid 0';
  return `${String(link.index)}: ${link.name}${other}: <${flags}> mtu ${String(link.mtu)} qdisc noqueue ${tail}\n    link/${kind} ${link.mac} brd ${brd}${netns}\n`;
}

interface Address {
  readonly family: 'inet' | 'inet6';
  readonly cidr: string;
  readonly details: string;
}

/** An interface's addresses, limited to one family by `-4` or `-6`. Only the loopback interface has an IPv6 address. */
function addresses(link: Link, flags: ReadonlySet<string>): Address[] {
  const lo = link.name === 'lo';
  const details = lo ? 'scope host lo' : `brd ${broadcast(link)} scope global ${link.name}`;
  const found: Address[] = [];
  if (link.address !== '' && !flags.has('-6'))
    found.push({ family: 'inet', cidr: `${link.address}/${String(link.prefix)}`, details });
  if (lo && !flags.has('-4')) found.push({ family: 'inet6', cidr: '::1/128', details: 'scope host ' });
  return found;
}

const addressEntry = ({ family, cidr, details }: Address): string =>
  `    ${family} ${cidr} ${details}\n       valid_lft forever preferred_lft forever\n`;

function routes(self: Process): string {
  const all = links(self);
  const sorted = [...all].sort((a, b) => {
    const at = octets(a.address).findIndex((octet, n) => octet !== octets(b.address)[n]);
    return at < 0 ? 0 : (octets(a.address)[at] ?? 0) - (octets(b.address)[at] ?? 0);
  });
  const first = all
    .filter(({ gateway }) => gateway)
    .map(({ gateway, name }) => `default via ${gateway ?? ''} dev ${name} \n`);
  const how = isBusybox(self) ? 'scope link  src' : 'proto kernel scope link src';
  const rest = sorted.map(
    (link) => `${network(link)}/${String(link.prefix)} dev ${link.name} ${how} ${link.address} \n`,
  );
  return [...first, ...rest].join('');
}

/** `-br`: a line for each interface. */
function brief(link: Link, object: 'address' | 'link', shown: readonly Address[]): string {
  const lo = link.name === 'lo';
  const name = link.name + (link.peer === undefined ? '' : `@if${String(link.peer)}`);
  const flags = lo ? 'LOOPBACK,UP,LOWER_UP' : 'BROADCAST,MULTICAST,UP,LOWER_UP';
  const more = object === 'link' ? `${link.mac} <${flags}>` : shown.map(({ cidr }) => cidr).join(' ');
  return `${name.padEnd(16)} ${(lo ? 'UNKNOWN' : 'UP').padEnd(14)} ${more} \n`;
}

/** `-o`: one line for each entry, with backslashes in place of its line breaks. */
function inOneLine(link: Link, object: 'address' | 'link', text: string): string {
  const joined = text.replace(/\n(?!$)/g, '\\');
  return object === 'link' ? joined : `${String(link.index)}: ${link.name}${joined}`;
}

interface Call {
  readonly self: Process;
  readonly busybox: boolean;
  /** Flags such as `-o`, `-br`, `-4`. */
  readonly flags: ReadonlySet<string>;
  readonly words: readonly string[];
}

/** A machine's interfaces, with those attached to its bridges. */
function* plugged(self: Process, own: readonly Link[]): Co<readonly Link[]> {
  if (self.space !== self.host.root) return own;
  const found = yield* bridges(self);
  const ends = found.flatMap(({ device, Containers = {} }) =>
    Object.values(Containers).map((end) => ({ device, end })),
  );
  const last = Math.max(...own.map(({ index }) => index));
  return [
    ...own.map((link) => ({
      ...link,
      idle: found.some(({ device }) => device === link.name) && !ends.some(({ device }) => device === link.name),
    })),
    ...ends.map(({ device, end: { EndpointID: id } }, n) => ({
      name: `veth${id.slice(0, 7)}`,
      index: last + 2 * n + 2,
      peer: last + 2 * n + 1,
      mac: `${id.slice(0, 1)}2:${id.slice(1, 11).replace(/(..)(?!$)/g, '$1:')}`,
      mtu: 1500,
      address: '',
      prefix: 0,
      gateway: undefined,
      master: device,
    })),
  ];
}

function* show({ self, busybox, flags, words }: Call, object: 'address' | 'link'): Co<number> {
  const verb = words.find((word) => /^(add|del|delete|set|change|replace|flush)$/.test(word));
  if (verb !== undefined) {
    yield* self.printError(`ip ${object} ${verb} is not emulated by Swarmbox.\n`);
    return 2;
  }
  const names = words.filter((word) => !/^(s|sh|show|list|ls|l|dev|up)$/.test(word));
  const type = names[0] === 'type' ? names.splice(0, 2)[1] : undefined;
  const [name] = names;
  const isBridge = /^(docker|br-)/;
  const all = [LOOPBACK, ...(yield* plugged(self, links(self)))].filter(
    (link) => type === undefined || (type === 'bridge' && isBridge.test(link.name)),
  );
  const found = name === undefined ? all : all.filter((link) => link.name === name);
  if (found.length === 0 && name !== undefined) {
    yield* self.printError(busybox ? `ip: can't find device '${name}'\n` : `Device "${name}" does not exist.\n`);
    return 1;
  }
  for (const link of found) {
    const top = head(link, busybox, object === 'link' ? ' mode DEFAULT' : '');
    const shown = object === 'address' ? addresses(link, flags) : [];
    if (object === 'address' && shown.length === 0 && (flags.has('-4') || flags.has('-6'))) continue;
    const entries = shown.map(addressEntry);
    if (flags.has('-br') || flags.has('-brief')) yield* self.print(brief(link, object, shown));
    else if (flags.has('-o') || flags.has('-oneline'))
      yield* self.print((object === 'link' ? [top] : entries).map((text) => inOneLine(link, object, text)).join(''));
    else yield* self.print(top + entries.join(''));
  }
  return 0;
}

function* route({ self, words }: Call): Co<number> {
  const target = words[0] === 'get' ? words[1] : undefined;
  if (target === undefined) {
    const only = words.find((word) => !/^(s|sh|show|list|ls|l)$/.test(word));
    const rows = routes(self).split('\n');
    yield* self.print(
      rows
        .filter((row) => row !== '' && (only === undefined || row.startsWith(`${only} `)))
        .map((row) => `${row}\n`)
        .join(''),
    );
    return 0;
  }
  const all = links(self);
  const inside = all.find((link) => network({ ...link, address: target }) === network(link));
  const way = inside ?? all.find(({ gateway }) => gateway);
  if (!/^\d+(\.\d+){3}$/.test(target)) {
    yield* self.printError(`Error: any valid prefix is expected rather than "${target}".\n`);
    return 1;
  }
  if (!way) {
    yield* self.printError('RTNETLINK answers: Network is unreachable\n');
    return 2;
  }
  const via = inside ? '' : `via ${way.gateway ?? ''} `;
  yield* self.print(`${target} ${via}dev ${way.name} src ${way.address} uid ${String(self.user.uid)} \n    cache \n`);
  return 0;
}

const objects: Readonly<Record<string, (call: Call) => Co<number>>> = {
  address: (call) => show(call, 'address'),
  link: (call) => show(call, 'link'),
  route,
  *neighbour({ self }) {
    for (const { gateway, name } of links(self)) if (gateway) yield* self.print(`${gateway} dev ${name} REACHABLE\n`);
    return 0;
  },
  // Docker keeps its network namespaces in another folder.
  *netns() {
    return 0;
  },
};

/** The full name of an abbreviated object or command. */
const fullName = (word: string): string | undefined =>
  word === 'neigh' ? 'neighbour' : Object.keys(objects).find((each) => word !== '' && each.startsWith(word));

/** Prints addresses, links, routes and neighbours, like BusyBox or iproute2. */
export const main = program(function* (self) {
  const flags = new Set(self.argv.slice(1).filter((word) => word.startsWith('-')));
  const words = self.argv.slice(1).filter((word) => !word.startsWith('-'));
  const busybox = isBusybox(self);
  const [word] = words;
  const object = objects[fullName(word ?? '') ?? ''];
  if (object) return yield* object({ self, busybox, flags, words: words.slice(1) });
  yield* self.printError(
    word === undefined
      ? 'Usage: ip [ OPTIONS ] OBJECT { COMMAND | help }\n'
      : busybox
        ? `ip: invalid argument '${word}' to 'ip'\n`
        : `Object "${word}" is unknown, try "ip help".\n`,
  );
  return 1;
});
