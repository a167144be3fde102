import type { HostView, ServiceView, TaskView, View } from '../../../../lab/index.ts';
import { isCut } from './faults.ts';
import { viewsBySwarm } from './hosts.ts';

/** A port that a service publishes, and where it answers. */
export interface PublishedPort {
  service: ServiceView;
  /** `ingress` opens a port on every host of the swarm; `host` only where a task runs. */
  mode: 'ingress' | 'host';
  protocol: string;
  /** The port inside the containers. */
  target: number;
  /** The number that the service asks for; undefined where each host chooses one. */
  number: number | undefined;
  /** Where it is open, with its number there and whether a task of the service runs on that host. */
  at: readonly OpenPort[];
  /** Whether it is open on every host that takes part in the swarm. */
  isEverywhere: boolean;
  /** Whether a task runs that can answer. */
  isServed: boolean;
}

interface OpenPort {
  host: HostView;
  number: number;
  hasTask: boolean;
}

/** The published ports of all swarms, by service in order of creation. */
export const publishedPorts = (view: View): PublishedPort[] => viewsBySwarm(view).flatMap(portsOfSwarm);

/** The services that publish any ports, each with them. */
export function portsByService(view: View): [ServiceView, PublishedPort[]][] {
  const all = publishedPorts(view);
  return [...new Set(all.map(({ service }) => service))].map((one) => [
    one,
    all.filter(({ service }) => service === one),
  ]);
}

function portsOfSwarm(view: View): PublishedPort[] {
  const { swarm } = view;
  if (!swarm) return [];
  const members = Object.values(view.hosts).filter(
    ({ name, powered, swarm: { state, nodeId } }) =>
      powered && state === 'active' && nodeId in swarm.nodes && !isCut(view, name),
  );
  const hostOf = new Map(members.map((host) => [host.swarm.nodeId, host]));
  const running = Object.values(swarm.tasks).filter(({ state, nodeId }) => state === 'running' && hostOf.has(nodeId));
  return Object.values(swarm.services).flatMap((service) => {
    const tasks = running.filter(({ serviceId }) => serviceId === service.id);
    return service.ports.map((port): PublishedPort => {
      const { Protocol: protocol = 'tcp', TargetPort: target = 0 } = port;
      const number = port.PublishedPort || undefined;
      const mode = port.PublishMode === 'host' ? 'host' : 'ingress';
      const at =
        mode === 'host'
          ? tasks.flatMap((task) =>
              heldPorts(task, protocol, target).map((held) => ({
                host: hostOf.get(task.nodeId)!,
                number: held,
                hasTask: true,
              })),
            )
          : members.flatMap((host) =>
              number ? { host, number, hasTask: tasks.some(({ nodeId }) => nodeId === host.swarm.nodeId) } : [],
            );
      const isEverywhere = new Set(at.map(({ host }) => host)).size === members.length;
      return { service, mode, protocol, target, number, at, isEverywhere, isServed: tasks.length > 0 };
    });
  });
}

/** The ports of its host that lead to a port of a task. */
const heldPorts = ({ hostPorts = [] }: TaskView, protocol: string, target: number): number[] => [
  ...new Set(
    hostPorts.flatMap((port) =>
      port.TargetPort === target && port.Protocol === protocol ? (port.PublishedPort ?? []) : [],
    ),
  ),
];
