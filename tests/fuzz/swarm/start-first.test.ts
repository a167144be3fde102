import { describe, expect, it } from 'vitest';
import { machineMemory } from './engine.ts';
import type { Operation, Scenario, ServicePlan } from './operations.ts';
import { runScenario } from './run-scenario.ts';
import { unsettled } from './settled.ts';
import type { World } from './world.ts';

describe('while a start-first update of a global service waits for room on a node', () => {
  const spec = {
    Labels: {},
    TaskTemplate: { ContainerSpec: { Image: 'steady' }, ForceUpdate: 0, Placement: { MaxReplicas: 2 } },
    Mode: { Global: {} },
    EndpointSpec: {},
    UpdateConfig: { Parallelism: 0, MaxFailureRatio: 0, Order: 'start-first' },
  } as const;
  const shape = { seed: '0', managers: 1, workers: 0, spares: 0 };
  const operations = [
    { do: 'create', name: 0, plan: { spec, network: undefined }, via: 0 },
    { do: 'wait', milliseconds: 5000 },
    { do: 'force', which: 0, via: 0 },
    { do: 'force', which: 0, via: 0 },
  ] as const;

  it('accepts the old tasks there', () => {
    const { ledger } = runScenario({ shape, operations: [...operations] });
    expect(ledger.tasks.map(({ status }) => status.state)).toEqual(['running', 'running', 'pending']);
  });

  it("accepts them after an update that changes nothing has cleared the update's status", () => {
    const { ledger } = runScenario({
      shape,
      operations: [
        ...operations,
        { do: 'wait', milliseconds: 5000 },
        { do: 'image', which: 0, image: 'steady', via: 0 },
      ],
    });
    expect(ledger.services.map(({ updateStatus }) => updateStatus)).toEqual([undefined]);
    expect(ledger.tasks.map(({ status }) => status.state)).toEqual(['running', 'running', 'pending']);
  });
});

describe('while a start-first update of a global service waits for room on another node', () => {
  const base = { Labels: {}, EndpointSpec: {} };
  const task = { ContainerSpec: { Image: 'steady' }, ForceUpdate: 0 };
  const Resources = { Reservations: { MemoryBytes: machineMemory } };
  const filler = {
    ...base,
    TaskTemplate: { ...task, Resources, Placement: { Constraints: ['node.role==worker'] } },
    Mode: { Replicated: { Replicas: 1 } },
  };
  const spec = {
    ...base,
    TaskTemplate: task,
    Mode: { Global: {} },
    UpdateConfig: { Parallelism: 0, MaxFailureRatio: 0, Order: 'start-first' },
  } as const;
  const next = {
    ...spec,
    TaskTemplate: { ...task, ContainerSpec: { Image: 'slow' }, Resources: { Reservations: { MemoryBytes: 2 ** 26 } } },
  };
  const killOldTask = { do: 'kill', which: 0, code: 137 } as const;

  const updateAnd = (...operations: Scenario['operations']): World =>
    runScenario({
      shape: { seed: '0', managers: 1, workers: 1, spares: 0 },
      operations: [
        { do: 'create', name: 0, plan: { spec, network: undefined }, via: 0 },
        { do: 'create', name: 1, plan: { spec: filler, network: undefined }, via: 0 },
        { do: 'wait', milliseconds: 5000 },
        { do: 'update', which: 0, plan: { spec: next, network: undefined }, via: 0 },
        { do: 'wait', milliseconds: 1000 },
        ...operations,
      ],
    });
  const newTasks = ({ ledger }: World) =>
    ledger.tasks.filter((one) => one.spec.ContainerSpec?.Image === 'slow' && one.status.state === 'running');

  it("accepts the successor of an old task beside the update's own task", () => {
    expect(newTasks(updateAnd(killOldTask))).toHaveLength(2);
  });

  it('accepts both after the full node has been drained', () => {
    const world = updateAnd(killOldTask, { do: 'availability', node: 1, value: 'drain', via: 0 });
    expect(newTasks(world)).toHaveLength(2);
    expect(world.ledger.nodes.filter(({ role }) => role === 'worker')).toMatchObject([
      { spec: { Availability: 'drain' } },
    ]);
  });

  it('reports a second new task that no restart explains', () => {
    const world = updateAnd();
    const [first] = newTasks(world);
    world.ledger.tables.task.set('extra', { ...first!, id: 'extra' });
    expect(unsettled(world)).toContain(`service0 has 2 tasks on node ${first!.nodeId} instead of 1`);
  });
});

