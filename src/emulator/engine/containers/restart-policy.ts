import type { Container } from './container.ts';

/**
 * Whether the restart policy asks for a restart of a container that has ended. Only `unless-stopped` remembers a user's
 * stop once the daemon has restarted (recordings 204 and 205).
 */
export function wantsRestart({ hostConfig, exitCode, restartCount, manuallyStopped }: Container): boolean {
  const { Name = 'no', MaximumRetryCount = 0 } = hostConfig.RestartPolicy ?? {};
  if (Name === 'on-failure') return exitCode !== 0 && (MaximumRetryCount === 0 || restartCount < MaximumRetryCount);
  return Name === 'always' || (Name === 'unless-stopped' && !manuallyStopped);
}
