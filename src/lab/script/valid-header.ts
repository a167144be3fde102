import * as z from 'zod/mini';
import { engines } from '../../emulator/api/releases.ts';
import { hostNamePattern, isAddress, maxHosts } from './added-hosts.ts';
import { ownSchema } from './image-schemas.ts';
import type { LabHeader } from '../port.ts';
import { isPlain } from './guards.ts';
import { count, matches, read } from '../../validation/read.ts';
import { dictionary, list, whole } from '../../validation/schemas.ts';

const address = z.custom(isAddress);
const [megabyte, terabyte] = [1e6, 1e12];
/** The latest start, in microseconds: a hundred years after 1970. */
const latest = 3_153_600_000_000_000;
const host = z.object({
  name: matches(hostNamePattern),
  address,
  cpus: z.optional(whole(1, 1_000)),
  memory: z.optional(whole(megabyte, terabyte)),
  engine: z.optional(matches(/^(1[7-9]|[2-9]\d)(\.\d{1,2}){2}$/)),
  place: z.optional(z.string()),
});
/** The lab reads the copied objects one by one, and leaves out what it cannot read. */
const twin = z.object({
  ids: dictionary(z.string(), z.string()),
  images: z.array(z.string()),
  off: z.optional(z.array(z.string())),
  objects: z.custom(isPlain),
  notes: z.optional(
    z.object({
      replaced: z.object({ variables: count, configs: count, others: count }),
      plugins: z.array(z.string()),
      skipped: z.array(z.string()),
      readdressed: z.array(z.string()),
      withoutTasks: z.boolean(),
    }),
  ),
});
const header = z.object({
  format: z.literal(1),
  emulator: z.string(),
  seed: z.string(),
  start: whole(0, latest),
  images: z.literal('default'),
  own: z.optional(ownSchema),
  topology: z.object({
    hosts: list(host, maxHosts),
    engine: z.optional(z.literal(engines)),
    swarm: z.optional(z.array(z.string())),
    managers: z.optional(z.array(z.string())),
    latency: z.optional(whole(0, 1e9)),
  }),
  twin: z.optional(twin),
});

const areDistinct = (values: readonly unknown[]): boolean => new Set(values).size === values.length;

/** Whether a value is the header of a lab that can be created. */
export function isHeader(value: unknown): value is LabHeader {
  const topology = read(header, value)?.topology;
  if (!topology) return false;
  const { hosts, swarm = [] } = topology;
  const names = hosts.map(({ name }) => name);
  return (
    hosts.length > 0 &&
    areDistinct(names) &&
    areDistinct(hosts.map((each) => each.address)) &&
    areDistinct(swarm) &&
    swarm.every((member) => names.includes(member))
  );
}
