import type { Cluster } from '../cluster.ts';

export interface NetworksDetails {}

export function readNetworks(_cluster: Cluster): NetworksDetails {
  return {};
}
