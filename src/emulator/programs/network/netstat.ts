import type { Process } from '../../host/index.ts';
import { second } from '../../sim/index.ts';
import { Exit, NotEmulated, program, readOptions } from '../shared/options.ts';
import { isIdle, links } from './links.ts';
import { hostName, portName } from './names.ts';
import { routingTable } from './routing-table.ts';
import { isListening, isSelected, sockets } from './sockets.ts';

function interfaceTable(self: Process): string {
  const rows = links(self).map((link) => {
    const [received, sent] = [link.received, link.sent].map(({ packets }) => String(packets).padStart(8));
    const flags = link.kind === 'loopback' ? 'LRU' : isIdle(link) ? 'BMU' : 'BMRU';
    return `${link.name.padEnd(15)} ${String(link.mtu).padStart(5)} ${received}      0      0 0      ${sent}      0      0      0 ${flags}\n`;
  });
  return `Kernel Interface table\nIface             MTU    RX-OK RX-ERR RX-DRP RX-OVR    TX-OK TX-ERR TX-DRP TX-OVR Flg\n${rows.sort().join('')}`;
}

/** The section `Udp` of `netstat -s`, worded as in net-tools' statistics.c. It leaves out InCsumErrors while that is 0. */
function udpStatistics({ space: { plug } }: Process): string {
  plug.catchUp();
  const { received, unknownPort, corrupt, sent } = plug.udp;
  const lines = [
    `${received.packets} packets received`,
    `${unknownPort.packets} packets to unknown port received`,
    `${corrupt.packets} packet receive errors`,
    `${sent.packets} packets sent`,
    '0 receive buffer errors',
    '0 send buffer errors',
    ...(corrupt.packets > 0 ? [`InCsumErrors: ${corrupt.packets}`] : []),
  ];
  return `Udp:\n${lines.map((line) => `    ${line}\n`).join('')}UdpLite:\n`;
}

/** Lists TCP and UDP sockets, routes or interfaces, as recorded with net-tools 2.10, or the UDP counters. */
export const main = program(function* (self) {
  const options = yield* readOptions(
    self,
    't|tcp u|udp l|listening a|all n|numeric p|program|programs o|timers r|route i|interfaces s|statistics 4|inet 6|inet6',
    {
      // Addresses are never cut short.
      inert: 'W|wide',
      notInBusybox: 'o i s 4 6',
    },
  );
  const { has } = options;
  if (has('s') && (has('t') || !has('u')))
    throw new NotEmulated('-s for all protocols', 'netstat -su prints the UDP counters.');
  if (has('s')) throw new Exit(udpStatistics(self), 0);
  if (has('r')) throw new Exit(routingTable(self, has('n'), true), 0);
  if (has('i')) throw new Exit(interfaceTable(self), 0);
  const rows = sockets(self)
    .filter((socket) => isSelected(socket, options) && (has('a') || isListening(socket) === has('l')))
    .sort((a, b) => Number(a.protocol === 'udp') - Number(b.protocol === 'udp'))
    .map(({ protocol, state, family, header, owner, timer: [timer, left] = ['off', 0] }) => {
      const any = family === 'ipv4' ? '0.0.0.0' : has('n') ? '::' : '[::]';
      const end = (address: string, port: number): string =>
        `${address ? (has('n') ? address : hostName(self, address)) : any}:${port === 0 ? '*' : has('n') ? port : portName(port)}`.padEnd(
          23,
        );
      const who = has('p') ? ` ${(owner ? `${owner.pid}/${owner.name}` : '-').padEnd(20)}` : '';
      const timing = has('o') ? ` ${timer} (${(left / second).toFixed(2)}/0/0)` : '';
      return `${protocol}${family === 'ipv4' ? ' ' : '6'}       0      0 ${end(header.source, header.sourcePort)} ${end(header.address, header.port)} ${state.replace('UNCONN', '').padEnd(11)}${who}${timing}\n`;
    });
  const kind = has('a') ? 'servers and established' : has('l') ? 'only servers' : 'w/o servers';
  yield* self.print(
    `Active Internet connections (${kind})\nProto Recv-Q Send-Q Local Address           Foreign Address         State      ${has('p') ? ' PID/Program name    ' : ''}${has('o') ? ' Timer' : ''}\n${rows.join('')}`,
  );
  return 0;
});
