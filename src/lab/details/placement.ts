import type { Cluster } from '../cluster.ts';

export interface PlacementDetails {}

export function readPlacement(_cluster: Cluster): PlacementDetails {
  return {};
}
