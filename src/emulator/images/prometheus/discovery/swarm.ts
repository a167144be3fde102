import type { Co } from '../../../sim/index.ts';
import { SettingsError, type ValueOf } from '../config/decode.ts';
import type { swarmConfig } from '../config/schema.ts';
import type { Labels } from '../promql/values.ts';
import type { Discovery } from './discovery.ts';
import { EngineClient, type Filters } from './engine-client.ts';
import {
  meta,
  networkLabels,
  nodeDetails,
  nodeLabels,
  serviceDetails,
  serviceLabels,
  taskLabels,
  type Network,
  type Node,
  type Port,
  type Service,
  type Task,
} from './swarm-labels.ts';

/* `dockerswarm_sd_configs`: the nodes, services or tasks of a swarm as targets. */

/** @param port for targets that publish none */
type Role = (engine: EngineClient, filters: Filters, port: number) => Co<Labels[]>;

/** The port of a target, with the labels that describe it. */
type Endpoint = readonly [port: number, labels: Labels];

const tcpEndpoints = (ports: readonly Port[] | undefined, describe: (port: Port) => Labels): Endpoint[] =>
  (ports ?? []).filter(({ Protocol }) => Protocol === 'tcp').map((port) => [port.PublishedPort ?? 0, describe(port)]);

/** A target for each endpoint at an address, which may have a prefix length. */
const targetsAt = (address: string, endpoints: readonly Endpoint[], labels: Labels): Labels[] =>
  endpoints.map(([port, own]) => ({ ...labels, ...own, __address__: `${address.replace(/\/.*/, '')}:${port}` }));

const orDefault = (endpoints: readonly Endpoint[], port: number): readonly Endpoint[] =>
  endpoints.length > 0 ? endpoints : [[port, {}]];

function* labelsByNetwork(engine: EngineClient): Co<ReadonlyMap<string, Labels>> {
  const networks = yield* engine.list<Network>('networks', 'computing swarm network labels');
  return new Map(networks.map((network) => [network.Id, networkLabels(network)]));
}

const roles: Readonly<Record<string, Role>> = {
  *nodes(engine, filters, port) {
    const nodes = yield* engine.list<Node>('nodes', 'listing swarm nodes', filters);
    return nodes.flatMap((node) => targetsAt(node.Status.Addr ?? '', [[port, nodeDetails(node)]], nodeLabels(node)));
  },

  /** Each virtual IP with each published port. */
  *services(engine, filters, port) {
    const services = yield* engine.list<Service>('services', 'listing swarm services', filters);
    const networks = yield* labelsByNetwork(engine);
    return services.flatMap((service) => {
      const published = tcpEndpoints(service.Endpoint?.Ports, ({ Name, PublishMode }) =>
        meta('service_endpoint_port', { name: Name, publish_mode: PublishMode }),
      );
      const labels = { ...serviceLabels(service), ...serviceDetails(service) };
      return (service.Endpoint?.VirtualIPs ?? []).flatMap(({ NetworkID, Addr = '' }) =>
        targetsAt(Addr, orDefault(published, port), { ...labels, ...networks.get(NetworkID) }),
      );
    });
  },

  /** The node's address with each host-mode port, and each address of the task with each port that its service publishes. */
  *tasks(engine, filters, port) {
    // Prometheus speaks of services here too.
    const tasks = yield* engine.list<Task>('tasks', 'listing swarm services', filters);
    const services = yield* engine.list<Service>('services', 'computing services labels and ports');
    const nodes = yield* engine.list<Node>('nodes', 'computing nodes labels and ports');
    const networks = yield* labelsByNetwork(engine);
    const describe = ({ PublishMode }: Port): Labels => meta('task', { port_publish_mode: PublishMode });
    return tasks.flatMap((task) => {
      const service = services.find(({ ID }) => ID === task.ServiceID);
      const node = nodes.find(({ ID }) => ID === task.NodeID);
      const labels = { ...taskLabels(task), ...(service && serviceLabels(service)), ...(node && nodeLabels(node)) };
      const endpoints = orDefault(tcpEndpoints(service?.Endpoint?.Ports, describe), port);
      return [
        ...targetsAt(node?.Status.Addr ?? '', tcpEndpoints(task.Status.PortStatus?.Ports, describe), labels),
        ...(task.NetworksAttachments ?? []).flatMap(({ Network: { ID }, Addresses = [] }) =>
          Addresses.flatMap((address) => targetsAt(address, endpoints, { ...labels, ...networks.get(ID) })),
        ),
      ];
    });
  },
};

/** Throws SettingsError. */
export function swarmDiscovery(config: ValueOf<typeof swarmConfig>): Discovery {
  const { host = '', role: name = '', port = 80, refresh_interval: refresh } = config;
  if (host === '') throw new SettingsError('host missing');
  if (name === '') throw new SettingsError('role missing (one of: tasks, services, nodes)');
  const role = Object.hasOwn(roles, name) ? roles[name] : undefined;
  if (!role) throw new SettingsError(`invalid role ${name}, expected tasks, services, or nodes`);
  const filters = new Map<string, string[]>();
  for (const { name: key = '', values = [] } of config.filters ?? [])
    if (values.length > 0) filters.set(key, [...(filters.get(key) ?? []), ...values]);
  return {
    mechanism: 'dockerswarm',
    refresh: refresh || 60,
    find: (self) => role(new EngineClient(self, host), Object.fromEntries(filters), port),
  };
}
