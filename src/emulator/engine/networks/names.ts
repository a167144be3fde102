import type { Balanced } from '../../net/index.ts';
import type { Container } from '../containers/container.ts';
import { unlinked } from '../containers/links.ts';
import type { Daemon } from '../daemon.ts';
import { predefined, type Endpoint, type NodeNetwork } from './network.ts';

/**
 * The name server at 127.0.0.11 (models moby libnetwork/resolver). It looks for a name on the container's own networks
 * in their order, also for NAME.NETWORK; several addresses come in any order. Other names are asked of the host's name
 * server, which knows the few emulated names of the internet (Space.lookup).
 */
export function resolverOf(daemon: Daemon, container: Container): (name: string) => string[] | undefined {
  return (name) => {
    const address = /^(\d+)\.(\d+)\.(\d+)\.(\d+)\.in-addr\.arpa$/.exec(name)?.slice(1).reverse().join('.');
    if (address !== undefined) return nameOf(daemon, container, address);
    const asked = unlinked(container, name.replace(/\.$/, ''));
    const dot = asked.lastIndexOf('.');
    const tries = [
      { name: asked, on: undefined },
      ...(dot > 0 ? [{ name: asked.slice(0, dot), on: asked.slice(dot + 1) }] : []),
    ];
    for (const each of tries)
      for (const id of container.stations.keys()) {
        const network = daemon.networks.byId(id);
        if (!network || !isNamed(network) || (each.on !== undefined && each.on !== network.name)) continue;
        const found = daemon.host.plug.segment(id).resolve(daemon.host.name, each.name);
        if (found.length > 0) return shuffled(daemon, found);
      }
    return undefined;
  };
}

/** The name of an address, as `NAME.NETWORK`; virtual addresses have none. */
function nameOf(daemon: Daemon, container: Container, address: string): string[] | undefined {
  for (const id of container.stations.keys()) {
    const network = daemon.networks.byId(id);
    const [name] = daemon.host.plug.segment(id).at(daemon.host.name, address)?.names ?? [];
    if (network && isNamed(network) && name !== undefined) return [`${name}.${network.name}`];
  }
  return undefined;
}

function shuffled(daemon: Daemon, addresses: readonly string[]): string[] {
  const rest = [...addresses];
  const mixed: string[] = [];
  while (rest.length > 0) mixed.push(...rest.splice(daemon.chance.integer('dns', daemon.host.name, rest.length), 1));
  return mixed;
}

/** Whether containers have names on a network: not on the predefined ones, docker_gwbridge and ingress. */
const isNamed = ({ name, spec }: NodeNetwork): boolean =>
  !predefined.includes(name) && name !== 'docker_gwbridge' && !spec.Ingress;

const inService = ({ serving, space }: Container): boolean => space !== undefined && serving === space.plug;

/** A container's own aliases at an endpoint. Those of a task are its service's. */
const ownAliases = ({ task }: Container, endpoint: Endpoint | undefined): readonly string[] =>
  task ? [] : (endpoint?.aliases ?? []);

/** The names that a container answers to at an endpoint (models moby daemon buildEndpointDNSNames). */
export function ownNames(container: Container, endpoint: Endpoint | undefined): string[] {
  const { name, id, config } = container;
  const names = [name, ...ownAliases(container, endpoint), id.slice(0, 12), config.Hostname];
  return [...new Set(names)].filter(Boolean);
}

/** A container's names on a network. A task's container has them only while it is a backend of its service. */
export function namesOn(network: NodeNetwork, container: Container): string[] {
  if (!isNamed(network) || (container.task && !inService(container))) return [];
  return ownNames(container, container.endpoints.get(network.name));
}

/**
 * The service of which a container is a backend on a network; undefined while it is none (models libnetwork's
 * addServiceInfoToCluster).
 */
export function balancedOn(network: NodeNetwork, container: Container): Balanced | undefined {
  const { task } = container;
  if (!task || !inService(container) || network.scope !== 'swarm') return undefined;
  const { serviceId, serviceName, endpoint } = task;
  const vip = endpoint?.virtualIps.find(({ networkId }) => networkId === network.id)?.addr.split('/')[0];
  const ports = network.spec.Ingress ? (endpoint?.ports ?? []).filter(({ PublishMode }) => PublishMode !== 'host') : [];
  const published = ports
    .filter(({ Protocol }) => (Protocol ?? 'tcp') === 'tcp')
    .map(({ PublishedPort = 0, TargetPort = 0 }) => [PublishedPort, TargetPort] as const);
  return {
    id: serviceId,
    name: serviceName,
    vip,
    aliases: container.endpoints.get(network.name)?.aliases ?? [],
    published: new Map(published),
    ports: ports
      .map(({ PublishedPort, TargetPort, Protocol = 'tcp' }) => `${PublishedPort}:${TargetPort}/${Protocol}`)
      .join(),
  };
}
