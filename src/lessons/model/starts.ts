import { headerOf } from '../../lab/script/header.ts';
import type { HostSpec, LabHeader, OwnRegistries, Topology } from '../../lab/index.ts';

/* The topologies that lessons start with: the hosts, and which of them already form a swarm. */

const manager: HostSpec = { name: 'swarm-manager', address: '192.168.99.101' };
const worker1: HostSpec = { name: 'swarm-worker1', address: '192.168.99.102' };
const worker2: HostSpec = { name: 'swarm-worker2', address: '192.168.99.103' };
const manager2: HostSpec = { name: 'swarm-manager2', address: '192.168.99.104' };
const manager3: HostSpec = { name: 'swarm-manager3', address: '192.168.99.105' };
const worker3: HostSpec = { name: 'swarm-worker3', address: '192.168.99.106' };

const three = [manager, worker1, worker2];
const namesOf = (hosts: readonly HostSpec[]): string[] => hosts.map((host) => host.name);

export type StartName = 'T3' | 'S3' | 'S3+1' | 'M2' | 'M3' | 'M3+2';

export const starts: Readonly<Record<StartName, Topology>> = {
  /** Three hosts, no swarm. */
  T3: { hosts: three },
  /** One manager, two workers. */
  S3: { hosts: three, swarm: namesOf(three) },
  /** The same, and a third worker that has not joined. */
  'S3+1': { hosts: [...three, worker3], swarm: namesOf(three) },
  /** Two managers and two workers. */
  M2: {
    hosts: [manager, manager2, worker1, worker2],
    swarm: namesOf([manager, manager2, worker1, worker2]),
  },
  /** Three managers and a worker. */
  M3: { hosts: [manager, manager2, manager3, worker1], swarm: namesOf([manager, manager2, manager3, worker1]) },
  /** Three managers and two workers. */
  'M3+2': {
    hosts: [manager, manager2, manager3, worker1, worker2],
    swarm: namesOf([manager, manager2, manager3, worker1, worker2]),
  },
};

/** The most hosts that a lab may have. */
export const maxHosts = 9;

/** `swarm-manager`, `swarm-manager2` and so on, then `swarm-worker1` and so on, at consecutive addresses. */
export const numberedHosts = (managers: number, workers: number): HostSpec[] =>
  [
    ...Array.from({ length: managers }, (_, i) => `swarm-manager${i === 0 ? '' : i + 1}`),
    ...Array.from({ length: workers }, (_, i) => `swarm-worker${i + 1}`),
  ].map((name, i) => ({ name, address: `192.168.99.${101 + i}` }));

/** The topology that a lesson starts with: one from this table, or its own. */
export const startOf = (start: StartName | Topology): Topology => (typeof start === 'string' ? starts[start] : start);

/** What a lesson says of its lab: its hosts, and its own images. */
interface LabOfLesson {
  readonly id: string;
  readonly start: StartName | Topology;
  readonly own?: OwnRegistries;
}

/** The header of a lesson's lab. */
export function headerFor({ id, start, own }: LabOfLesson, seed = id): LabHeader {
  return { ...headerOf(startOf(start), seed), ...(own ? { own } : {}) };
}
