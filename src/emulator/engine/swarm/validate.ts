import {
  allowedValues,
  ApiError,
  type Mount,
  type ServiceSpec,
  type TaskSpec,
  type UpdateConfig,
} from '../../api/index.ts';

const invalid = (message: string): ApiError => new ApiError(400, message);

const oneOf = (value: string | undefined, allowed: readonly string[], message: (value: string) => string): void => {
  if (value && !allowed.includes(value)) throw invalid(message(value));
};

/**
 * The checks that the daemon makes before SwarmKit does, in its order (moby daemon/cluster/convert). Throws ApiError 400.
 */
export function validateService(spec: ServiceSpec): void {
  validateTask(spec.TaskTemplate);
  validateUpdate(spec.UpdateConfig);
  validateUpdate(spec.RollbackConfig);
  oneOf(
    spec.EndpointSpec?.Mode,
    allowedValues.endpointMode,
    (mode) => `invalid resolution mode: ${JSON.stringify(mode)}`,
  );
  const modes = Object.values(spec.Mode).filter((mode) => mode !== undefined && mode !== null);
  if (modes.length > 1) throw invalid('must specify only one service mode');
}

function validateUpdate(config: UpdateConfig | undefined): void {
  oneOf(config?.FailureAction, allowedValues.failureAction, (action) => `unrecognized update failure action ${action}`);
  oneOf(config?.Order, allowedValues.order, (order) => `unrecognized update order ${order}`);
}

function validateTask(task: TaskSpec): void {
  for (const { Type, BindOptions } of task.ContainerSpec?.Mounts ?? []) {
    oneOf(Type, allowedValues.mountType, (type) => `invalid MountType: ${JSON.stringify(type)}`);
    oneOf(
      BindOptions?.Propagation,
      allowedValues.propagation,
      (value) => `invalid MountPropagation: ${JSON.stringify(value)}`,
    );
  }
  oneOf(
    task.RestartPolicy?.Condition,
    allowedValues.restartCondition,
    (value) => `invalid RestartCondition: ${JSON.stringify(value)}`,
  );
}

/** Of a bind mount's options the swarm keeps only the propagation, `rprivate` if only non-recursion was requested. */
export function normalMount({ BindOptions, ...mount }: Mount): Mount {
  const { Propagation = '', NonRecursive = false } = BindOptions ?? {};
  if (Propagation === '' && !NonRecursive) return mount;
  return {
    ...mount,
    BindOptions: { Propagation: Propagation || 'rprivate', ...(NonRecursive ? { NonRecursive } : {}) },
  };
}

/** Any other isolation becomes the default one; none is refused (models isolationToGRPC). */
export const normalIsolation = (value = ''): string =>
  ['hyperv', 'process'].includes(value.toLowerCase()) ? value.toLowerCase() : 'default';

/** `CAP_NET_ADMIN` from `net_admin`; sorted, each once. */
export function normalCapabilities(list: readonly string[]): string[] {
  const names = list
    .map((name) => name.toUpperCase())
    .map((name) => (name === 'ALL' || name.startsWith('CAP_') ? name : `CAP_${name}`));
  return [...new Set(names)].sort();
}
