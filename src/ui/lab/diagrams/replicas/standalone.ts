import type { View } from '../../../../lab/index.ts';
import { fill } from '../../../words/index.ts';
import { listOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { Focus } from './focus.ts';

const mostNames = 4;

/** What there is to say about hosts that only run standalone containers. */
export function sentenceWithoutServices(
  { visitors, containers, swarm }: View,
  hosts: readonly HostRow[],
  { says }: Focus['w'],
): string {
  const dead = hosts.find(({ name, host }) => !host.powered && visitors?.entries.includes(name));
  if (dead) return fill(says.nobodyTakesOver, { host: code(dead.name) });
  const listed = (text: string, some: readonly { name: string }[]): string[] =>
    some.length > 0
      ? [
          fill(text, {
            names: listOf(
              some.map(({ name }) => code(name)),
              mostNames,
            ),
          }),
        ]
      : [];
  const sentences = [
    ...listed(
      says.containers,
      hosts.flatMap((host) => host.containers),
    ),
    ...listed(
      says.stoppedContainers,
      Object.values(containers).filter(({ state, taskId }) => state === 'exited' && !taskId),
    ),
  ];
  return sentences.join(' ') || (swarm ? says.noServices : says.noContainers);
}
