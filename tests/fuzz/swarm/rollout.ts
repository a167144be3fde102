import * as fc from 'fast-check';
import { minute, second } from '../../../src/emulator/sim/index.ts';
import type { Service } from '../../../src/emulator/swarm/index.ts';
import { clusterSpec } from '../../unit/emulator/swarm/cluster.ts';
import { World } from './world.ts';

/** An update of a healthy service in a healthy swarm. */
export interface Rollout {
  readonly seed: string;
  readonly replicas: number;
  readonly parallelism: number;
  readonly delay: number;
  readonly order: 'stop-first' | 'start-first';
  readonly image: 'slow' | 'stubborn' | 'hiccup';
}

export const rollout: fc.Arbitrary<Rollout> = fc.record({
  seed: fc.nat(1_000_000).map(String),
  replicas: fc.integer({ min: 1, max: 9 }),
  parallelism: fc.integer({ min: 0, max: 4 }),
  delay: fc.constantFrom(0, 2e9),
  order: fc.constantFrom('stop-first', 'start-first'),
  image: fc.constantFrom('slow', 'stubborn', 'hiccup'),
});

/** Updates a service's image. Throws when more slots are down at once than the parallelism allows, or the update never ends. */
export function checkRollout({ seed, replicas, parallelism, delay, order, image }: Rollout): void {
  const world = new World({ seed, managers: 1, workers: 2, spares: 0 });
  const spec: Service['spec'] = {
    Name: 'web',
    Labels: clusterSpec.Labels,
    TaskTemplate: { ContainerSpec: { Image: 'steady' }, ForceUpdate: 0 },
    Mode: { Replicated: { Replicas: replicas } },
    UpdateConfig: { Parallelism: parallelism, Delay: delay, Order: order, MaxFailureRatio: 0 },
  };
  const { id } = world.do(world.leader.createService(spec), second);
  const up = (): number =>
    new Set(
      world.ledger
        .tasksOf(id)
        .filter(({ status, desiredState }) => status.state === 'running' && desiredState === 'running')
        .map(({ slot }) => slot),
    ).size;
  if (!world.until(() => up() === replicas, minute)) throw new Error('the service never came up');
  const { meta } = world.do(world.leader.get('service', id), second);
  const TaskTemplate = { ...spec.TaskTemplate, ContainerSpec: { Image: image } };
  world.do(world.leader.updateService(id, meta.version, { ...spec, TaskTemplate }, {}), second);
  const allowed = order === 'start-first' ? 0 : parallelism || replicas;
  const done = world.until(() => {
    const down = replicas - up();
    if (down > allowed) throw new Error(`${String(down)} of ${String(replicas)} are down, ${String(allowed)} may be`);
    return world.ledger.tables.service.get(id)?.updateStatus?.state === 'completed';
  }, 20 * minute);
  if (!done) throw new Error('the update never completed');
}
