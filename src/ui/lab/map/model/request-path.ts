import type { RequestView, View } from '../../../../lab/index.ts';

/* The path of a request, stop by stop: the map numbers the stops, and the list beside it names them. */

export interface PathStop {
  kind: 'client' | 'host' | 'balancer' | 'container';
  /** The name of a host or a task, or an address. */
  name: string;
  /** The stop's host; undefined for the client outside. */
  host: string | undefined;
  taskId: string | undefined;
}

/** The task or container that answered a request: `web.2`, a global service's name, or the container's name. */
export function answeredBy(view: View, request: RequestView): { name: string; host: string } | undefined {
  const container = request.containerId === undefined ? undefined : view.containers[request.containerId];
  const task = request.taskId === undefined ? undefined : view.swarm?.tasks[request.taskId];
  if (!container) return undefined;
  const name = task ? (task.slot === 0 ? task.serviceName : `${task.serviceName}.${task.slot}`) : container.name;
  return { name, host: container.host };
}

/** The stops in order. Without an answer, the last one is where the request ended. */
export function pathOf(view: View, request: RequestView): PathStop[] {
  const own = (name: string): { name: string; host: string | undefined } => {
    const container = view.containers[name];
    return container ? { name: container.name, host: container.host } : { name, host: undefined };
  };
  let here: string | undefined;
  return request.hops.map((hop, n): PathStop => {
    if (hop in view.hosts) here = hop;
    if (hop === here) return { kind: 'host', name: hop, host: hop, taskId: undefined };
    if (n === 0) {
      const { name, host } = own(hop);
      here = host;
      return { kind: host ? 'container' : 'client', name, host, taskId: undefined };
    }
    const end = n === request.hops.length - 1 ? answeredBy(view, request) : undefined;
    return end
      ? { kind: 'container', name: end.name, host: end.host, taskId: request.taskId }
      : { kind: 'balancer', name: hop, host: here, taskId: undefined };
  });
}

/** A connection between two hosts, by their places on the map; -1 is the client outside. */
export interface MapConnection {
  from: number;
  to: number;
  /** The request travels from host to host through an overlay network. */
  overlay: boolean;
  /** The number of the stop at the end of the wire. */
  stop: number;
}

/** The connections that a path uses, given the hosts in the order of the map. */
export function wiresOf(path: readonly PathStop[], hosts: readonly string[]): MapConnection[] {
  const found: MapConnection[] = [];
  let from: number | undefined;
  for (const [n, { host }] of path.entries()) {
    const to = host === undefined ? -1 : hosts.indexOf(host);
    if (from !== undefined && to !== from) found.push({ from, to, overlay: from !== -1, stop: n + 1 });
    from = to;
  }
  return found;
}

/** The latest connections that pass to the left and to the right of a host's cable. */
export function wiresAt(
  wires: readonly MapConnection[],
  place: number,
): Record<'left' | 'right', MapConnection | undefined> {
  const over = (point: number): MapConnection | undefined =>
    wires.findLast(({ from, to }) => Math.min(from, to) < point && point < Math.max(from, to));
  return { left: over(place - 0.5), right: over(place + 0.5) };
}

/** Whether the task that answered a request has ended since. Its slot may already hold another one. */
export const isOutdated = (view: View, { taskId }: RequestView): boolean =>
  taskId !== undefined &&
  ![view.swarm, ...(view.otherSwarms ?? [])].some((swarm) => swarm?.tasks[taskId]?.state === 'running');

/**
 * Tells which requests to draw. Apps poll each other all the time, so their paths would never leave the map: a request
 * that a container makes while no command runs is drawn only once after each of the learner's actions.
 */
export class RequestFilter {
  /** The containers' requests since the learner's last action. Undefined before the first action. */
  #seen: Set<string> | undefined;

  noteAction(): void {
    this.#seen = new Set();
  }

  accepts(view: View, { from, to, port, outcome, hops }: RequestView): boolean {
    if (hops.length < 2) return false;
    if (from === 'browser' || from in view.hosts) return true;
    // Simulated users keep the containers busy, whatever the learner does.
    if (view.traffic ?? view.visitors) return false;
    if (Object.values(view.terminals).some(({ idle }) => !idle)) return true;
    const key = `${to}:${port} ${outcome}`;
    if (this.#seen?.has(key) !== false) return false;
    this.#seen.add(key);
    return true;
  }
}
