import type { View } from '../../../lab/index.ts';
import { sampleApps, type SampleAppName } from './sample-apps.ts';

/* Commands to try in a playground lab. They follow the cluster, so that each of them works when it's shown. */

export interface SuggestedCommand {
  readonly host: string;
  /** May contain `{worker-token}`, which the Run button fills in. */
  readonly line: string;
}

const forApps: Readonly<Record<SampleAppName, readonly string[]>> = {
  shop: [
    'docker stack ps shop',
    'docker service scale shop_web=8',
    'docker service update --image nginx:1.27 shop_web',
  ],
  votes: ['docker stack services votes', 'docker service scale votes_vote=5', 'docker service logs votes_worker'],
  trouble: ['docker stack services shop', 'docker stack ps --no-trunc shop', 'docker node ls'],
};

const forEmptySwarm = [
  'docker node ls',
  'docker service create --name web --replicas 3 -p 80:80 nginx:1.25',
  'docker network ls',
];

/** @param activeHost the host whose terminal is shown */
export function suggestedCommands(view: View, app: SampleAppName | undefined, activeHost: string): SuggestedCommand[] {
  const hosts = Object.values(view.hosts).filter(({ engine }) => engine === 'running');
  if (!view.swarm) {
    const [first] = hosts;
    if (!first) return [];
    const lines = [`docker swarm init --advertise-addr ${first.address}`, 'docker info', 'docker run hello-world'];
    return lines.map((line) => ({ host: first.name, line }));
  }
  const manager = hosts.find(({ swarm }) => swarm.manager);
  if (!manager) return [];
  const outside = hosts.filter(({ swarm }) => swarm.state === 'inactive');
  const joining = outside.find(({ name }) => name === activeHost) ?? outside[0];
  const join = `docker swarm join --token {worker-token} ${manager.address}:2377`;
  const services = Object.values(view.swarm.services).map(({ name }) => name);
  return [
    ...(joining ? [{ host: joining.name, line: join }] : []),
    ...forServices(services, app).map((line) => ({ host: manager.name, line })),
  ];
}

function forServices(services: readonly string[], app: SampleAppName | undefined): readonly string[] {
  if (app && services.some((name) => name.startsWith(`${sampleApps[app].stack}_`))) return forApps[app];
  // An imported swarm comes from a file, so its names aren't necessarily safe in a command line.
  const [service] = services.filter((name) => /^\w[\w.-]*$/.test(name)).sort();
  if (service === undefined) return forEmptySwarm;
  return ['docker service ls', `docker service ps ${service}`, 'docker node ls'];
}
