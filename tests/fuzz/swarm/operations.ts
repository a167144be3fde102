import * as fc from 'fast-check';
import type { PortConfig, ServiceSpec, UpdateConfig } from '../../../src/emulator/api/index.ts';
import { images } from './engine.ts';
import type { SwarmShape } from './world.ts';

const NANO = 1e9;
const MIB = 1024 ** 2;

/** The spec of a random service. `network` is the number of a network, which may not exist. */
export interface ServicePlan {
  readonly spec: Omit<ServiceSpec, 'Name'>;
  readonly network: number | undefined;
}

export type Operation =
  | { readonly do: 'create'; readonly name: number; readonly plan: ServicePlan; readonly via: number }
  | { readonly do: 'update'; readonly which: number; readonly plan: ServicePlan; readonly via: number }
  | { readonly do: 'image'; readonly which: number; readonly image: string; readonly via: number }
  | { readonly do: 'scale'; readonly which: number; readonly to: number; readonly via: number }
  | { readonly do: 'rollback' | 'force' | 'remove'; readonly which: number; readonly via: number }
  | {
      readonly do: 'availability';
      readonly node: number;
      readonly value: 'active' | 'drain' | 'pause';
      readonly via: number;
    }
  | { readonly do: 'label'; readonly node: number; readonly value: string; readonly via: number }
  | { readonly do: 'role'; readonly node: number; readonly value: 'worker' | 'manager'; readonly via: number }
  | { readonly do: 'removeNode'; readonly node: number; readonly force: boolean; readonly via: number }
  | { readonly do: 'join'; readonly machine: number; readonly role: 'worker' | 'manager'; readonly via: number }
  | { readonly do: 'leave'; readonly machine: number }
  | { readonly do: 'network'; readonly name: number; readonly via: number }
  | { readonly do: 'removeNetwork'; readonly which: number; readonly via: number }
  | { readonly do: 'power'; readonly machine: number; readonly on: boolean }
  | { readonly do: 'daemon'; readonly machine: number; readonly running: boolean }
  | { readonly do: 'link'; readonly a: number; readonly b: number; readonly cut: boolean }
  | { readonly do: 'kill'; readonly which: number; readonly code: number }
  | { readonly do: 'wait'; readonly milliseconds: number };

const index = fc.nat(20);
const seconds = (...choices: number[]): fc.Arbitrary<number> =>
  fc.constantFrom(...choices).map((value) => value * NANO);
/** Undefined in one of two cases. */
const maybe = <T>(arbitrary: fc.Arbitrary<T>): fc.Arbitrary<T | undefined> =>
  fc.option(arbitrary, { nil: undefined, freq: 2 });

/** Removes undefined properties, which specs never have. */
function given<T extends object>(record: T): { [K in keyof T]: Exclude<T[K], undefined> } {
  return Object.fromEntries(Object.entries(record).filter(([, value]) => value !== undefined)) as never;
}

const updateConfig: fc.Arbitrary<UpdateConfig> = fc
  .record({
    Parallelism: fc.constantFrom(0, 1, 1, 2, 3),
    Delay: maybe(seconds(0, 1, 5)),
    FailureAction: maybe(fc.constantFrom('pause', 'continue', 'rollback')),
    Monitor: maybe(seconds(1, 5, 10)),
    MaxFailureRatio: fc.constantFrom(0, 0, 0.3, 1),
    Order: maybe(fc.constantFrom('stop-first', 'start-first')),
  })
  .map((config) => given(config) as UpdateConfig);

const restartPolicy = fc
  .record({
    Condition: maybe(fc.constantFrom('any', 'any', 'on-failure', 'none')),
    Delay: maybe(seconds(0, 1, 5)),
    MaxAttempts: fc.constantFrom(undefined, undefined, 2),
    Window: fc.constantFrom(undefined, undefined, 10 * NANO),
  })
  .map(given);

const placement = fc
  .record({
    Constraints: maybe(
      fc.subarray(['node.role==worker', 'node.role==manager', 'node.labels.zone==a', 'node.labels.zone!=b'], {
        minLength: 1,
        maxLength: 1,
      }),
    ),
    Preferences: maybe(fc.constant([{ Spread: { SpreadDescriptor: 'node.labels.zone' } }])),
    MaxReplicas: fc.constantFrom(undefined, 1, 1, 2),
  })
  .map(given);

const port: fc.Arbitrary<PortConfig> = fc
  .record({
    TargetPort: fc.constantFrom(80, 443),
    PublishedPort: fc.constantFrom(undefined, 80, 8080, 30001),
    PublishMode: fc.constantFrom(undefined, 'ingress', 'host'),
    Protocol: fc.constantFrom(undefined, 'tcp', 'udp'),
  })
  .map((config) => given(config) as PortConfig);

const replicas = fc.integer({ min: 0, max: 8 });

const mode = fc.oneof(
  { weight: 6, arbitrary: replicas.map((Replicas) => ({ Replicated: { Replicas } })) },
  { weight: 2, arbitrary: fc.constant({ Global: {} }) },
  {
    weight: 1,
    arbitrary: fc
      .record({ MaxConcurrent: fc.integer({ min: 1, max: 3 }), TotalCompletions: fc.integer({ min: 1, max: 6 }) })
      .map((ReplicatedJob) => ({ ReplicatedJob })),
  },
  { weight: 1, arbitrary: fc.constant({ GlobalJob: {} }) },
);

