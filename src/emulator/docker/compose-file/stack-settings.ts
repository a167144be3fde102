import { networkSpecs } from '../network/usage.ts';
import type { FlagTable } from '../flags/declare.ts';
import { containerFlags } from '../service/options/container.ts';
import { flagsFor } from '../service/options/flags.ts';
import { resourceFlags } from '../service/options/resources.ts';
import { attachmentsOf } from './convert/networks.ts';
import { asFlags, settingsIn, type Setting } from './settings.ts';
import type { Compose } from './types.ts';

const serviceKeys = asFlags(flagsFor('create', [containerFlags, resourceFlags]), {
  oom_score_adj: 'oom-score-adj',
  ulimits: 'ulimit',
  'deploy.resources.limits.pids': 'limit-pids',
});

const networkKeys = asFlags(networkSpecs['create']?.flags as FlagTable, { 'ipam.driver': 'ipam-driver' });

/** The settings of these networks of a file that may fall short. */
export const networkSettings = (
  { networks }: { readonly networks: Readonly<Record<string, object>> },
  used: Iterable<string>,
): Setting[] => [...used].flatMap((name) => settingsIn(`networks.${name}`, networks[name], networkKeys));

/** The settings of a stack that may fall short. Keys that a real swarm ignores too aren't among them. */
export function stackSettings(file: Compose): Setting[] {
  const services = Object.entries(file.services);
  const networks = new Set(services.flatMap(([, service]) => Object.keys(attachmentsOf(service))));
  return [
    ...services.flatMap(([name, service]) => settingsIn(`services.${name}`, service, serviceKeys)),
    ...networkSettings(file, networks),
  ];
}
