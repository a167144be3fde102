/** Parts of the engine that are fetched when a user first needs them. Most lessons do not use them. */
export const onDemand = {
  createNetwork: () => import('./networks/create.ts'),
  health: () => import('./containers/health.ts'),
  serviceLogs: () => import('./swarm/logs.ts'),
  top: () => import('./containers/top.ts'),
  verify: () => import('./containers/verify.ts'),
} as const;