const image = fc.constantFrom(...images, 'steady', 'steady', 'steady', 'steady', 'slow');

const plan: fc.Arbitrary<ServicePlan> = fc
  .record({
    image,
    mode,
    placement: maybe(placement),
    restart: maybe(restartPolicy),
    memory: fc.constantFrom(undefined, undefined, 64 * MIB, 512 * MIB, 1024 * MIB),
    update: maybe(updateConfig),
    rollback: maybe(updateConfig),
    ports: fc.oneof(
      { weight: 3, arbitrary: fc.constant([]) },
      { weight: 1, arbitrary: fc.array(port, { maxLength: 2 }) },
    ),
    network: maybe(fc.nat(2)),
    endpoint: fc.constantFrom(undefined, undefined, 'vip', 'dnsrr'),
  })
  .map(
    ({
      image: Image,
      mode: Mode,
      placement: Placement,
      restart,
      memory,
      update,
      rollback,
      ports,
      network,
      endpoint,
    }) => {
      const job = 'ReplicatedJob' in Mode || 'GlobalJob' in Mode;
      const resources = memory === undefined ? undefined : { Reservations: { MemoryBytes: memory } };
      const TaskTemplate = given({
        ContainerSpec: { Image },
        ForceUpdate: 0,
        Placement,
        RestartPolicy: restart,
        Resources: resources,
      });
      const spec = {
        Labels: {},
        TaskTemplate,
        Mode,
        EndpointSpec: given({ Mode: endpoint, Ports: ports.length > 0 ? ports : undefined }),
        ...(update && !job && { UpdateConfig: update }),
        ...(rollback && { RollbackConfig: rollback }),
      };
      return { spec: spec as unknown as ServicePlan['spec'], network };
    },
  );

const weighted: readonly (readonly [number, fc.Arbitrary<Operation>])[] = [
  [4, fc.record({ do: fc.constant('create' as const), name: fc.nat(5), plan, via: index })],
  [3, fc.record({ do: fc.constant('update' as const), which: index, plan, via: index })],
  [4, fc.record({ do: fc.constant('image' as const), which: index, image, via: index })],
  [4, fc.record({ do: fc.constant('scale' as const), which: index, to: replicas, via: index })],
  [2, fc.record({ do: fc.constantFrom('rollback' as const, 'force' as const), which: index, via: index })],
  [1, fc.record({ do: fc.constant('remove' as const), which: index, via: index })],
  [
    3,
    fc.record({
      do: fc.constant('availability' as const),
      node: index,
      value: fc.constantFrom('active' as const, 'active' as const, 'drain' as const, 'pause' as const),
      via: index,
    }),
  ],
  [2, fc.record({ do: fc.constant('label' as const), node: index, value: fc.constantFrom('a', 'b', ''), via: index })],
  [
    2,
    fc.record({
      do: fc.constant('role' as const),
      node: index,
      value: fc.constantFrom('worker' as const, 'manager' as const),
      via: index,
    }),
  ],
  [1, fc.record({ do: fc.constant('removeNode' as const), node: index, force: fc.boolean(), via: index })],
  [
    2,
    fc.record({
      do: fc.constant('join' as const),
      machine: index,
      role: fc.constantFrom('worker' as const, 'worker' as const, 'manager' as const),
      via: index,
    }),
  ],
  [1, fc.record({ do: fc.constant('leave' as const), machine: index })],
  [1, fc.record({ do: fc.constant('network' as const), name: fc.nat(2), via: index })],
  [1, fc.record({ do: fc.constant('removeNetwork' as const), which: index, via: index })],
  [3, fc.record({ do: fc.constant('power' as const), machine: index, on: fc.boolean() })],
  [2, fc.record({ do: fc.constant('daemon' as const), machine: index, running: fc.boolean() })],
  [3, fc.record({ do: fc.constant('link' as const), a: index, b: index, cut: fc.boolean() })],
  [4, fc.record({ do: fc.constant('kill' as const), which: index, code: fc.constantFrom(0, 1, 137) })],
  [
    8,
    fc.record({
      do: fc.constant('wait' as const),
      milliseconds: fc.oneof(fc.integer({ min: 1, max: 500 }), fc.integer({ min: 500, max: 30_000 })),
    }),
  ],
];

const operation: fc.Arbitrary<Operation> = fc.oneof(...weighted.map(([weight, arbitrary]) => ({ weight, arbitrary })));

/** A swarm and the operations performed on it. */
export interface Scenario {
  readonly shape: SwarmShape;
  readonly operations: readonly Operation[];
}

export const scenario = (minLength: number, maxLength: number): fc.Arbitrary<Scenario> =>
  fc.record({
    shape: fc.record({
      seed: fc.nat(1_000_000).map(String),
      managers: fc.constantFrom(1, 1, 1, 1, 3, 3, 2, 5, 7),
      workers: fc.nat(6),
      spares: fc.nat(2),
    }),
    operations: fc.array(operation, { minLength, maxLength, size: 'max' }),
  });
