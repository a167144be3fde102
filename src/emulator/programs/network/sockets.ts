import type { Process } from '../../host/index.ts';
import { reversed, type Flow, type Header } from '../../net/index.ts';
import { mix, second, type Micros } from '../../sim/index.ts';

/* The sockets of a network namespace, for ss, netstat and lsof. */

export interface Socket {
  readonly protocol: 'tcp' | 'udp';
  readonly state: 'LISTEN' | 'UNCONN' | 'ESTABLISHED' | 'SYN_SENT' | 'TIME_WAIT';
  /** Servers written in Go take both kinds of address on one IPv6 socket. */
  readonly family: 'ipv4' | 'ipv6' | 'both';
  /** The source is this end. An empty address and the port 0 stand for any. */
  readonly header: Header;
  readonly owner:
    | { readonly name: string; readonly pid: number; readonly user: string; readonly fd: number }
    | undefined;
  readonly timer?: readonly [name: 'keepalive' | 'timewait', left: Micros];
}

const [SSH, VXLAN] = [22, 4789];
const TIME_WAIT = 60 * second;
/** The longest pause between two attempts to connect. */
const RETRY = 8 * second;

const nameOf = ({ argv }: Process): string => (argv[0] ?? '').replace(/[: ].*/, '').replace(/.*\//, '');

/** The time since a flow's last packet. */
export const idleTime = ({ clock, host }: Process, { used }: Flow): Micros => clock.now - host.clockSkew - used;

type Found = Omit<Socket, 'owner'> & { readonly process: Process | undefined };

function listeners(self: Process, residents: readonly Process[], usual: Process | undefined): Found[] {
  const { plug } = self.space;
  const socket = (
    protocol: Socket['protocol'],
    sourcePort: number,
    family: Socket['family'],
    process?: Process,
    source = '',
  ): Found => ({
    protocol,
    family,
    process,
    state: protocol === 'tcp' ? 'LISTEN' : 'UNCONN',
    header: { source, sourcePort, address: '', port: 0 },
  });
  const found = residents.flatMap((process) => {
    const [, , protocol, , ip = '', , port] = process.argv;
    if (nameOf(process) !== 'docker-proxy') return [];
    return socket(
      protocol === 'udp' ? 'udp' : 'tcp',
      Number(port),
      ip.includes(':') ? 'ipv6' : 'ipv4',
      process,
      ip.replace(/^(0\.0\.0\.0|::)$/, ''),
    );
  });
  for (const port of plug.listening) {
    const process = residents.find(({ hostPid }) => hostPid === plug.owners.get(port)) ?? usual;
    if (found.some(({ protocol, header }) => protocol === 'tcp' && header.sourcePort === port)) continue;
    const bound = process?.boundTo?.[port] ?? '';
    if (port === SSH && plug === plug.root) {
      const sshd = residents.find((each) => nameOf(each) === 'sshd');
      found.push(socket('tcp', port, 'ipv4', sshd), socket('tcp', port, 'ipv6', sshd));
    } else if (/^[1-9]/.test(bound)) found.push(socket('tcp', port, 'ipv4', process, bound));
    else found.push(socket('tcp', port, process && nameOf(process) === 'dockerd' ? 'both' : 'ipv4', process));
  }
  // The kernel itself listens for the tunnels of overlay networks.
  for (const port of plug.listeningUdp)
    found.push(port === VXLAN ? socket('udp', port, 'ipv4') : socket('udp', port, 'both', usual));
  found.sort((a, b) => a.header.sourcePort - b.header.sourcePort);
  // Docker's name server listens inside every container that it serves.
  const files = plug === plug.root ? undefined : usual?.space.files;
  if (files?.exists('/etc/resolv.conf') && files.readFile('/etc/resolv.conf').includes('127.0.0.11'))
    for (const protocol of ['tcp', 'udp'] as const)
      found.unshift(socket(protocol, 32_768 + (mix(plug.name, protocol)[0] % 28_232), 'ipv4', undefined, '127.0.0.11'));
  return found;
}

/** The state of a connection at the client (0) or the server (1); undefined if that socket is gone. */
function stateOf(self: Process, flow: Flow, side: number): Pick<Socket, 'state' | 'timer'> | undefined {
  const idle = idleTime(self, flow);
  const end = flow.ends[side];
  if (end?.open)
    return {
      state: 'ESTABLISHED',
      ...(end.keepAlive < Infinity && { timer: ['keepalive', end.keepAlive - (idle % end.keepAlive)] }),
    };
  if (flow.state === 'TIME_WAIT' && flow.closer === side && idle < TIME_WAIT)
    return { state: 'TIME_WAIT', timer: ['timewait', TIME_WAIT - idle] };
  const isWaiting = flow.isDialling && idle <= RETRY && self.host.root.processes.has(flow.pid ?? 1);
  return side === 0 && isWaiting ? { state: 'SYN_SENT' } : undefined;
}

/** IPv4 sockets come first, and in each family those that listen. */
export function sockets(self: Process): Socket[] {
  const { plug, processes } = self.space;
  const residents = [...self.host.root.processes.values()].filter(({ space }) => space.plug === plug);
  /** The owner of the sockets that no process has opened by a system call. */
  const usual = residents.find((process) => (plug === plug.root ? nameOf(process) === 'dockerd' : process.pid === 1));
  const listening = listeners(self, residents, usual);
  const found = [...listening];
  for (const flow of plug.flows.filter(({ protocol }) => protocol === 'tcp')) {
    let process = residents.find(({ hostPid }) => hostPid === flow.pid) ?? usual;
    const add = (side: number, header: Header, family: Socket['family'] = 'ipv4'): void => {
      const state = stateOf(self, flow, side);
      if (state)
        found.push({
          protocol: 'tcp',
          family,
          header,
          process: state.state === 'TIME_WAIT' ? undefined : process,
          ...state,
        });
    };
    for (const [n, { from, to, sender, before, after }] of flow.legs.entries()) {
      if (from === plug && sender === 'socket') add(0, before);
      if (to !== plug || (flow.legs[n + 1]?.sender ?? 'socket') !== 'socket') continue;
      const server = listening.find(({ state, header }) => state === 'LISTEN' && header.sourcePort === after.port);
      process = server ? server.process : usual;
      add(1, reversed(after), server?.family);
    }
  }
  const lastFd = new Map<Process, number>();
  return found
    .map(({ process, ...socket }): Socket => {
      const pid = process && [process.pid, process.hostPid].find((each) => processes.get(each) === process);
      if (!pid || (self.user.uid !== 0 && self.user.uid !== process.user.uid)) return { ...socket, owner: undefined };
      const fd = (lastFd.get(process) ?? 2) + 1;
      lastFd.set(process, fd);
      return { ...socket, owner: { name: nameOf(process), pid, user: process.user.name, fd } };
    })
    .sort((a, b) => Number(a.family !== 'ipv4') - Number(b.family !== 'ipv4'));
}

export const isListening = ({ header }: Socket): boolean => header.port === 0;

/** Whether a socket has one of the protocols and one of the families that the options ask for. */
export const isSelected = (
  { protocol, family }: Socket,
  { has }: { has: (name: 't' | 'u' | '4' | '6') => boolean },
): boolean =>
  (has('t') === has('u') || has(protocol === 'tcp' ? 't' : 'u')) &&
  (has('4') === has('6') || has(family === 'ipv4' ? '4' : '6'));
