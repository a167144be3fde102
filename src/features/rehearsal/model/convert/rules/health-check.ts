/** A service's `healthcheck`, in a project or in a stack file. */
export interface HealthCheck {
  readonly test?: unknown;
  readonly disable?: unknown;
}

/** Whether there is a check that can fail. One without a `test` only adjusts the image's, which may have none. */
export function hasWorkingCheck(check: HealthCheck | null | undefined): boolean {
  if (!check?.test || check.disable) return false;
  const test: readonly unknown[] = Array.isArray(check.test) ? check.test : ['CMD-SHELL', check.test];
  const [form, ...command] = test;
  return form !== 'NONE' && !/^((\/usr)?\/bin\/)?(true|exit 0)$/.test(command.join(' '));
}