describe('when an old task ends during a start-first update of a global service', () => {
  const task = { ContainerSpec: { Image: 'steady' }, ForceUpdate: 0 };
  const planOf = (changes: object) =>
    ({
      spec: {
        Labels: {},
        TaskTemplate: { ...task, ...changes },
        Mode: { Global: {} },
        EndpointSpec: {},
        UpdateConfig: { Parallelism: 0, MaxFailureRatio: 0, Order: 'start-first' },
      },
      network: undefined,
    }) as const;

  it('accepts its successor after the update has paused', () => {
    const { ledger } = runScenario({
      shape: { seed: '0', managers: 1, workers: 1, spares: 0 },
      operations: [
        { do: 'create', name: 0, plan: planOf({ Placement: { Constraints: ['node.labels.zone!=b'] } }), via: 0 },
        { do: 'wait', milliseconds: 5000 },
        { do: 'force', which: 0, via: 0 },
        { do: 'kill', which: 0, code: 137 },
        { do: 'label', node: 1, value: 'b', via: 0 },
      ],
    });
    expect(ledger.services).toMatchObject([{ updateStatus: { state: 'paused' } }]);
    expect(ledger.tasks.filter(({ status }) => status.state === 'running')).toHaveLength(2);
  });

  it('accepts its successor after the old task has been deleted', () => {
    const crashing = planOf({ ContainerSpec: { Image: 'crash' }, ForceUpdate: 1, Placement: { MaxReplicas: 1 } });
    const { ledger } = runScenario({
      shape: { seed: '0', managers: 1, workers: 0, spares: 0 },
      operations: [
        { do: 'create', name: 0, plan: planOf({}), via: 0 },
        { do: 'wait', milliseconds: 5000 },
        { do: 'update', which: 0, plan: crashing, via: 0 },
        { do: 'image', which: 0, image: 'steady', via: 0 },
        { do: 'force', which: 0, via: 0 },
        { do: 'kill', which: 0, code: 0 },
      ],
    });
    expect(ledger.deletedTasksOf(ledger.services[0]!.id)).toMatchObject([{ status: { state: 'complete' } }]);
  });
});

it.each<[string, (node: number) => Operation]>([
  ['was drained', (node) => ({ do: 'availability', node, value: 'drain', via: 0 })],
  ['stopped meeting the constraint', (node) => ({ do: 'label', node, value: 'b', via: 0 })],
])('accepts the task that a start-first update creates on a node that %s before its turn', (_, exclude) => {
  const Placement = { Constraints: ['node.labels.zone!=b'] };
  const spec = {
    Labels: {},
    TaskTemplate: { ContainerSpec: { Image: 'steady' }, ForceUpdate: 0, Placement },
    Mode: { Global: {} },
    EndpointSpec: {},
    UpdateConfig: { Parallelism: 1, Delay: 15e9, MaxFailureRatio: 0, Order: 'start-first' },
  } as const;
  const { ledger } = runScenario({
    shape: { seed: '0', managers: 1, workers: 1, spares: 0 },
    operations: [
      { do: 'create', name: 0, plan: { spec, network: undefined }, via: 0 },
      { do: 'wait', milliseconds: 5000 },
      { do: 'force', which: 0, via: 0 },
      { do: 'wait', milliseconds: 7000 },
      exclude(0),
      exclude(1),
    ],
  });
  expect(ledger.tasks.filter(({ desiredState }) => desiredState === 'running')).toMatchObject([
    { status: { state: 'pending' } },
  ]);
});

it('accepts both tasks on a paused node after a restart of the manager has interrupted their update', () => {
  const spec = {
    Labels: {},
    TaskTemplate: { ContainerSpec: { Image: 'steady' }, ForceUpdate: 0 },
    Mode: { Global: {} },
    EndpointSpec: {},
    UpdateConfig: { Parallelism: 0, MaxFailureRatio: 0, Order: 'start-first' },
  } as const;
  const { ledger } = runScenario({
    shape: { seed: '0', managers: 1, workers: 0, spares: 0 },
    operations: [
      { do: 'create', name: 0, plan: { spec, network: undefined }, via: 0 },
      { do: 'force', which: 0, via: 0 },
      { do: 'wait', milliseconds: 100 },
      { do: 'availability', node: 0, value: 'pause', via: 0 },
      { do: 'power', machine: 0, on: false },
    ],
  });
  expect(ledger.tasks.map(({ status }) => status.state)).toEqual(['running', 'running']);
});

it('accepts a task that the scheduler gave up before a rollback that ends as "completed"', () => {
  const spec = {
    Labels: {},
    TaskTemplate: {
      ContainerSpec: { Image: 'steady' },
      ForceUpdate: 0,
      Placement: { Constraints: ['node.role==worker'], MaxReplicas: 2 },
    },
    Mode: { Replicated: { Replicas: 6 } },
    EndpointSpec: {},
    UpdateConfig: { Parallelism: 1, FailureAction: 'rollback', MaxFailureRatio: 0 },
    RollbackConfig: { Parallelism: 0, MaxFailureRatio: 0, Order: 'start-first' },
  } satisfies ServicePlan['spec'];
  // The rollback leaves slots with two tasks. Tidying them up counts as an update.
  const { ledger } = runScenario({
    shape: { seed: '0', managers: 7, workers: 2, spares: 0 },
    operations: [
      { do: 'role', node: 0, value: 'worker', via: 0 },
      { do: 'create', name: 0, plan: { spec, network: undefined }, via: 0 },
      { do: 'image', which: 0, image: 'missing', via: 15 },
      { do: 'wait', milliseconds: 1050 },
      { do: 'kill', which: 0, code: 0 },
    ],
  });
  expect(ledger.services).toMatchObject([{ updateStatus: { state: 'completed' } }]);
  expect(ledger.tasks.filter(({ status }) => status.state === 'pending')).toHaveLength(1);
});
