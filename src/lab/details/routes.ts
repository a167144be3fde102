import type { Cluster } from '../cluster.ts';

export interface RoutesDetails {}

export function readRoutes(_cluster: Cluster): RoutesDetails {
  return {};
}
