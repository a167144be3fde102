import type { Cluster } from '../cluster.ts';

export interface SwarmDetails {}

export function readSwarm(_cluster: Cluster): SwarmDetails {
  return {};
}
