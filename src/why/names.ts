import type { View } from '../lab/index.ts';
import { nearest } from '../text/nearest.ts';

/** The message for a name that nothing in a lab has. */
export function noSuchName(name: string, { swarm, hosts }: View): string {
  const names = [...Object.values(swarm?.services ?? {}).map((service) => service.name), ...Object.keys(hosts)];
  const meant = nearest(name, names);
  return `There's no service, task or node named "${name}". ${meant ? `Did you mean "${meant}"?` : `The lab has: ${names.join(', ')}.`}`;
}
