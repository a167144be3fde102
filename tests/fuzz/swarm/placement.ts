import * as fc from 'fast-check';
import type { Node } from '../../../src/emulator/swarm/index.ts';
import { Load } from '../../../src/emulator/swarm/scheduler/load.ts';
import { place } from '../../../src/emulator/swarm/scheduler/placement.ts';
import { makeNode, makeTask } from '../../unit/emulator/swarm/vectors/leader-fixture.ts';

/** Services that are scaled up in turn, on nodes that differ at most in their memory. */
export interface ScaledServices {
  /** Memory of each node. */
  readonly nodes: readonly number[];
  /** What a task of each service reserves. */
  readonly services: readonly number[];
  readonly steps: readonly { readonly service: number; readonly tasks: number }[];
}

export const growth: fc.Arbitrary<ScaledServices> = fc.record({
  nodes: fc.array(fc.nat(12), { minLength: 1, maxLength: 6 }),
  services: fc.array(fc.nat(4), { minLength: 1, maxLength: 3 }),
  steps: fc.array(fc.record({ service: fc.nat(2), tasks: fc.integer({ min: 1, max: 12 }) }), { maxLength: 8 }),
});

const meta = { version: 1, createdAt: 0, updatedAt: 0 };

/**
 * Throws when the reservations on a node exceed its memory, when a task waits although a node has room for it, or when
 * a service that fits everywhere has two more tasks on one node than on another.
 */
export function checkGrowth({ nodes, services, steps }: ScaledServices): void {
  const sites = new Map(
    nodes.map((MemoryBytes, i) => {
      const node = { ...makeNode(`node${String(i)}`), meta } as Node;
      const description = node.description && { ...node.description, Resources: { MemoryBytes, NanoCPUs: 1 } };
      return [node.id, { node: { ...node, description }, load: new Load() }];
    }),
  );
  const free = new Map(nodes.map((memory, i) => [`node${String(i)}`, memory]));
  const counts = services.map(() => new Map([...free.keys()].map((id) => [id, 0])));
  for (const { service, tasks } of steps) {
    const which = service % services.length;
    const MemoryBytes = services[which] ?? 0;
    const count = counts[which] ?? new Map<string, number>();
    const task = makeTask('task', { serviceId: String(which) }, { Resources: { Reservations: { MemoryBytes } } });
    const waiting = Array.from({ length: tasks }, () => ({ ...task, meta }));
    const plan = place(waiting, sites, () => 0);
    if (plan.length !== tasks) throw new Error(`${String(plan.length)} of ${String(tasks)} tasks were planned`);
    for (const placement of plan) {
      if (!('nodeId' in placement)) continue;
      count.set(placement.nodeId, (count.get(placement.nodeId) ?? 0) + 1);
      free.set(placement.nodeId, (free.get(placement.nodeId) ?? 0) - MemoryBytes);
    }
    const most = Math.max(...free.values());
    if (Math.min(...free.values()) < 0) throw new Error('a node has more reserved than it has');
    if (plan.some((placement) => 'reason' in placement) && most >= MemoryBytes)
      throw new Error(`a task waits for ${String(MemoryBytes)}, and a node has ${String(most)}`);
    if (MemoryBytes === 0 && Math.max(...count.values()) - Math.min(...count.values()) > 1)
      throw new Error(`uneven: ${[...count.values()].join(', ')}`);
  }
}
