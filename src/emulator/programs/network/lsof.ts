import type { Process } from '../../host/index.ts';
import { mix } from '../../sim/index.ts';
import { Failure, NotEmulated, program, readOptions } from '../shared/options.ts';
import type { Test } from './expression.ts';
import { hostName, portName, portNamed } from './names.ts';
import { sockets, type Socket } from './sockets.ts';

/** Reads `[46][protocol][@host][:ports]`. */
function readAddress(self: Process, text: string): Test<Socket> {
  const [whole, version, wanted, host, list] = /^([46])?(tcp|udp)?(?:@([^:]+))?(?::(.+))?$/i.exec(text) ?? [];
  if (whole === undefined) throw new Failure(`unknown protocol name (${text}) in: -i ${text}`);
  const ranges = list
    ?.split(',')
    .map((range) => (/^\d+-\d+$/.test(range) ? range.split('-') : [range, range]).map(portNamed));
  if (ranges?.flat().includes(undefined)) throw new Failure(`unknown service ${list} in: -i ${text}`);
  const isAt = (address: string, port: number): boolean =>
    (!host || self.space.lookup(host)?.[0] === address) &&
    (ranges?.some(([first, last]) => port >= first! && port <= last!) ?? true);
  return ({ protocol, family, header }) =>
    (!version || (version === '4') === (family === 'ipv4')) &&
    (wanted?.toLowerCase() ?? protocol) === protocol &&
    (isAt(header.source, header.sourcePort) || isAt(header.address, header.port));
}

/** `lsof -i`: the sockets of processes, as recorded with lsof 4.95. */
export const main = program(function* (self) {
  // The values of -i and -s are optional, but may still be words of their own.
  const args = self.argv
    .slice(1)
    .join(' ')
    .replace(/(?<!\S)(-[nPtaw]*[is]) (?![-+])/g, '$1')
    .split(' ')
    .filter(Boolean);
  // There are no warnings to suppress.
  const { has, value, values, operands } = yield* readOptions(self, 'i=? s=? n P t a p= c=', { args, inert: 'w' });
  if (!has('i') || operands.length > 0 || ((has('p') || has('c')) && !has('a')))
    throw new NotEmulated('listing open files', 'lsof -i lists sockets.');
  const tests = values('i').map((text) => readAddress(self, text));
  const states = value('s')?.toUpperCase();
  if (states !== undefined && !/^TCP:[\w,]+$/.test(states)) throw new NotEmulated(`-s${states}`);
  const found = sockets(self)
    .flatMap((socket) => (socket.owner && tests.some((test) => test(socket)) ? { ...socket, ...socket.owner } : []))
    .filter(({ state, protocol }) => !states || protocol !== 'tcp' || states.split(/[:,]/).includes(state))
    .filter(
      ({ pid, name }) => (value('p')?.split(',').includes(String(pid)) ?? true) && name.startsWith(value('c') ?? ''),
    )
    .sort((a, b) => a.pid - b.pid || a.fd - b.fd);
  if (found.length === 0) return 1;
  const end = (address: string, port: number): string =>
    `${address ? (has('n') ? address : hostName(self, address)) : '*'}:${has('P') ? port : portName(port)}`;
  const rows = [
    ['COMMAND', 'PID', 'USER', '  FD ', ' TYPE', 'DEVICE', 'SIZE/OFF', 'NODE', 'NAME'],
    ...found.map(({ name, pid, user, fd, family, protocol, state, header: { source, sourcePort, address, port } }) => [
      ...[name.slice(0, 9), String(pid), user, `${fd}u`, family === 'ipv4' ? 'IPv4' : 'IPv6'],
      ...[String(10_000 + (mix(protocol, pid, sourcePort, port)[0] % 90_000)), '0t0', protocol.toUpperCase()],
      `${end(source, sourcePort)}${port ? `->${end(address, port)}` : ''} ${protocol === 'tcp' ? `(${state})` : ''}`,
    ]),
  ];
  const widths = rows[0]!.slice(0, -1).map((_, n) => Math.max(...rows.map((row) => row[n]!.length)));
  const lines = has('t')
    ? [...new Set(found.map(({ pid }) => pid))]
    : rows.map((row) => row.map((cell, n) => cell[n === 0 ? 'padEnd' : 'padStart'](widths[n] ?? 0)).join(' '));
  yield* self.print(`${lines.join('\n')}\n`);
  return 0;
});
