import type { Cluster } from '../cluster.ts';
import type { Journey } from '../journeys/journey.ts';

export interface NetworksDetails {
  /** The latest requests, pings and lookups, oldest first. */
  readonly journeys: readonly Journey[];
}

export const readNetworks = ({ journal }: Cluster): NetworksDetails => ({ journeys: journal.recent });
