import * as fc from 'fast-check';
import type { Operation, Scenario, ServicePlan } from './operations.ts';

const wait = (milliseconds: number): Operation => ({ do: 'wait', milliseconds });

const change: fc.Arbitrary<Operation> = fc.oneof(
  fc.record({
    do: fc.constant('label' as const),
    node: fc.nat(3),
    value: fc.constantFrom('b', 'b', ''),
    via: fc.constant(0),
  }),
  fc.record({
    do: fc.constant('availability' as const),
    node: fc.nat(3),
    value: fc.constantFrom('drain' as const, 'drain' as const, 'active' as const),
    via: fc.constant(0),
  }),
);

const spec = fc
  .record({
    Mode: fc.constantFrom({ Global: {} }, { Replicated: { Replicas: 4 } }),
    Order: fc.constantFrom('stop-first', 'start-first'),
    Parallelism: fc.constantFrom(1, 1, 2),
    Delay: fc.constantFrom(0, 5e9),
  })
  .map(({ Mode, ...update }): ServicePlan['spec'] => ({
    Labels: {},
    TaskTemplate: {
      ContainerSpec: { Image: 'steady' },
      ForceUpdate: 0,
      Placement: { Constraints: ['node.labels.zone!=b'] },
    },
    Mode,
    UpdateConfig: { ...update, MaxFailureRatio: 0 },
  }));

/**
 * A rolling update in a healthy swarm whose nodes are drained and relabeled meanwhile. Among operations of all kinds, one
 * seldom meets an update halfway, and the many faults excuse most of what could go wrong there.
 */
export const disturbedUpdate: fc.Arbitrary<Scenario> = fc
  .record({
    seed: fc.nat(1_000_000).map(String),
    spec,
    changes: fc.array(fc.tuple(fc.integer({ min: 1, max: 8000 }), change), { minLength: 1, maxLength: 4 }),
  })
  .map(({ seed, spec, changes }) => ({
    shape: { seed, managers: 1, workers: 3, spares: 0 },
    operations: [
      { do: 'create', name: 0, plan: { spec, network: undefined }, via: 0 },
      wait(5000),
      { do: 'force', which: 0, via: 0 },
      ...changes.flatMap(([pause, operation]) => [wait(pause), operation]),
    ],
  }));
