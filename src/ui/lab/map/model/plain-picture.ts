import type { View } from '../../../../lab/index.ts';
import { fill, type Messages } from '../../../words/index.ts';
import type { HostRow } from './hosts.ts';
import type { Annotation, Picture, Shape } from './picture.ts';
import type { Workload } from './workloads.ts';

/** All that runs on a host. Every diagram draws it through this, so none can leave anything out. */
export const workloadsOn = ({ workloads }: HostRow, annotate?: (workload: Workload) => Annotation): Shape => ({
  is: 'workloads',
  items: workloads.map((each) => ({ ...each, ...annotate?.(each) })),
});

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
  hosts: Object.fromEntries(hosts.map((host) => [host.name, { tiers: [[workloadsOn(host)]] }])),
  hasVisitorPaths: true,
  sentence: view.swarm ? '' : t.noSwarm,
});
