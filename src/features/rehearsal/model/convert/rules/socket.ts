import type { Draft, Plan } from '../plan.ts';
import { isDockerSocket } from './binds.ts';

/**
 * A program with Docker's socket only sees the containers on its own node, so by default they all stay together.
 *
 * @param proxies those that ask the swarm for its services instead, which any manager can answer
 */
export function convertSocket(plan: Plan, proxies: readonly Draft[]): void {
  for (const draft of plan.drafts.values()) {
    const index = draft.spec.volumes?.findIndex(isDockerSocket) ?? -1;
    if (index < 0) continue;
    const choices = ['together', 'apart'] as const;
    const question = { id: `${draft.name}.socket`, group: 'socket', choices, safe: 'together' };
    const at = [...draft.path, 'volumes', index];
    const isTogether =
      !proxies.includes(draft) &&
      plan.decide('docker-socket', at, question, () => [{ aspect: 'routes', subject: '*' }]) === 'together';
    if (isTogether) for (const { constraints } of plan.drafts.values()) constraints.add(plan.pin);
    else if (draft.spec.deploy?.mode !== 'global') draft.constraints.add('node.role == manager');
  }
}
