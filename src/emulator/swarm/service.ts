import type { ServiceSpec } from '../api/index.ts';
import { fromNanoseconds, second, type Micros } from '../sim/index.ts';
import type { Service, Task } from './objects.ts';

export type Mode = 'replicated' | 'global' | 'replicated-job' | 'global-job';

export function modeOf(spec: ServiceSpec): Mode {
  if (spec.Mode.Global) return 'global';
  if (spec.Mode.ReplicatedJob) return 'replicated-job';
  return spec.Mode.GlobalJob ? 'global-job' : 'replicated';
}

export const isJob = (spec: ServiceSpec): boolean => modeOf(spec).endsWith('-job');

/** The desired number of replicas; 1 by default. */
export const replicasOf = (service: Service): number => service.spec.Mode.Replicated?.Replicas ?? 1;

/** The number of tasks that a replicated job has to complete, and how many may run at the same time. */
export function jobSize(spec: ServiceSpec): { total: number; concurrent: number } {
  const concurrent = spec.Mode.ReplicatedJob?.MaxConcurrent ?? 1;
  return { concurrent, total: spec.Mode.ReplicatedJob?.TotalCompletions ?? concurrent };
}

/** The default of moby/swarmkit api/defaults. Specs do not contain it. */
const RESTART_DELAY = 5 * second;

export interface Restarting {
  condition: string;
  delay: Micros;
  maxAttempts: number;
  window: Micros;
}

export function restartOf(task: Task): Restarting {
  const policy = task.spec.RestartPolicy;
  return {
    condition: policy?.Condition || 'any',
    delay: policy?.Delay === undefined ? RESTART_DELAY : fromNanoseconds(policy.Delay),
    maxAttempts: policy?.MaxAttempts ?? 0,
    window: fromNanoseconds(policy?.Window ?? 0),
  };
}
