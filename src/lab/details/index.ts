import type { Cluster } from '../cluster.ts';
import { readArchitecture } from './architecture.ts';
import { readContainers } from './containers.ts';
import { readData } from './data.ts';
import { readImages } from './images.ts';
import { readManagers } from './managers.ts';
import type { DiagramName } from './names.ts';
import { readNetworks } from './networks.ts';
import { readPlacement } from './placement.ts';
import { readReplicas } from './replicas.ts';
import { readRoutes } from './routes.ts';
import { readStack } from './stack.ts';
import { readSwarm } from './swarm.ts';

const readers = {
  containers: readContainers,
  swarm: readSwarm,
  replicas: readReplicas,
  // The page writes the history itself, from the views.
  history: () => ({}),
  placement: readPlacement,
  managers: readManagers,
  networks: readNetworks,
  routes: readRoutes,
  data: readData,
  images: readImages,
  stack: readStack,
  architecture: readArchitecture,
} satisfies Record<DiagramName, (cluster: Cluster) => object>;

/**
 * What a diagram needs besides the view, as plain data. It depends only on the lab's present state, so it's the same
 * after any replay. Reading it must change nothing.
 */
export const readDetails = (cluster: Cluster, diagram: DiagramName): object => readers[diagram](cluster);
