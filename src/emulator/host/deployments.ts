import type { ServiceSpec } from '../api/index.ts';
import type { Micros } from '../sim/index.ts';

/** What the latest `docker stack deploy` of a stack made of its files. A swarm itself keeps no record of them. */
export interface Deployment {
  readonly stack: string;
  readonly files: readonly string[];
  readonly triedAt: Micros;
  /** The keys that it warned about, and those for which it refused the files. */
  readonly ignored: readonly string[];
  readonly refused: readonly string[];
  /** From the latest attempt that got as far as the services. */
  readonly sent: { readonly at: Micros; readonly services: readonly ServiceSpec[] } | undefined;
}
