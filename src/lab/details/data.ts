import type { Cluster } from '../cluster.ts';

export interface DataDetails {}

export function readData(_cluster: Cluster): DataDetails {
  return {};
}
