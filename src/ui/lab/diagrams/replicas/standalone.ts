import type { View } from '../../../../lab/index.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { Focus } from './focus.ts';

/** What there is to say about hosts that only run standalone containers. */
export function sentenceWithoutSwarm({ visitors }: View, hosts: readonly HostRow[], { says }: Focus['w']): string {
  const dead = hosts.find(({ name, host }) => !host.powered && visitors?.entries.includes(name));
  if (dead) return fill(says.nobodyTakesOver, { host: code(dead.name) });
  const names = hosts.flatMap(({ containers }) => containers.map(({ name }) => code(name)));
  return names.length > 0 ? fill(says.containers, { names: names.join(', ') }) : says.noContainers;
}
