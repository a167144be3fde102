import type { UpdateConfig } from '../../api/index.ts';
import { fromNanoseconds, second, type Micros } from '../../sim/index.ts';

/* The settings of an update, with the default values of moby/swarmkit api/defaults. Specs do not contain them. */

const MONITOR = 5 * second;

export interface Updating {
  parallelism: number;
  delay: Micros;
  monitor: Micros;
  action: string;
  ratio: number;
  order: string;
}

export function updatingOf(config: UpdateConfig | undefined): Updating {
  return {
    parallelism: config?.Parallelism ?? 1,
    delay: fromNanoseconds(config?.Delay ?? 0),
    monitor: config?.Monitor === undefined ? MONITOR : fromNanoseconds(config.Monitor),
    action: config?.FailureAction || 'pause',
    ratio: config?.MaxFailureRatio ?? 0,
    order: config?.Order || 'stop-first',
  };
}
