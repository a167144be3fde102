import type { View } from '../../lab/index.ts';

/** A moment in the home page's story of a power cut. `changed` is any cluster that no longer fits the story. */
export type SceneName =
  | 'serving'
  | 'unnoticed'
  | 'replacing'
  | 'recovered'
  | 'booting'
  | 'starting'
  | 'back'
  | 'changed';

export interface Scene {
  readonly name: SceneName;
  /** The host that the caption is about. */
  readonly host: string;
  /** The host whose power the button switches. Undefined while there's nothing to switch. */
  readonly switches: string | undefined;
}

/** What is happening in the cluster, judged from its state alone. */
export function sceneOf({ swarm, hosts, visitors }: View): Scene {
  const scene = (name: SceneName, host = '', switches?: string): Scene => ({ name, host, switches });
  const nodes = Object.values(swarm?.nodes ?? {});
  const services = Object.values(swarm?.services ?? {});
  const shop = services.find(({ ports }) => ports.some(({ PublishedPort }) => PublishedPort === visitors?.port));
  const off = nodes.filter(({ hostname }) => !hosts[hostname]?.powered);
  const hasOtherFault = Object.values(hosts).some(({ cutFrom }) => cutFrom.length > 0);
  const isUsual = nodes.length === 3 && nodes.every(({ availability }) => availability === 'active') && !hasOtherFault;
  if (!swarm?.leader || shop?.spec.Mode?.Replicated?.Replicas !== 3 || !isUsual || off.length > 1)
    return scene('changed');

  const tasks = Object.values(swarm.tasks).filter(
    ({ serviceId, state, desiredState }) => serviceId === shop.id && state === 'running' && desiredState === 'running',
  );
  const isBusy = ({ id }: { id: string }): boolean => tasks.some(({ nodeId }) => nodeId === id);
  const [dead] = off;
  if (dead) {
    const name = isBusy(dead) ? 'unnoticed' : tasks.length < 3 ? 'replacing' : 'recovered';
    return scene(name, dead.hostname, dead.hostname);
  }
  const absent = nodes.find(({ state, hostname }) => state !== 'ready' || hosts[hostname]!.engine === 'stopped');
  if (absent) return scene('booting', absent.hostname);
  if (tasks.length < 3) return scene('starting');
  const workers = nodes.filter(({ role }) => role === 'worker').sort((a, b) => a.hostname.localeCompare(b.hostname));
  const victim = workers.find(isBusy)?.hostname;
  const idle = nodes.find((node) => !isBusy(node))?.hostname;
  if (victim === undefined) return scene('changed');
  return idle === undefined ? scene('serving', victim, victim) : scene('back', idle, victim);
}
