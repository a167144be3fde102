import type { ContainerSpec } from '../../../api/index.ts';
import type { Flags } from '../../flags/flags.ts';
import type { ServiceFlags } from './flags.ts';

export const capabilityFlags: ServiceFlags = {
  both: {
    '--cap-add list': 'Add Linux capabilities',
    '--cap-drop list': 'Drop Linux capabilities',
  },
};

/** `NET_ADMIN`, `cap_net_admin` → `CAP_NET_ADMIN`. */
function capability(name: string): string {
  const upper = name.trim().toUpperCase();
  return upper === 'ALL' || upper === 'RESET' || upper.startsWith('CAP_') ? upper : `CAP_${upper}`;
}

/** Sorts capabilities; ALL replaces every other. */
const capabilityList = (names: ReadonlySet<string>): string[] => (names.has('ALL') ? ['ALL'] : [...names].sort());

/** Capabilities to add and drop. One that is added is not dropped; RESET matters for updates only. */
export function capabilities(
  add: readonly string[],
  drop: readonly string[],
): Pick<ContainerSpec, 'CapabilityAdd' | 'CapabilityDrop'> {
  const effective = (names: readonly string[]): string[] =>
    capabilityList(new Set(names.map(capability))).filter((name) => name !== 'RESET');
  const added = effective(add);
  return { CapabilityAdd: added, CapabilityDrop: effective(drop).filter((name) => !added.includes(name)) };
}

/** A capability that was dropped and is added now leaves both lists, and vice versa. */
export function changedCapabilities(
  flags: Flags,
  old: ContainerSpec,
): Pick<ContainerSpec, 'CapabilityAdd' | 'CapabilityDrop'> {
  const set = (list: readonly string[] | undefined): Set<string> => new Set((list ?? []).map(capability));
  const add = set(flags.all('cap-add'));
  const drop = set(flags.all('cap-drop'));
  const added = add.delete('RESET') ? new Set<string>() : set(old.CapabilityAdd);
  const dropped = drop.delete('RESET') ? new Set<string>() : set(old.CapabilityDrop);
  for (const name of drop) if (!add.has(name) && !added.delete(name)) dropped.add(name);
  for (const name of add) if (!dropped.delete(name)) added.add(name);
  return { CapabilityAdd: capabilityList(added), CapabilityDrop: capabilityList(dropped) };
}
