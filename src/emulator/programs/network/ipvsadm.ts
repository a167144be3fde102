import type { Process } from '../../host/index.ts';
import { addressNumber, type BackendUsage, type Flow, type Header, type VirtualService } from '../../net/index.ts';
import { second } from '../../sim/index.ts';
import { Exit, program, readOptions } from '../shared/options.ts';
import { hostName, portName } from './names.ts';
import { isCapable } from './privilege.ts';
import { idleTime } from './sockets.ts';

const HEAD = 'IP Virtual Server version 1.2.1 (size=4096)\n';
/** The seconds for which IPVS keeps connections that aren't established (Linux ip_vs_proto_tcp.c). */
const lifetimes = { SYN_SENT: 60, TIME_WAIT: 120, CLOSE: 10 };

interface Entry {
  readonly state: Flow['state'];
  /** Seconds. */
  readonly left: number;
  readonly header: Header;
  readonly backend: string;
}

function entriesOf(self: Process): Entry[] {
  const { plug } = self.space;
  return plug.flows.flatMap((flow) => {
    const { legs, state, expiry } = flow;
    const n = legs.findIndex(({ from, sender }) => from === plug && sender === 'balancer');
    const left = state === 'ESTABLISHED' ? expiry / second : lifetimes[state] - idleTime(self, flow) / second;
    return n > 0 && left > 0 ? { state, left, header: legs[n - 1]!.after, backend: legs[n]!.hop.address } : [];
  });
}

function connections(entries: readonly Entry[], end: (address: string, port: number) => string): string {
  const rows = entries.map(({ state, left, header, backend }) => {
    const time = [left / 60, left % 60].map((part) => String(Math.floor(part)).padStart(2, '0')).join(':');
    return `TCP ${time.padEnd(6)} ${state.replace('SENT', 'RECV').padEnd(11)} ${end(header.source, header.sourcePort).padEnd(18)} ${end(header.address, header.port).padEnd(18)} ${end(backend, header.port)}\n`;
  });
  return `IPVS connection entries\npro expire state       source             virtual            destination\n${rows.join('')}`;
}

function table(services: readonly VirtualService[], entries: readonly Entry[]): string {
  const count = (address: string, isActive: boolean): string =>
    String(
      entries.filter(({ backend, state }) => backend === address && (state === 'ESTABLISHED') === isActive).length,
    ).padEnd(10);
  const rows = services.flatMap(({ mark, backends }) => [
    `FWM  ${mark} rr\n`,
    ...[...backends.keys()].map(
      (address) =>
        `  -> ${`${address}:0`.padEnd(28)} Masq    1      ${count(address, true)} ${count(address, false)}\n`,
    ),
  ]);
  return `Prot LocalAddress:Port Scheduler Flags\n  -> RemoteAddress:Port           Forward Weight ActiveConn InActConn\n${rows.join('')}`;
}

function statistics(services: readonly VirtualService[]): string {
  const row = (name: string, usages: readonly BackendUsage[]): string => {
    const counts = usages.map(({ connections: count, incoming, outgoing }) => [
      count,
      incoming.packets,
      outgoing.packets,
      incoming.bytes,
      outgoing.bytes,
    ]);
    return `${name.padEnd(33)} ${counts[0]!.map((_, n) => String(counts.reduce((sum, each) => sum + each[n]!, 0)).padStart(8)).join(' ')}\n`;
  };
  const rows = services.flatMap(({ mark, backends }) => [
    row(`FWM  ${mark}`, [...backends.values()]),
    ...[...backends].map(([address, usage]) => row(`  -> ${address}:0`, [usage])),
  ]);
  return `Prot LocalAddress:Port               Conns   InPkts  OutPkts  InBytes OutBytes\n  -> RemoteAddress:Port\n${rows.join('')}`;
}

function setTimeouts({ space: { plug } }: Process, values: readonly string[]): void {
  if (values.length !== 3) throw new Exit('--set option requires 3 timeout values\n', 2);
  const wrong = values.find((value) => !/^\d+$/.test(value) || Number(value) > 31 * 86_400);
  if (wrong !== undefined) throw new Exit(`invalid timeout value \`${wrong}' specified\n`, 2);
  for (const [n, value] of values.entries()) if (Number(value) > 0) plug.balancerTimeouts[n] = Number(value);
}

/** Shows the load balancer of the network namespace that it runs in, as recorded with ipvsadm 1.31. */
export const main = program(function* (self) {
  const { has, value, operands } = yield* readOptions(
    self,
    'L|l|list S|save Z|zero n|numeric c|connection f|fwmark-service= stats timeout set v|version',
    {
      // Numbers are always exact, and services always sorted.
      inert: 'exact sort',
      status: 2,
    },
  );
  if (has('v')) throw new Exit('ipvsadm v1.31 2019/12/24 (compiled with popt and IPVS v1.2.1)\n', 0);
  if (!isCapable(self, 'NET_ADMIN'))
    throw new Exit(
      "Can't initialize ipvs: Permission denied (you must be root)\nAre you sure that IP Virtual Server is built in the kernel or as module?\n",
      2,
    );
  if (has('set')) {
    setTimeouts(self, operands);
    return 0;
  }
  if (operands.length > 0) throw new Exit(`unexpected argument ${operands[0]}\n`, 2);
  if (self.argv.length > 1 && !has('L') && !has('S') && !has('Z'))
    throw new Exit("Try `ipvsadm -h' or 'ipvsadm --help' for more information.\n", 2);
  const { balancer, balancerTimeouts } = self.space.plug;
  const services = (balancer?.services() ?? [])
    .filter(({ mark }) => !has('f') || mark === Number(value('f')))
    .map((service) => ({
      ...service,
      backends: new Map([...service.backends].sort(([a], [b]) => addressNumber(a) - addressNumber(b))),
    }))
    .sort((a, b) => a.mark - b.mark);
  if (has('f') && services.length === 0) throw new Exit('No such service\n');
  if (has('Z'))
    for (const usage of services.flatMap(({ backends }) => [...backends.values()]))
      for (const counter of [usage.incoming, usage.outgoing]) usage.connections = counter.packets = counter.bytes = 0;
  else if (has('S'))
    for (const { mark, backends } of services)
      yield* self.print(
        `-A -f ${mark} -s rr\n${[...backends.keys()].map((address) => `-a -f ${mark} -r ${address}:0 -m -w 1\n`).join('')}`,
      );
  else if (has('timeout')) yield* self.print(`Timeout (tcp tcpfin udp): ${balancerTimeouts.join(' ')}\n`);
  else if (has('c'))
    yield* self.print(
      connections(entriesOf(self), (address, port) =>
        has('n') ? `${address}:${port}` : `${hostName(self, address)}:${portName(port)}`,
      ),
    );
  else
    yield* self.print(
      (has('f') ? '' : HEAD) + (has('stats') ? statistics(services) : table(services, entriesOf(self))),
    );
  return 0;
});
