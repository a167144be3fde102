import type { ServiceView, SwarmNetworkView, View } from '../../../../lab/index.ts';
import { viewsBySwarm } from '../model/hosts.ts';
import type { TaskRow } from '../model/tasks.ts';

/** A network of a swarm, with the services whose tasks it connects, in order of creation. */
export interface ConnectedServices {
  network: SwarmNetworkView;
  services: readonly ServiceView[];
}

/** The networks of all swarms by name, `ingress` last: only the routing mesh uses it. */
export function networksOf(view: View): ConnectedServices[] {
  return viewsBySwarm(view).flatMap(({ swarm }) =>
    Object.values(swarm?.networks ?? {})
      .sort((a, b) => Number(a.ingress) - Number(b.ingress) || a.name.localeCompare(b.name))
      .map((network) => ({
        network,
        services: Object.values(swarm?.services ?? {}).filter((service) => uses(service, network.id)),
      })),
  );
}

/** Services without a virtual IP (`--endpoint-mode dnsrr`) name their networks only in their spec. */
const uses = ({ virtualIps, spec }: ServiceView, id: string): boolean =>
  id in virtualIps || (spec.TaskTemplate.Networks ?? []).some(({ Target }) => Target === id);

/** Whether a task is connected to a network. Past tasks no longer are. */
export const isOn = ({ task, look }: TaskRow, networkId: string): boolean =>
  look !== 'past' && task !== undefined && task.networks.some((each) => each.networkId === networkId);

/** The network whose tasks stand out: the chosen one or, if that does not exist, the first. */
export function shownNetwork(view: View, chosen: string | undefined): string | undefined {
  const ids = networksOf(view).map(({ network }) => network.id);
  return ids.find((id) => id === chosen) ?? ids[0];
}
