import { millisecond } from '../../sim/index.ts';
import { Exit, program, readOptions } from '../shared/options.ts';
import { hostName, portName } from './names.ts';
import { isListening, isSelected, sockets, type Socket } from './sockets.ts';
import { readSocketFilter } from './ss-filter.ts';

/** The columns of `ss`: heading, separator before it, and whether it is aligned to the right. */
const columns = [
  ['Netid', '', false],
  ['State', ' ', false],
  ['Recv-Q', ' ', false],
  ['Send-Q', ' ', false],
  ['Local Address:', ' ', true],
  ['Port', '', false],
  ['Peer Address:', ' ', true],
  ['Port', '', false],
  ['Process', '', false],
] as const;

/** Each state's name in the output, and in a filter. */
const stateNames = {
  LISTEN: ['LISTEN', 'listening'],
  UNCONN: ['UNCONN', 'unconnected'],
  ESTABLISHED: ['ESTAB', 'established'],
  SYN_SENT: ['SYN-SENT', 'syn-sent'],
  TIME_WAIT: ['TIME-WAIT', 'time-wait'],
} as const;

/** Aligns rows like iproute2: as narrow as possible, but on a terminal distributed over its width, from the right. */
function table(rows: readonly (readonly string[])[], hidden: readonly boolean[], screen = 0): string {
  const used = columns
    .map(([head, gap, right], n) => ({
      n,
      gap,
      right,
      width: Math.max(head.endsWith('-Q') ? head.length : 0, ...rows.map((row) => row[n]!.length)),
    }))
    .filter(({ n }) => !hidden[n]);
  used[0]!.gap = '';
  const room = Math.max(0, screen - used.reduce((sum, { gap, width }) => sum + gap.length + width, 0));
  const line = (row: readonly string[]): string[] =>
    used.map(
      ({ n, gap, right, width }, at) =>
        gap + row[n]![right ? 'padStart' : 'padEnd'](width + Math.floor((room + at) / used.length)),
    );
  return rows.map((row) => `${line(row).join('')}\n`).join('');
}

function timerText([name, left]: NonNullable<Socket['timer']>): string {
  const total = Math.floor(left / millisecond);
  const [minutes, seconds] = [Math.floor(total / 60_000), Math.floor(total / 1000) % 60];
  const text =
    total < 10_000
      ? `${(total / 1000).toFixed(3).replace(/^0\./, '')}ms`
      : `${minutes ? `${minutes}min` : ''}${seconds && minutes < 10 ? `${seconds}sec` : ''}`;
  return ` timer:(${name},${text},0)`;
}

function summary(all: readonly Socket[]): string {
  const count = (text: string): number =>
    all.filter(({ state, protocol }) => state === text || protocol === text).length;
  const open = all.filter(({ state }) => state !== 'TIME_WAIT');
  const rows = ['RAW', 'UDP', 'TCP', 'INET', 'FRAG'].map((name) => {
    const own = open.filter(({ protocol }) => name === 'INET' || name === protocol.toUpperCase());
    const four = own.filter(({ family }) => family === 'ipv4').length;
    return `${name}\t  ${[own.length, four, own.length - four].map((n) => String(n).padEnd(9)).join(' ')}\n`;
  });
  return `Total: ${open.length}\nTCP:   ${count('tcp')} (estab ${count('ESTABLISHED')}, closed ${count('TIME_WAIT')}, orphaned 0, timewait ${count('TIME_WAIT')})\n\nTransport Total     IP        IPv6\n${rows.join('')}\n`;
}

/** Lists TCP and UDP sockets, as recorded with iproute2 6.1. */
export const main = program(function* (self) {
  const options = yield* readOptions(
    self,
    't|tcp u|udp l|listening a|all n|numeric r|resolve p|processes o|options s|summary H|no-header 4|ipv4 6|ipv6',
    // Each socket takes one line anyway.
    { inert: 'O|oneline', status: 255 },
  );
  const { has, operands } = options;
  const { states, test } = readSocketFilter(operands.join(' '), (name) => self.space.lookup(name));
  const all = sockets(self).sort((a, b) => Number(a.protocol === 'tcp') - Number(b.protocol === 'tcp'));
  const start = has('s') ? summary(all) : '';
  if (start && !has('t') && !has('u') && operands.length === 0) throw new Exit(start, 0);
  const scope = options.last('a', 'l');
  const isWanted = (socket: Socket): boolean =>
    states?.has(stateNames[socket.state][1]) ??
    (scope === 'a' || (socket.state !== 'TIME_WAIT' && isListening(socket) === (scope === 'l')));
  const rows = all
    .filter((socket) => isSelected(socket, options) && isWanted(socket) && test(socket.header))
    .map(({ protocol, state, family, header, owner, timer }) => {
      const end = (address: string, port: number): string[] => {
        const known = has('r') ? hostName(self, address) : family === 'both' ? `[::ffff:${address}]` : address;
        return [
          `${address ? known : { ipv4: '0.0.0.0', ipv6: '[::]', both: '*' }[family]}:`,
          port === 0 ? '*' : has('n') ? String(port) : portName(port),
        ];
      };
      const backlog = header.sourcePort === 22 ? '128' : owner?.name === 'nginx' ? '511' : '4096';
      const users = has('p') && owner ? ` users:(("${owner.name}",pid=${owner.pid},fd=${owner.fd}))` : '';
      return [
        ...[protocol, stateNames[state][0], '0', state === 'LISTEN' ? backlog : state === 'SYN_SENT' ? '1' : '0'],
        ...end(header.source, header.sourcePort),
        ...end(header.address, header.port),
        users + (has('o') && timer ? timerText(timer) : ''),
      ];
    });
  if (!has('H')) rows.unshift(columns.map(([head]) => head));
  yield* self.print(start + table(rows, [has('t') !== has('u'), states?.size === 1], self.stdout.terminal?.size.cols));
  return 0;
});
