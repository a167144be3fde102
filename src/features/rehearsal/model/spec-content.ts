import type { StackState } from './observations.ts';
import type { ServiceContent, StackContent, VolumeContent } from './stack-content.ts';

/** What a stack file would say about running services, as far as the findings compare it. */
export function contentOfSpecs(state: StackState): StackContent {
  const volumes: Record<string, VolumeContent> = {};
  const services = [...state].map(([name, { spec, ports }]) => {
    const { ContainerSpec: container, Placement, RestartPolicy } = spec.TaskTemplate;
    const { Env = [], Mounts = [] } = container ?? {};
    for (const { Source = '', VolumeOptions: { DriverConfig: driver } = {} } of Mounts)
      volumes[Source] = { name: Source, driver: driver?.Name || 'local', driver_opts: driver?.Options ?? {} };
    const service = {
      image: container?.Image?.replace(/@.*/, ''),
      hostname: container?.Hostname,
      entrypoint: container?.Command,
      command: container?.Args,
      environment: Object.fromEntries(Env.map((entry) => entry.split(/=(.*)/s, 2) as [string, string])),
      healthcheck: container?.Healthcheck && { test: container.Healthcheck.Test },
      labels: container?.Labels,
      secrets: container?.Secrets?.map(({ SecretName, File }) => ({ source: SecretName, target: File?.Name })),
      ports: ports.map((port) => ({ target: port.TargetPort, published: port.PublishedPort, mode: port.PublishMode })),
      volumes: Mounts.map(({ Type, Source, Target, ReadOnly }) => ({
        type: Type,
        source: Source,
        target: Target,
        read_only: ReadOnly,
      })),
      deploy: {
        mode: spec.Mode.Replicated ? 'replicated' : spec.Mode.Global ? 'global' : 'replicated-job',
        replicas: spec.Mode.Replicated?.Replicas,
        labels: spec.Labels,
        update_config: { order: spec.UpdateConfig?.Order, failure_action: spec.UpdateConfig?.FailureAction },
        rollback_config: { order: spec.RollbackConfig?.Order },
        restart_policy: { condition: RestartPolicy?.Condition },
        placement: { constraints: Placement?.Constraints, max_replicas_per_node: Placement?.MaxReplicas || undefined },
      },
    };
    return [name, service as ServiceContent] as const;
  });
  return { services: Object.fromEntries(services), volumes };
}
