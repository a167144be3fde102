import * as z from 'zod/mini';
import type { HostSpec, Topology } from '../../lab/index.ts';
import { withEngine } from '../../lab/script/header.ts';
import { didYouMean, phrase, quoted, type Flaw, type Path } from '../../validation/mistake.ts';
import { expecting, matching, mustBe, optional, required, whole } from '../../validation/schemas.ts';
import { maxHosts, numberedHosts, starts } from '../model/starts.ts';
import type { Source } from './source.ts';

const hostName = matching(/^[a-z][a-z\d-]{0,30}$/, mustBe(phrase('types.hostName')));

const hostEntry = z.strictObject({
  name: required(
    hostName,
    'Its name. The first host in the swarm, and any whose name contains `manager`, join as managers.',
  ),
  address: optional(expecting(z.ipv4(), mustBe(phrase('types.address'))), 'Its IP address.'),
  engine: optional(
    matching(/^\d+\.\d+\.\d+$/, mustBe(phrase('types.exactVersion'))),
    "The version of Docker that it has installed, if it's older than the lab's `engine`.",
  ),
  cpus: optional(whole(1, 64), 'Its number of processors.'),
});

const someHosts = mustBe(phrase('types.hostList', { max: maxHosts }));
const hostList = z.array(expecting(z.union([hostName, hostEntry]), mustBe(phrase('types.hostName'))));

/** The fields that describe a lab's cluster. */
export const clusterFields = {
  hosts: optional(
    expecting(
      z.union([whole(1, maxHosts), expecting(hostList.check(z.minLength(1), z.maxLength(maxHosts)), someHosts)]),
      someHosts,
    ),
    "The hosts, or their number for one manager and its workers. Commands run on the first one unless they name another. By default, the course's hosts.",
  ),
  swarm: optional(
    z.array(z.string()),
    "The hosts that already form a swarm, or `[]` for none. By default, the course's `swarm`, or all hosts if this file lists its own.",
  ),
  engine: optional(
    expecting(z.literal([28, 29]), mustBe(phrase('types.pair', { first: 28, second: 29 }))),
    "The version of Docker on the hosts: 29, as a new installation has it, or 28. By default, the course's `engine`, or 28.",
  ),
};
export type Cluster = z.output<z.ZodMiniObject<typeof clusterFields>>;

/**
 * The hosts and the swarm that a file describes.
 * @param inherited what applies where it says nothing
 * @param path of the mapping with these fields
 */
export function readTopology(source: Source, lab: Cluster, inherited: Topology = starts.S3, path: Path = []): Topology {
  const hosts = lab.hosts ? readHosts(source, [...path, 'hosts'], lab.hosts) : inherited.hosts;
  const names = hosts.map(({ name }) => name);
  const swarm = [...new Set(lab.swarm ?? (lab.hosts ? names : inherited.swarm))];
  for (const [i, name] of swarm.entries()) {
    const flaw = hostFlaw(name, names);
    if (flaw) source.report([...path, 'swarm', i], flaw);
  }
  return withEngine({ hosts, ...(swarm.length > 0 && { swarm }) }, lab.engine ?? inherited.engine);
}

/** In a list, the usual hosts have the same address in every lesson. Others get the next free one, from 192.168.99.106. */
function readHosts(source: Source, path: Path, given: NonNullable<Cluster['hosts']>): HostSpec[] {
  if (typeof given === 'number') return numberedHosts(1, given - 1);
  const usualHosts = Object.values(starts).flatMap(({ hosts }) => hosts);
  const entries = given.map((entry): z.output<typeof hostEntry> =>
    typeof entry === 'string' ? { name: entry } : entry,
  );
  const fixed = entries.map(({ name, address }) => address ?? usualHosts.find((host) => host.name === name)?.address);
  const free = Array.from({ length: 20 }, (_, i) => `192.168.99.${106 + i}`).filter((each) => !fixed.includes(each));
  const hosts = entries.map(
    ({ name, ...rest }, i) => ({ name, address: fixed[i] ?? free.shift()!, ...rest }) as HostSpec,
  );
  for (const [i, host] of hosts.entries())
    for (const field of ['name', 'address'] as const)
      if (hosts.findIndex((other) => other[field] === host[field]) < i)
        source.report([...path, i], phrase('others.duplicateHost', { field, value: host[field] }));
  return hosts;
}

export function hostFlaw(name: string, hosts: readonly string[]): Flaw | undefined {
  if (hosts.includes(name)) return undefined;
  const values = { name: quoted(name), names: hosts.join(', ') };
  return { code: 'others.unknownHost', values, advice: didYouMean(name, hosts) };
}

/** A command can also run on `@web`, the host that runs the service web. */
export const commandHostFlaw = (host: string, hosts: readonly string[]): Flaw | undefined =>
  /^@(before:)?[\w.-]+$/.test(host) ? undefined : hostFlaw(host, hosts);
