import type { EndpointSpec, NetworkAttachmentConfig, ServiceMode, ServiceSpec, UpdateConfig } from '../../api/index.ts';
import { shaped } from './shape.ts';
import { normalCapabilities, normalIsolation, normalMount } from './validate.ts';

/** Missing counts are 1; a job completes as many tasks as may run at once. */
function completeMode(mode: ServiceMode): ServiceMode {
  if (mode.Global || mode.GlobalJob) return mode;
  if (!mode.ReplicatedJob) return { Replicated: { Replicas: 1, ...mode.Replicated } };
  const MaxConcurrent = mode.ReplicatedJob.MaxConcurrent ?? 1;
  return { ReplicatedJob: { MaxConcurrent, TotalCompletions: mode.ReplicatedJob.TotalCompletions ?? MaxConcurrent } };
}

/** Without an order, tasks are stopped first. */
const completeUpdate = (config: UpdateConfig): UpdateConfig => ({ ...config, Order: config.Order || 'stop-first' });

/** The swarm stores these fields as enumerations, so a missing one comes back as the first value. */
function completeEndpoint({ Mode = 'vip', Ports }: EndpointSpec): EndpointSpec {
  const ports = Ports?.map((port) => ({ Protocol: 'tcp', PublishMode: 'ingress', ...port }));
  return shaped({ Mode, Ports: ports }, 'swarm.EndpointSpec');
}

/**
 * A service's spec in the form in which the swarm stores it, whether a client has sent it or it was imported.
 *
 * @param networks its networks, with IDs in place of names
 */
export function normalSpec(spec: ServiceSpec, networks: NetworkAttachmentConfig[]): ServiceSpec {
  const task = spec.TaskTemplate;
  const container = task.ContainerSpec;
  const { CapabilityAdd, CapabilityDrop } = container ?? {};
  const { Networks: _deprecated, ...rest } = spec;
  const { UpdateConfig, RollbackConfig } = spec;
  // An empty placement preference is dropped (moby daemon/cluster/convert ServiceSpecToGRPC).
  const { Preferences = [] } = task.Placement ?? {};
  const spreads = Preferences.filter(({ Spread }) => Boolean(Spread));
  return {
    ...rest,
    ...(UpdateConfig ? { UpdateConfig: completeUpdate(UpdateConfig) } : {}),
    ...(RollbackConfig ? { RollbackConfig: completeUpdate(RollbackConfig) } : {}),
    TaskTemplate: {
      ...task,
      ...(container
        ? {
            ContainerSpec: {
              ...container,
              ...(container.Mounts ? { Mounts: container.Mounts.map(normalMount) } : {}),
              Isolation: normalIsolation(container.Isolation),
              ...(CapabilityAdd ? { CapabilityAdd: normalCapabilities(CapabilityAdd) } : {}),
              ...(CapabilityDrop ? { CapabilityDrop: normalCapabilities(CapabilityDrop) } : {}),
            },
          }
        : {}),
      ...(spreads.length < Preferences.length ? { Placement: { ...task.Placement, Preferences: spreads } } : {}),
      ...(networks.length > 0 ? { Networks: networks } : {}),
      Runtime: 'container',
    },
    Mode: completeMode(spec.Mode),
    ...(spec.EndpointSpec ? { EndpointSpec: completeEndpoint(spec.EndpointSpec) } : {}),
  };
}
