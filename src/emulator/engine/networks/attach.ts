import { ApiError, type ContainerCreate, type HostConfig } from '../../api/index.ts';
import type { Co } from '../../sim/index.ts';
import type { Container } from '../containers/container.ts';
import { extendEtcFiles } from '../containers/etc-files.ts';
import type { Daemon } from '../daemon.ts';
import { planEndpoint, type Endpoint, type NodeNetwork } from './network.ts';
import { plugIn } from './sandbox.ts';
import { isShared } from './shared.ts';

/**
 * Plans the endpoint that a user requests. For a network of the swarm it contains only the name, even if the network
 * exists on this host, because the swarm is asked by that name and repeats it in its errors.
 */
export function planAsked(
  network: NodeNetwork | undefined,
  name: string,
  aliases: Endpoint['aliases'],
  fixed: string | undefined,
): Endpoint {
  const known = network?.scope === 'local' ? network : { name: network?.name ?? name, id: '' };
  return planEndpoint(known, aliases, fixed);
}

/**
 * Attaches a container without a task to a network of the swarm, which is then added to this host. The planned
 * endpoint, which may have only the network's name, is replaced by one with the address from the swarm.
 *
 * @throws ApiError `Could not attach to network x: rpc error: …`
 */
export function* attachContainer(daemon: Daemon, container: Container, planned: Endpoint): Co<Endpoint> {
  const { networks, swarm } = daemon;
  const { network: name, networkId, aliases, requested, requestedMac, driverOpts } = planned;
  const { network, address } = yield* swarm.attachments.attach(container.id, networkId || name, requested);
  const here = networks.adopt(network);
  const endpoint = { ...planEndpoint(here, aliases, address), requested, requestedMac, driverOpts };
  const others = [...container.endpoints].filter(([, other]) => other !== planned);
  container.endpoints.clear();
  for (const [key, other] of others) container.endpoints.set(key, other);
  container.endpoints.set(here.name, endpoint);
  return endpoint;
}

/** Connects a running container to a network: its address, its interface, and the gateway bridge that overlays need. */
export function connectNow(daemon: Daemon, container: Container, endpoint: Endpoint): void {
  const network = daemon.networks.byId(endpoint.networkId);
  if (!network || !container.space) return;
  daemon.networks.allocate(network, container.id, container.name, endpoint);
  plugIn(daemon, container, container.space);
  extendEtcFiles(daemon, container, container.space, endpoint);
  daemon.events.emit('network', 'connect', network.id, {
    container: container.id,
    name: network.name,
    type: network.driver,
  });
}

/** Plans a container's endpoints: for the network of its network mode, and for those of NetworkingConfig. */
export function planEndpoints(daemon: Daemon, container: Container, body: ContainerCreate): void {
  if (isShared(container)) return;
  const configs = body.NetworkingConfig?.EndpointsConfig ?? {};
  const mode = networkMode(body.HostConfig ?? {});
  for (const name of new Set([mode, ...Object.keys(configs)])) {
    // Clients that name no network send the endpoint settings of `default`. A network that does not exist on this host
    // may belong to the swarm; this is checked when the container starts.
    const network = daemon.networks.find(name === 'default' ? 'bridge' : name);
    const config = configs[name] ?? (name === mode ? configs[body.HostConfig?.NetworkMode ?? ''] : undefined);
    const fixed = config?.IPAMConfig?.IPv4Address || undefined;
    const key = network?.name ?? name;
    const planned = planAsked(network, name, config?.Aliases ?? null, fixed);
    planned.requestedMac = config?.MacAddress?.toLowerCase().replaceAll('-', ':') || undefined;
    planned.driverOpts = config?.DriverOpts ?? null;
    container.endpoints.set(key, planned);
  }
}

/** The network that a container was created on, or its mode such as `container:NAME`. */
export function networkMode(hostConfig: HostConfig): string {
  const mode = hostConfig.NetworkMode ?? '';
  return mode === '' || mode === 'default' ? 'bridge' : mode;
}

const setupFailed = 'failed to set up container networking';

/** Why a container cannot be on a network too (moby runconfig/errors.go). */
export const conflicts = {
  shared: 'container sharing network namespace with another container or host cannot be connected to any other network',
  host: 'cannot connect container to host network - container must be created in host network mode',
} as const;

/** Attaches a container without a task to the swarm's networks, which happens each time the container starts. */
export function* attachAll(daemon: Daemon, container: Container): Co<void> {
  if (container.task) return;
  const endpoints = [...container.endpoints.values()];
  for (const endpoint of endpoints) {
    if (daemon.networks.byId(endpoint.networkId)?.scope === 'local') continue;
    yield* daemon.swarm.attachments.untilReady();
    if (daemon.swarm.member.state !== 'active') return;
    try {
      yield* attachContainer(daemon, container, endpoint);
    } catch (error) {
      throw error instanceof ApiError ? new ApiError(error.status, `${setupFailed}: ${error.message}`) : error;
    }
  }
}

/** The host's network goes with no other; which error says so depends on which came first. */
function checkHostNetwork({ endpoints, hostConfig }: Container): void {
  if (!endpoints.has('host') || endpoints.size === 1) return;
  const problem = hostConfig.NetworkMode === 'host' ? conflicts.shared : conflicts.host;
  throw new ApiError(400, `${setupFailed}: ${problem}`);
}

export function connectAll(daemon: Daemon, container: Container): void {
  checkHostNetwork(container);
  for (const endpoint of container.endpoints.values()) {
    const network = daemon.networks.byId(endpoint.networkId);
    if (!network)
      throw new ApiError(404, `${setupFailed}: network ${endpoint.networkId || endpoint.network} not found`);
    if (endpoint.address !== '') continue;
    daemon.networks.allocate(network, container.id, container.name, endpoint);
    daemon.events.emit('network', 'connect', network.id, {
      container: container.id,
      name: network.name,
      type: network.driver,
    });
  }
  if (needsGatewayBridge(daemon, container)) {
    const bridge = daemon.networks.ensureGatewayBridge();
    daemon.networks.allocate(bridge, container.id, `gateway_${container.id.slice(0, 12)}`, planEndpoint(bridge));
  }
  try {
    daemon.ports.bind(container);
  } catch (error) {
    throw error instanceof ApiError ? new ApiError(error.status, `${setupFailed}: ${error.message}`) : error;
  }
}

function needsGatewayBridge(daemon: Daemon, container: Container): boolean {
  return [...container.endpoints.values()].some((endpoint) => {
    const network = daemon.networks.byId(endpoint.networkId);
    return network?.driver === 'overlay' && !network.spec.Internal;
  });
}

export function disconnectAll(daemon: Daemon, container: Container): void {
  daemon.ports.release(container);
  const bridge = daemon.networks.named('docker_gwbridge')?.endpoints.get(container.id)?.endpoint;
  if (bridge) daemon.networks.release(container.id, bridge);
  for (const endpoint of container.endpoints.values()) {
    if (endpoint.id === '') continue;
    const network = daemon.networks.byId(endpoint.networkId);
    daemon.networks.release(container.id, endpoint);
    if (network && !container.task) daemon.swarm.attachments.detach(container.id, network);
    if (network)
      daemon.events.emit('network', 'disconnect', network.id, {
        container: container.id,
        name: network.name,
        type: network.driver,
      });
  }
}
