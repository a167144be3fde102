import type { Cluster } from '../cluster.ts';
import type { Call } from '../journeys/calls.ts';

export interface ArchitectureDetails {
  /** Oldest first. */
  readonly calls: readonly Call[];
}

export const readArchitecture = ({ journal }: Cluster): ArchitectureDetails => ({ calls: journal.calls.all });
