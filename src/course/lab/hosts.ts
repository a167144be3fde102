import type { HostSpec, Topology } from '../../lab/index.ts';
import { withEngine } from '../../lab/script/header.ts';
import { starts } from '../../lessons/model/starts.ts';
import { suggest } from '../../text/nearest.ts';
import type { Path, YamlFile } from '../files/yaml-file.ts';
import type { ClusterEntry, HostEntry } from './schemas.ts';

const usualHosts = Object.values(starts).flatMap(({ hosts }) => hosts);

/**
 * The hosts and the swarm that a file describes.
 * @param inherited what applies where it says nothing
 * @param path of the mapping with these fields
 */
export function readTopology(
  file: YamlFile,
  lab: ClusterEntry,
  inherited: Topology = starts.S3,
  path: Path = [],
): Topology {
  const hosts = lab.hosts ? readHosts(file, [...path, 'hosts'], lab.hosts) : inherited.hosts;
  const names = hosts.map(({ name }) => name);
  const swarm = [...new Set(lab.swarm ?? (lab.hosts ? names : inherited.swarm))];
  for (const [i, name] of swarm.entries())
    if (!names.includes(name))
      file.report([...path, 'swarm', i], `There is no host "${name}". ${suggest(name, names)}`);
  return withEngine({ hosts, ...(swarm.length > 0 && { swarm }) }, lab.engine ?? inherited.engine);
}

/** The usual hosts have the same address in every lesson. Others get the next free one, from 192.168.99.106. */
function readHosts(file: YamlFile, path: Path, listed: readonly (string | HostEntry)[]): HostSpec[] {
  const entries = listed.map((entry): HostEntry => (typeof entry === 'string' ? { name: entry } : entry));
  const fixed = entries.map(({ name, address }) => address ?? usualHosts.find((host) => host.name === name)?.address);
  const free = Array.from({ length: 20 }, (_, i) => `192.168.99.${106 + i}`).filter((each) => !fixed.includes(each));
  const hosts = entries.map(
    ({ name, ...rest }, i) => ({ name, address: fixed[i] ?? free.shift()!, ...rest }) as HostSpec,
  );
  for (const [i, host] of hosts.entries())
    for (const field of ['name', 'address'] as const)
      if (hosts.findIndex((other) => other[field] === host[field]) < i)
        file.report([...path, i], `Two hosts have the ${field} ${host[field]}. Change one.`);
  return hosts;
}

/** Explains why a command can't run on a host; undefined if it can. `@web` is the host that runs the service web. */
export function hostProblem(host: string, hosts: readonly string[]): string | undefined {
  if (hosts.includes(host) || /^@(before:)?[\w.-]+$/.test(host)) return undefined;
  return `There is no host "${host}". ${suggest(host, hosts)}`;
}
