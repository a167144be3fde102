import { headerOf, topologyOf, type LabHeader } from '../../../lab/index.ts';
import type { Plain } from '../../../lab/script/guards.ts';
import { entriesIn, mappingIn, textsIn } from './resolved.ts';
import { hostsFor } from './supply/index.ts';

/** The size of an invented swarm. */
export interface SwarmSize {
  /** The least number of hosts; there are more where constraints need them. */
  readonly hosts: number;
  /** How many of them are managers. */
  readonly managers: number;
  readonly cpus: number;
  /** Bytes. */
  readonly memory: number;
}

/**
 * The header of a lab with an invented swarm for a stack file: with the host names that its constraints require, and with
 * workers if it asks for those.
 *
 * @param contents the files, with their variables filled in
 */
export function headerFor(contents: readonly Plain[], size: SwarmSize, seed: string): LabHeader {
  const constraints = entriesIn(contents, 'services').flatMap(([, { deploy }]) =>
    textsIn(mappingIn(mappingIn(deploy)['placement'])['constraints']),
  );
  const { names, nodes } = hostsFor(constraints);
  const asksForWorkers = constraints.some((each) => /node\.role\s*(==\s*worker|!=\s*manager)/i.test(each));
  const least = Math.max(nodes, size.hosts);
  const managers = Math.min(size.managers, least);
  const topology = topologyOf({
    nodes: asksForWorkers ? Math.max(least, managers + 2) : least,
    managers,
    swarm: true,
  });
  const { cpus, memory } = size;
  const hosts = topology.hosts.map((host, i) => ({ ...host, cpus, memory, name: names[i] ?? host.name }));
  return headerOf({ hosts, swarm: hosts.map(({ name }) => name) }, seed);
}
