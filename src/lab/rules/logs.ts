import { limitsOf } from '../../emulator/engine/containers/log-options.ts';

/** How much of a disk one container's log can take up. */
export function mostLogBytes(driver: string, options: Readonly<Record<string, string>>): number {
  const { size = 0, files = 0 } = limitsOf({ Type: driver, Config: options }) ?? {};
  return size * files;
}
