import type { Process } from '../../host/index.ts';
import type { Sighting } from '../../net/index.ts';
import { millisecond, second, type Micros } from '../../sim/index.ts';
import { strftime } from '../../text/strftime.ts';
import { Exit, Failure, NotEmulated, oneOf, program, readOptions } from '../shared/options.ts';
import { isIdle, links } from './links.ts';
import { hostName, portName } from './names.ts';
import { isCapable } from './privilege.ts';
import { readPacketFilter } from './tcpdump-filter.ts';
import { dataText, ETHERNET, lengthOf, packetsOf, packetText, type Captured, type Style } from './tcpdump-text.ts';

/** How often the captured packets are printed, and how many can wait for that. */
const [INTERVAL, BUFFER] = [100 * millisecond, 2000];

/** The interfaces with their descriptions, in the order of `-D`. */
function interfacesOf(self: Process): [name: string, description: string][] {
  const all = links(self).filter(({ kind }) => kind !== 'loopback');
  const listed = (idle: boolean, text: string): [string, string][] =>
    all.filter((link) => isIdle(link) === idle).map(({ name }) => [name, text]);
  return [
    ...listed(false, '[Up, Running, Connected]'),
    ['any', '(Pseudo-device that captures on all interfaces) [Up, Running]'],
    ['lo', '[Up, Running, Loopback]'],
    ...listed(true, '[Up, Disconnected]'),
  ];
}

/** Returns a function that formats the time of each packet. `style` is the number of `-t`. */
function timestamps(style: number): (at: Micros) => string {
  let since: Micros | undefined;
  return (at) => {
    const isRelative = style === 3 || style === 5;
    const time = isRelative ? Math.max(0, at - (since ??= at)) : at;
    if (style === 3) since = at;
    const whole =
      style === 2
        ? Math.floor(time / second)
        : strftime(`${style === 4 ? '%Y-%m-%d ' : isRelative ? ' ' : ''}%H:%M:%S`, time);
    return style === 1 ? '' : `${whole}.${String(Math.floor(time % second)).padStart(6, '0')} `;
  };
}

/** Prints the packets at the interfaces of the network namespace that it runs in. */
export const main = program(function* (self) {
  const { has, value, values, operands } = yield* readOptions(
    self,
    'i|interface= c= n v e q t A T= S|absolute-tcp-sequence-numbers s|snapshot-length= Q|direction= D|list-interfaces p|no-promiscuous-mode',
    // Output is never buffered, names have no domains, and no file is written as any user.
    { inert: 'l U|packet-buffered immediate-mode N Z|relinquish-privileges=' },
  );
  const interfaces = interfacesOf(self);
  if (has('D')) throw new Exit(interfaces.map(([name, text], n) => `${n + 1}.${name} ${text}\n`).join(''), 0);
  const limit = Number(value('c') ?? Infinity);
  if (!(limit > 0)) throw new Failure(`invalid packet count ${value('c')}`);
  const snapshot = Number(value('s') ?? 0);
  if (snapshot !== 0 && !(snapshot >= 1500)) throw new NotEmulated('cutting packets short with -s');
  const way = oneOf(value('Q') ?? 'inout', ['in', 'out', 'inout'], '-Q ');
  const name = interfaces[Number(value('i') ?? 1) - 1]?.[0] ?? value('i');
  if (!isCapable(self, 'NET_RAW'))
    throw new Failure(
      `${name}: You don't have permission to perform this capture on that device\n(socket: Operation not permitted)`,
    );
  if (!interfaces.some(([each]) => each === name))
    throw new Failure(`${name}: No such device exists\n(No such device exists)`);
  const filter = operands.join(' ');
  const test = readPacketFilter(filter, (host) => self.space.lookup(host));
  if (/\b(arp|port (53|domain))\b/.test(filter) && !/not|!/.test(filter))
    yield* self.printError('tcpdump: Swarmbox does not emulate the packets of ARP and DNS.\n');
  // Packets for the usual port are decoded as VXLAN anyway.
  for (const type of values('T'))
    oneOf(type, filter.includes('4789') ? ['vxlan'] : [], 'decoding other ports with -T ');
  const isAny = name === 'any';
  const style: Style = {
    verbosity: values('v').length,
    isQuiet: has('q'),
    isAbsolute: has('S'),
    showsLink: has('e'),
    host: has('n') ? String : (address) => hostName(self, address),
    port: has('n') ? String : portName,
  };
  const isVisible = ({ device, direction }: Sighting): boolean =>
    (isAny || device.name === name) &&
    way.includes(direction === 'Out' ? 'out' : 'in') &&
    !(device.kind === 'loopback' && direction === 'Out') &&
    // A bridge only shows the frames between its ports in promiscuous mode.
    !(device.kind === 'bridge' && direction === 'P' && (isAny || has('p')));

  const { plug } = self.space;
  const waiting: Captured[] = [];
  let [printed, dropped, isStopped] = [0, 0, false];
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) self.trap(signal, () => (isStopped = true));
  const stop = plug.capture((sighting) => {
    if (self.exit) return stop();
    for (const packet of isVisible(sighting) ? packetsOf(sighting) : [])
      if (!test({ ...packet, flags: packet.burst.flags, length: lengthOf(packet) + ETHERNET })) continue;
      else if (waiting.length < BUFFER) waiting.push(packet);
      else dropped++;
  });
  yield* self.printError(
    `${isAny ? 'tcpdump: data link type LINUX_SLL2\n' : ''}tcpdump: ${has('v') ? '' : 'verbose output suppressed, use -v[v]... for full protocol decode\n'}listening on ${name}, link-type ${isAny ? 'LINUX_SLL2 (Linux cooked v2)' : 'EN10MB (Ethernet)'}, snapshot length ${snapshot || 262_144} bytes\n`,
  );
  const timestamp = timestamps(values('t').length);
  while (!isStopped && printed < limit) {
    yield* self.sleep(INTERVAL);
    plug.catchUp();
    const { clockSkew } = self.host;
    const due = waiting.sort((a, b) => a.at - b.at).filter(({ at }) => at + clockSkew <= self.clock.now).length;
    for (const packet of waiting.splice(0, Math.min(due, limit - printed))) {
      const data = has('A') ? `${dataText(packet)}\n` : '';
      yield* self.print(`${timestamp(packet.at + clockSkew)}${packetText(packet, style, isAny)}\n${data}`);
      printed++;
    }
  }
  stop();
  if (printed < limit) yield* self.print('\n');
  const packets = (count: number): string => `${count} packet${count === 1 ? '' : 's'}`;
  yield* self.printError(
    `${packets(printed)} captured\n${packets(printed + waiting.length + dropped)} received by filter\n${packets(dropped)} dropped by kernel\n`,
  );
  return 0;
});
