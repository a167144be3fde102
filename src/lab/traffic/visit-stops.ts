import type { Exchange } from '../../emulator/net/index.ts';
import type { Cluster } from '../cluster.ts';
import type { Reply } from './site-client.ts';
import type { VisitStop } from '../view/view.ts';

/**
 * The containers that a visitor's request reached, or was on its way to when it failed. The second is the one that a
 * proxy passed it on to, or the one that a failing app couldn't reach.
 */
export function stopsOf(cluster: Cluster, reply: Reply): VisitStop[] {
  const { decision, lastChild, failedChild } = reply.tag;
  const onward = decision?.server ? lastChild : reply.failure && failedChild;
  return [reply, onward].flatMap((leg) => (leg && stopAt(cluster, leg)) ?? []);
}

/** The container at the end of a path. Undefined if the path ends at a host or a load balancer. */
function stopAt({ machines }: Cluster, { path, server }: Reply | Exchange): VisitStop | undefined {
  const host = path.findLast((name) => machines.has(name));
  const address = path.at(-1);
  if (host === undefined || address === undefined) return undefined;
  const container = machines.get(host)!.engine.container(server ?? '');
  if (!container) return address === host ? undefined : { host, address };
  const { taskId, name, image } = container;
  // A task's container is named SERVICE.SLOT.ID.
  const task = taskId === undefined ? {} : { taskId, service: name.split('.').slice(0, -2).join('.') };
  return { host, image: image.replace(/@.*/, ''), ...task };
}
