import type { ServiceSpec } from '../../api/index.ts';
import { rfc3339 } from '../../sim/index.ts';
import { clusterTls } from '../../swarm/ca/root.ts';
import { updateDefaults, withDefaults } from '../../swarm/defaults.ts';
import type { Cluster, Config, Network, Node, Secret, Service, StoreObject, Task } from '../../swarm/objects.ts';
import { shaped } from './shape.ts';

/* The routes give all clients the same answer for one version of an object, so a client must not change it. */

/** Answer of GET /tasks/{id}. */
export function presentTask(task: Task): Record<string, unknown> {
  const { status, spec } = task;
  return {
    ...presentMeta(task),
    Labels: {},
    Spec: shaped({ ...spec, Runtime: spec.NetworkAttachmentSpec ? spec.Runtime : undefined }, 'swarm.TaskSpec'),
    ...(task.serviceId ? { ServiceID: task.serviceId } : {}),
    ...(task.slot ? { Slot: task.slot } : {}),
    ...(task.nodeId ? { NodeID: task.nodeId } : {}),
    Status: {
      Timestamp: rfc3339(status.timestamp),
      State: status.state,
      ...(status.message ? { Message: status.message } : {}),
      ...(status.err ? { Err: status.err } : {}),
      ...(status.container
        ? {
            ContainerStatus: {
              ContainerID: status.container.id,
              PID: status.container.pid,
              ExitCode: status.container.exitCode,
            },
          }
        : {}),
      PortStatus:
        status.ports.length > 0 ? { Ports: status.ports.map((port) => shaped(port, 'swarm.PortConfig')) } : {},
    },
    DesiredState: task.desiredState,
    ...(task.networks.length > 0
      ? {
          NetworksAttachments: task.networks.map(({ network, addresses }) => ({
            Network: presentAttachedNetwork(network),
            ...(addresses.length > 0 ? { Addresses: addresses } : {}),
          })),
        }
      : {}),
    ...(task.jobIteration === undefined ? {} : { JobIteration: presentIteration(task.jobIteration) }),
    Volumes: null,
  };
}

/** A network inside a task: the swarm's own form of it. */
function presentAttachedNetwork(network: Network): Record<string, unknown> {
  const { spec, ipam } = network;
  const configs = ipam
    ? { Configs: [{ Subnet: ipam.subnet, ...(ipam.range ? { Range: ipam.range } : {}), Gateway: ipam.gateway }] }
    : {};
  // The spec has only what was requested, although it shares a requested subnet's gateway with the allocated one.
  const requested = spec.IPAM
    ? { Driver: { Name: spec.IPAM.Driver || 'default' }, ...(spec.IPAM.Config?.length ? configs : {}) }
    : spec.Ingress && { Driver: {} };
  return {
    ...presentMeta(network),
    Spec: {
      Name: spec.Name,
      Labels: spec.Labels ?? {},
      DriverConfiguration: spec.Ingress
        ? {}
        : {
            Name: spec.Driver ?? 'overlay',
            ...(Object.keys(spec.Options ?? {}).length > 0 ? { Options: spec.Options } : {}),
          },
      ...(spec.Internal ? { Internal: true } : {}),
      ...(spec.Attachable ? { Attachable: true } : {}),
      ...(spec.Ingress ? { Ingress: true } : {}),
      ...(requested && { IPAMOptions: requested }),
      Scope: 'swarm',
    },
    DriverState: {
      Name: spec.Driver ?? 'overlay',
      Options: { 'com.docker.network.driver.overlay.vxlanid_list': String(network.vxlanId), ...spec.Options },
    },
    IPAMOptions: { Driver: { Name: 'default' }, ...configs },
  };
}

/** Answer of GET /services/{id}; `defaults` as `?insertDefaults=true` fills them in. */
export function presentService(service: Service, defaults = false): Record<string, unknown> {
  const { endpoint, updateStatus: update, jobStatus: job } = service;
  return {
    ...presentMeta(service),
    Spec: shaped(defaults ? interpolated(service.spec) : service.spec, 'swarm.ServiceSpec'),
    ...(service.previousSpec ? { PreviousSpec: shaped(service.previousSpec, 'swarm.ServiceSpec') } : {}),
    Endpoint: {
      Spec: shaped(hasEndpoint(service) ? endpoint?.spec : {}, 'swarm.EndpointSpec'),
      ...(endpoint?.ports.length ? { Ports: endpoint.ports.map((port) => shaped(port, 'swarm.PortConfig')) } : {}),
      ...(endpoint?.virtualIps.length
        ? {
            VirtualIPs: endpoint.virtualIps.map(({ networkId, addr }) => ({
              NetworkID: networkId,
              ...(addr ? { Addr: addr } : {}),
            })),
          }
        : {}),
    },
    ...(update
      ? {
          UpdateStatus: {
            State: update.state,
            ...(update.startedAt === undefined ? {} : { StartedAt: rfc3339(update.startedAt) }),
            ...(update.completedAt === undefined ? {} : { CompletedAt: rfc3339(update.completedAt) }),
            Message: update.message,
          },
        }
      : {}),
    ...(job
      ? { JobStatus: { JobIteration: presentIteration(job.iteration), LastExecution: rfc3339(job.lastExecution) } }
      : {}),
  };
}

