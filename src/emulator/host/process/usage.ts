import { second, type Micros } from '../../sim/index.ts';
import type { Host, Process, Space } from '../types.ts';

/* Estimates of the memory and processor time that real programs would use. They never affect what runs, or how fast. */

type Profile = readonly [names: RegExp, mebibytes: number, idlePerSecond: Micros, perPacket: Micros];

/** Round figures for each program with its default settings, the largest first. They aren't measurements. */
const profiles: readonly Profile[] = [
  [/^(mysqld|java|elasticsearch)$/, 370, 5_000, 120],
  [/^(mongod|rabbitmq-server)$/, 150, 4_000, 120],
  [/^(mariadbd|grafana.*|dockerd)$/, 95, 1_000, 120],
  [/^(node|npm|dotnet|ruby|prometheus|cadvisor)$/, 45, 800, 200],
  [/^(python[\d.]*|gunicorn|uvicorn|flask|php.*|apache2.*)$/, 30, 200, 350],
  [/^(postgres|traefik|portainer|haproxy)$/, 22, 300, 80],
  [/^(caddy|registry|httpd.*|node_exporter)$/, 10, 100, 50],
  [/^(redis-server|valkey-server|memcached)$/, 3.4, 2_500, 15],
  [/^nginx$/, 2.6, 0, 25],
];
const SMALL: Profile = [/^/, 0.4, 0, 10];
/** Any other program that listens on a port. */
const SERVER: Profile = [/^/, 12, 100, 150];

/** A process's name as the kernel has it: without its folder, or a title such as `: master process`. */
export const commandName = ({ argv }: Process, path = argv.script ?? argv[0]): string =>
  (path ?? '')
    .replace(/^-|[\s:].*/gs, '')
    .split('/')
    .pop()!
    .slice(0, 15);

function profileOf(process: Process): Profile {
  // A stand-in keeps its entrypoint script, where the real image would have replaced it with the server.
  const name = (/entrypoint/.test(process.argv[0] ?? '') && process.argv[1]) || commandName(process, process.argv[0]);
  return (
    profiles.find(([names]) => names.test(name)) ??
    ([...process.space.plug.owners.values()].includes(process.hostPid) ? SERVER : SMALL)
  );
}

/** Resident bytes. A server's workers share most of their memory with their parent. */
export function memoryOf(process: Process): number {
  const profile = profileOf(process);
  const parent = process.space.processes.get(process.ppid);
  const [, mebibytes] = parent && profileOf(parent) === profile ? SMALL : profile;
  // No two copies of a program are quite the same size.
  return Math.round(Math.max(mebibytes * 2 ** 20, process.held) * (1 + (process.hostPid % 13) / 200));
}

/** A container's processor time so far: what its programs have computed, their background work, and their traffic. */
export function processorTimeOf(space: Space, packets: number): Micros {
  const [main] = [...space.processes.values()].sort((a, b) => profileOf(b)[1] - profileOf(a)[1]);
  if (!main) return space.computed;
  const [, , idle, perPacket] = profileOf(main);
  return space.computed + (idle * (main.clock.now - main.startedAt)) / second + perPacket * packets;
}

/** The percentage of one processor that a process has used for computing since it started. */
export const processorShare = ({ computed, clock, startedAt }: Process): number =>
  Math.min(100, (100 * computed) / Math.max(second, clock.now - startedAt));

/** What the kernel and the daemons that aren't emulated take. */
const SYSTEM = 250 * 2 ** 20;

/** The fractions of a host's memory that are used and cached. */
export function memoryShares({ root, memory }: Host): readonly [used: number, cached: number] {
  const used = Math.min(
    0.97,
    [...root.processes.values()].reduce((sum, process) => sum + memoryOf(process), SYSTEM) / memory,
  );
  return [used, (1 - used) / 4];
}
