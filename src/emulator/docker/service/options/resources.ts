import type { GenericResource, ResourceRequirements } from '../../../api/index.ts';
import { Failure } from '../../failure.ts';
import { unenforced } from '../../flags/declare.ts';
import type { Flags } from '../../flags/flags.ts';
import { omitEmpty } from '../../format/omit.ts';
import type { ServiceFlags } from './flags.ts';

export const resourceFlags: ServiceFlags = {
  create: {
    '--generic-resource list': 'User defined resources',
  },
  both: {
    '--limit-cpu decimal': 'Limit CPUs',
    '--limit-memory bytes': 'Limit Memory',
    '--limit-pids int': unenforced('Limit maximum number of processes (default 0 = unlimited)'),
    '--reserve-cpu decimal': 'Reserve CPUs',
    '--reserve-memory bytes': 'Reserve Memory',
  },
  update: {
    '--generic-resource-add list': 'Add a Generic resource',
    '--generic-resource-rm list': 'Remove a Generic resource',
  },
};

/** Limits and reservations; both are always sent. */
export function resourcesOf(flags: Flags, base: ResourceRequirements = {}): ResourceRequirements {
  const generic = genericResources(flags.all('generic-resource'));
  return {
    Limits: omitEmpty<NonNullable<ResourceRequirements['Limits']>>({
      NanoCPUs: flags.number('limit-cpu', base.Limits?.NanoCPUs),
      MemoryBytes: flags.number('limit-memory', base.Limits?.MemoryBytes),
      Pids: flags.number('limit-pids', base.Limits?.Pids),
    }),
    Reservations: omitEmpty<NonNullable<ResourceRequirements['Reservations']>>({
      NanoCPUs: flags.number('reserve-cpu', base.Reservations?.NanoCPUs),
      MemoryBytes: flags.number('reserve-memory', base.Reservations?.MemoryBytes),
      GenericResources: generic.length > 0 ? generic : base.Reservations?.GenericResources,
    }),
  };
}

/** `gpu=2`: how many of a node's named resources a task needs (models moby/swarmkit api/genericresource Parse). */
function genericResources(terms: readonly string[]): GenericResource[] {
  const unreadable = (problem: string): Failure =>
    new Failure(`invalid generic resource specification: could not parse GenericResource: ${problem}`);
  const byKind = new Map<string, string[]>();
  for (const term of terms) {
    const [kind = '', value = '', more] = term.split('=').map((part) => part.trim());
    if (more !== undefined) throw unreadable(`incorrect term ${term}, missing '=' or malformed expression`);
    byKind.set(kind, [...(byKind.get(kind) ?? []), value]);
  }
  return [...byKind].map(([Kind, values]) => {
    const [value = ''] = values;
    const numbers = values.filter((each) => /^[+-]?\d+$/.test(each));
    if (numbers.length === 0)
      throw new Failure(
        `invalid generic-resource request \`${Kind}=${value}\`, Named Generic Resources is not supported for service create or update`,
      );
    if (values.length > 1)
      throw unreadable(`mixed discrete and named resources in expression '${Kind}=[${values.join(' ')}]'`);
    if (Number(value) < 0) throw unreadable(`cannot ask for negative resource ${Kind}`);
    return { DiscreteResourceSpec: { Kind, Value: Number(value) } };
  });
}

/** The same after an update; undefined if none of its flags was given. */
export function changedResources(
  flags: Flags,
  old: ResourceRequirements | undefined,
): ResourceRequirements | undefined {
  const generic = flags.has('generic-resource-add', 'generic-resource-rm');
  const limits = flags.has('limit-cpu', 'limit-memory', 'limit-pids', 'reserve-cpu', 'reserve-memory');
  if (!generic && !limits) return undefined;
  const resources = resourcesOf(flags, old);
  return generic ? changedGeneric(flags, resources) : resources;
}

/** One resource of each kind: an added one replaces that of its kind; a removed one must exist. */
function changedGeneric(flags: Flags, resources: ResourceRequirements): ResourceRequirements {
  const kindOf = (each: ReturnType<typeof genericResources>[number]): string => each.DiscreteResourceSpec?.Kind ?? '';
  const added = genericResources(flags.all('generic-resource-add'));
  const byKind = new Map(
    [...(resources.Reservations?.GenericResources ?? []), ...added].map((each) => [kindOf(each), each]),
  );
  for (const kind of flags.all('generic-resource-rm'))
    if (!byKind.delete(kind)) throw new Failure(`could not find generic-resource \`${kind}\` to remove it`);
  const { GenericResources: _, ...others } = resources.Reservations ?? {};
  const list = [...byKind.values()];
  return { ...resources, Reservations: { ...others, ...(list.length > 0 ? { GenericResources: list } : {}) } };
}
