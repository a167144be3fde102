import type { ContainerCreate } from '../api/index.ts';
import { second, sleep, type Co } from '../sim/index.ts';
import { isLogPlugin } from './containers/log-options.ts';
import type { Daemon } from './daemon.ts';

/*
 * Plugins are not emulated. Like the real daemon, the emulated one looks for a driver's socket again after 1, 2, 4 and
 * 8 seconds before it reports that the driver does not exist (models moby pkg/plugins loadWithRetry).
 */

const SEARCH = (1 + 2 + 4 + 8) * second;

/** Waits as long as the real daemon searches for a plugin. */
export function* searchPlugin(daemon: Daemon): Co<void> {
  yield* sleep(daemon.clock, SEARCH);
}

/** Whether a container needs a volume or log driver that only a plugin can provide. */
export function needsPlugin({ HostConfig, Volumes }: ContainerCreate): boolean {
  const { Mounts = [], Binds, VolumeDriver, LogConfig } = HostConfig ?? {};
  const others = [...(Binds ?? []).filter((bind) => !bind.startsWith('/')), ...Object.keys(Volumes ?? {})];
  return (
    isLogPlugin(LogConfig?.Type) ||
    Mounts.some(({ Type, VolumeOptions }) => Type === 'volume' && isForeign(VolumeOptions?.DriverConfig?.Name)) ||
    (isForeign(VolumeDriver) && others.length > 0)
  );
}

const isForeign = (driver = ''): boolean => !['', 'local'].includes(driver);
