import type { Cluster } from '../cluster.ts';

export interface ReplicasDetails {}

export function readReplicas(_cluster: Cluster): ReplicasDetails {
  return {};
}
