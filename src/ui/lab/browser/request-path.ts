import type { RequestView, View } from '../../../lab/index.ts';

/* The path of a request, stop by stop: the browser pane lists them. */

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
  if (request.containerId === undefined) return undefined;
  const taskName = task && (task.slot === 0 ? task.serviceName : `${task.serviceName}.${task.slot}`);
  // Of a container that has been removed since, the request still has the ID and the host.
  const host = container?.host ?? request.hops.findLast((hop) => hop in view.hosts) ?? '';
  return { name: taskName ?? container?.name ?? request.containerId.slice(0, 12), host };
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