/** The allocator writes an endpoint only where there is something to allocate. */
function hasEndpoint({ endpoint }: Service): boolean {
  return (endpoint?.ports.length ?? 0) > 0 || (endpoint?.virtualIps.length ?? 0) > 0;
}

/** The first run has no number in JSON. */
const presentIteration = (iteration: number): { Index?: number } => (iteration > 0 ? { Index: iteration } : {});

/** SwarmKit's defaults in the places where a spec says nothing (api/defaults InterpolateService). */
function interpolated(spec: ServiceSpec): ServiceSpec {
  const { TaskTemplate: task } = spec;
  return {
    ...spec,
    TaskTemplate: {
      ...withDefaults(task),
      Resources: task.Resources ?? { Limits: {}, Reservations: {} },
      Placement: task.Placement ?? {},
    },
    Mode: Object.keys(spec.Mode).length > 0 ? spec.Mode : { Replicated: { Replicas: 1 } },
    UpdateConfig: { ...updateDefaults, ...spec.UpdateConfig },
    RollbackConfig: { ...updateDefaults, ...spec.RollbackConfig },
  };
}

/** The first four keys of every swarm object. */
function presentMeta({ id, meta }: StoreObject): {
  ID: string;
  Version: { Index: number };
  CreatedAt: string;
  UpdatedAt: string;
} {
  return {
    ID: id,
    Version: { Index: meta.version },
    CreatedAt: rfc3339(meta.createdAt),
    UpdatedAt: rfc3339(meta.updatedAt),
  };
}

/** The cluster as `docker info` has it. */
export function presentCluster(cluster: Cluster): Record<string, unknown> {
  return {
    ...presentMeta(cluster),
    Spec: shaped(cluster.spec, 'swarm.Spec'),
    TLSInfo: clusterTls(cluster),
    RootRotationInProgress: cluster.nextRootCa !== undefined,
    DefaultAddrPool: cluster.defaultAddressPool.length > 0 ? cluster.defaultAddressPool : null,
    SubnetSize: cluster.subnetSize,
    DataPathPort: cluster.dataPathPort,
  };
}

/** Answer of GET /swarm: the cluster with its join tokens. */
export function presentSwarm(cluster: Cluster): Record<string, unknown> {
  return {
    ...presentCluster(cluster),
    JoinTokens: { Worker: cluster.joinTokens.worker, Manager: cluster.joinTokens.manager },
  };
}

/** Answer of GET /nodes/{id}. */
export function presentNode(node: Node): Record<string, unknown> {
  const { description, status, managerStatus: manager } = node;
  return {
    ...presentMeta(node),
    Spec: shaped(node.spec, 'swarm.NodeSpec'),
    Description: description
      ? {
          Hostname: description.Hostname,
          Platform: description.Platform,
          Resources: description.Resources,
          Engine: description.Engine,
          TLSInfo: description.TLSInfo,
        }
      : { Platform: {}, Resources: {}, Engine: {}, TLSInfo: {} },
    Status: { State: status.state, ...(status.message ? { Message: status.message } : {}), Addr: status.addr },
    ...(manager
      ? {
          ManagerStatus: {
            ...(manager.leader ? { Leader: true } : {}),
            Reachability: manager.reachability,
            Addr: manager.addr,
          },
        }
      : {}),
  };
}

/** Answer of GET /secrets/{id}: never its data. */
export function presentSecret(secret: Secret): Record<string, unknown> {
  const { Name, Labels, Driver, Templating } = secret.spec;
  return {
    ...presentMeta(secret),
    Spec: { Name, Labels: Labels ?? {}, ...(Driver ? { Driver } : {}), ...(Templating ? { Templating } : {}) },
  };
}

/** Answer of GET /configs/{id}. */
export function presentConfig(config: Config): Record<string, unknown> {
  const { Name, Labels, Data, Templating } = config.spec;
  return {
    ...presentMeta(config),
    Spec: { Name, Labels: Labels ?? {}, ...(Data ? { Data } : {}), ...(Templating ? { Templating } : {}) },
  };
}
