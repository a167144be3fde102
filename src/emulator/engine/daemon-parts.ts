/** Parts that only the engine itself needs, when it starts with settings, ends, or shows metrics. */
export const daemonParts = {
  configuration: () => import('./configuration.ts'),
  listeners: () => import('./listeners.ts'),
  metrics: () => import('./system/metrics.ts'),
  stop: () => import('./stop.ts'),
} as const;
