import type { View } from '../../../../lab/index.ts';
import { fill } from '../../../words/index.ts';
import { countedNames } from '../../map/model/brief.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import { isStandalone } from '../../map/model/workloads.ts';
import type { ServiceScene } from './service.ts';

const mostNames = 4;

/** What there is to say about hosts that only run standalone containers. */
export function sentenceWithoutServices(
  { containers, swarm }: View,
  hosts: readonly HostRow[],
  { says }: ServiceScene['w'],
): string {
  const running = hosts.flatMap(({ workloads }) => workloads.filter(({ look }) => look === 'new' || look === 'old'));
  if (swarm && running.some((each) => !isStandalone(each))) return says.removed;
  const stopped = Object.values(containers).filter(
    ({ state, taskId, host }) => state === 'exited' && !taskId && hosts.some(({ name }) => name === host),
  );
  const sentences = [...listing(says.containers, running), ...listing(says.stoppedContainers, stopped)];
  return sentences.join(' ') || (swarm ? says.noServices : says.noContainers);
}

function listing(text: string, containers: readonly { name: string }[]): string[] {
  const names = containers.map(({ name }) => name);
  return names.length > 0 ? [fill(text, { names: countedNames(names, mostNames) })] : [];
}
