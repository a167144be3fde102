import type { HostView, NodeView, SwarmView } from './view.ts';

/**
 * The view of a swarm that has lost its leader. Its store is as the last leader left it, but the state of the nodes is
 * read from their hosts. Managers count as reachable if they belong to the largest group that can reach each other.
 */
export function withoutLeader(swarm: SwarmView, hosts: readonly HostView[]): SwarmView {
  const members = hosts.filter((host) => host.swarm.state === 'active' && swarm.nodes[host.swarm.nodeId]);
  const managers = members.filter((host) => host.swarm.manager);
  const groups = managers.map((one) => managers.filter((other) => !one.cutFrom.includes(other.name)));
  const largest = groups.reduce((most, group) => (group.length > most.length ? group : most), []);
  const isIn = (group: readonly HostView[], { id }: NodeView): boolean =>
    group.some((host) => host.swarm.nodeId === id);
  const nodes = Object.values(swarm.nodes).map((node): NodeView => ({
    ...node,
    leader: false,
    state: isIn(members, node) ? 'ready' : 'down',
    reachability: node.reachability && (isIn(largest, node) ? 'reachable' : 'unreachable'),
  }));
  return { ...swarm, leader: undefined, nodes: Object.fromEntries(nodes.map((node) => [node.id, node])) };
}
