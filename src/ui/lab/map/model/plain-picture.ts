import type { View } from '../../../../lab/index.ts';
import { fill, type Messages } from '../../../words/index.ts';
import type { HostRow } from './hosts.ts';
import type { Picture, Shape } from './picture.ts';

/** A host's tasks and standalone containers. */
export function workloadOf({ tasks, containers, node }: HostRow, t: Messages): Shape[] {
  const isEmpty = tasks.length === 0 && containers.length === 0;
  return [
    ...(tasks.length > 0 ? [{ is: 'tasks', tasks } as const] : []),
    ...(containers.length > 0 ? [{ is: 'containers', containers } as const] : []),
    ...(isEmpty && node ? [{ is: 'text', text: t.noTasks, tone: 'quiet' } as const] : []),
  ];
}

/** How to leave, for each host that has formed a swarm of its own. */
export const separateSwarms = (hosts: readonly HostRow[], t: Messages): Shape[] =>
  hosts
    .filter(({ apart }) => apart)
    .map(({ name, node }) => ({
      is: 'text',
      text: `${fill(t.ownSwarm, { host: name })} \`docker swarm leave${node?.role === 'manager' ? ' --force' : ''}\``,
    }));

/** The hosts with what runs on them, and nothing else. It stands in for a diagram until that has loaded. */
export const plainPicture = (view: View, hosts: readonly HostRow[], t: Messages): Picture => ({
  above: separateSwarms(hosts, t),
  hosts: Object.fromEntries(hosts.map((host) => [host.name, { tiers: [workloadOf(host, t)] }])),
  hasVisitorPaths: true,
  sentence: view.swarm ? '' : t.noSwarm,
});
