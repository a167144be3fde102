import type { View } from '../../lab/index.ts';
import { isByHand } from './prepare-script.ts';

/**
 * A text that changes with the swarm's nodes, and with the networks, secrets and configs that were made by hand.
 * Services and the rest of a stack are left out, because deploying what was tested doesn't outdate a test.
 */
export function setupOf({ swarm }: View): string {
  if (!swarm) return '';
  const nodes = Object.values(swarm.nodes).map(({ id, desiredRole, availability, state, labels }) =>
    JSON.stringify([id, desiredRole, availability, state === 'down', Object.entries(labels).map(String).sort()]),
  );
  const objects = [
    ...Object.values(swarm.networks).filter(({ createdWith }) => createdWith),
    ...[...Object.values(swarm.secrets), ...Object.values(swarm.configs)].filter(isByHand),
  ];
  return [...nodes, ...objects.map(({ id }) => id)].sort().join();
}
