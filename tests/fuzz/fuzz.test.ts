import * as fc from 'fast-check';
import { afterAll, describe, expect, it } from 'vitest';
import type { ServiceMode } from '../../src/emulator/api/index.ts';
import { checkPipelines } from './host/pipelines.ts';
import { properties, tally, usualSeed } from './properties.ts';
import { machineMemory } from './swarm/engine.ts';
import type { Operation, Scenario } from './swarm/operations.ts';
import { runScenario } from './swarm/run-scenario.ts';
import { unsettled } from './swarm/settled.ts';
import type { World } from './swarm/world.ts';

describe('with random input', { tags: 'full' }, () => {
  for (const [name, { description, runs, property }] of Object.entries(properties))
    it(`${name}: ${description}`, async () => {
      await fc.assert(property, { seed: usualSeed, numRuns: runs });
    });

  afterAll(() => {
    expect(tally.operations).toBeGreaterThanOrEqual(20_000);
  });
});

describe('when a service whose tasks never restart is scaled up again while they stop', () => {
  const specOf = (Replicas: number, changes: object) => ({
    Labels: {},
    TaskTemplate: { ContainerSpec: { Image: 'stubborn' }, ForceUpdate: 0, ...changes },
    Mode: { Replicated: { Replicas } },
    EndpointSpec: {},
  });
  const first = specOf(3, { RestartPolicy: { Condition: 'none' } });
  const unplaceable = specOf(0, { Placement: { Constraints: ['node.role==worker'] } });
  const scaleUp = (): World =>
    runScenario({
      shape: { seed: '0', managers: 1, workers: 0, spares: 0 },
      operations: [
        { do: 'create', name: 0, plan: { spec: first, network: undefined }, via: 0 },
        { do: 'wait', milliseconds: 5000 },
        { do: 'update', which: 0, plan: { spec: unplaceable, network: undefined }, via: 0 },
        { do: 'scale', which: 0, to: 4, via: 0 },
      ],
    });

  it("accepts the empty slots that a waiting update hasn't reached (recording 175)", () => {
    expect(scaleUp().ledger.tasks.map(({ slot }) => slot)).toEqual([4, 1]);
  });

  it('reports any other empty slot', () => {
    const world = scaleUp();
    world.ledger.tables.task.delete(world.ledger.tasks.find(({ slot }) => slot === 4)!.id);
    expect(unsettled(world)).toContain('service0 has 1 slots instead of 4');
  });
});

describe('while a stop-first update of a global service waits for room on a node', () => {
  const spec = {
    Labels: {},
    TaskTemplate: { ContainerSpec: { Image: 'steady' }, ForceUpdate: 0 },
    Mode: { Global: {} },
    EndpointSpec: {},
  };
  const Resources = { Reservations: { MemoryBytes: 2 * machineMemory } };
  const oversized = { ...spec, TaskTemplate: { ...spec.TaskTemplate, Resources } };

  function waitingUpdate() {
    const world = runScenario({
      shape: { seed: '0', managers: 1, workers: 0, spares: 0 },
      operations: [
        { do: 'create', name: 0, plan: { spec, network: undefined }, via: 0 },
        { do: 'wait', milliseconds: 5000 },
        { do: 'update', which: 0, plan: { spec: oversized, network: undefined }, via: 0 },
      ],
    });
    return { world, task: world.ledger.tasks.find(({ status }) => status.state === 'pending')! };
  }

  it('reports a second new task, even if an old task has failed', () => {
    const { world, task } = waitingUpdate();
    const { tables, tasks } = world.ledger;
    const old = tasks.find(({ id }) => id !== task.id)!;
    tables.task.set(old.id, { ...old, status: { ...old.status, state: 'failed' } });
    tables.task.set('extra', { ...task, id: 'extra' });
    expect(unsettled(world)).toContain(`service0 has 2 tasks on node ${task.nodeId} instead of 1`);
  });

  it('reports a new task on a drained node', () => {
    const { world, task } = waitingUpdate();
    const node = world.ledger.nodes[0]!;
    world.ledger.tables.node.set(node.id, { ...node, spec: { ...node.spec, Availability: 'drain' } });
    expect(unsettled(world)).toContain(`service0 has 1 tasks on node ${task.nodeId} instead of 0`);
  });
});

describe('when a service is attached to a network', () => {
  const spec = {
    Labels: {},
    TaskTemplate: { ContainerSpec: { Image: 'steady' }, ForceUpdate: 0 },
    Mode: { Replicated: { Replicas: 1 } },
    EndpointSpec: {},
  };
  const attach = (): World =>
    runScenario({
      shape: { seed: '0', managers: 1, workers: 0, spares: 0 },
      operations: [
        { do: 'network', name: 0, via: 0 },
        { do: 'wait', milliseconds: 1000 },
        { do: 'create', name: 0, plan: { spec, network: 0 }, via: 0 },
      ],
    });

  it('reports the removal of the network', () => {
    const { ledger } = attach();
    const id = ledger.services[0]!.spec.TaskTemplate.Networks![0]!.Target;
    expect(() => {
      ledger.apply({ kind: 'network', before: ledger.tables.network.get(id), after: undefined });
    }).toThrow(`network ${id} was removed while service0 was using it`);
  });

  it('reports a task that waits although the network exists', () => {
    const world = attach();
    const task = world.ledger.tasks[0]!;
    world.ledger.tables.task.set(task.id, { ...task, status: { ...task.status, state: 'new' } });
    expect(unsettled(world)).toContain(`task ${task.id} of service0 stays new`);
  });
});

it("accepts the task that an update creates on a drained node, in the place of one that wasn't restarted", () => {
  const specOf = (changes: object) => ({
    Labels: {},
    TaskTemplate: { ContainerSpec: { Image: 'steady' }, ForceUpdate: 0, ...changes },
    Mode: { Global: {} },
    EndpointSpec: {},
    UpdateConfig: { Parallelism: 1, Delay: 15e9, MaxFailureRatio: 0 },
  });
  const once = specOf({ ContainerSpec: { Image: 'crash' }, RestartPolicy: { Condition: 'none' } });
  const { ledger } = runScenario({
    shape: { seed: '0', managers: 1, workers: 1, spares: 0 },
    operations: [
      { do: 'create', name: 0, plan: { spec: once, network: undefined }, via: 0 },
      { do: 'wait', milliseconds: 60_000 },
      { do: 'update', which: 0, plan: { spec: specOf({}), network: undefined }, via: 0 },
      { do: 'force', which: 0, via: 0 },
      { do: 'wait', milliseconds: 7000 },
      { do: 'availability', node: 0, value: 'drain', via: 0 },
      { do: 'availability', node: 1, value: 'drain', via: 0 },
    ],
  });
  expect(ledger.tasks.filter(({ desiredState }) => desiredState === 'running')).toMatchObject([
    { status: { state: 'pending' } },
  ]);
});

it('accepts an empty slot while a completed update goes back to those that it skipped', () => {
  const specOf = (changes: object, EndpointSpec = {}) => ({
    Labels: {},
    TaskTemplate: { ContainerSpec: { Image: 'steady' }, ForceUpdate: 0, ...changes },
    Mode: { Replicated: { Replicas: 6 } },
    EndpointSpec,
    UpdateConfig: { Parallelism: 1, Delay: 30e9, MaxFailureRatio: 0 },
  });
  const once = specOf({ RestartPolicy: { Condition: 'none' } });
  const onePerNode = specOf({}, { Ports: [{ TargetPort: 80, PublishedPort: 8080, PublishMode: 'host' }] });
  const { ledger } = runScenario({
    shape: { seed: '0', managers: 1, workers: 3, spares: 0 },
    operations: [
      { do: 'create', name: 0, plan: { spec: once, network: undefined }, via: 0 },
      { do: 'wait', milliseconds: 5000 },
      { do: 'update', which: 0, plan: { spec: onePerNode, network: undefined }, via: 0 },
      { do: 'force', which: 0, via: 0 },
      { do: 'power', machine: 1, on: false },
      { do: 'wait', milliseconds: 20_000 },
    ],
  });
  expect(ledger.services).toMatchObject([{ updateStatus: { state: 'completed' } }]);
  expect(ledger.tasks.filter(({ desiredState }) => desiredState === 'running')).toHaveLength(5);
});

it('accepts a task that waits for a network that was removed before its service was created', () => {
  const spec = {
    Labels: {},
    TaskTemplate: { ContainerSpec: { Image: 'steady' }, ForceUpdate: 0, Networks: [{ Target: 'removed' }] },
    Mode: { Replicated: { Replicas: 1 } },
    EndpointSpec: {},
  };
  const { ledger } = runScenario({
    shape: { seed: '0', managers: 1, workers: 0, spares: 0 },
    operations: [{ do: 'create', name: 0, plan: { spec, network: undefined }, via: 0 }],
  });
  expect(ledger.tasks.map(({ status }) => status.state)).toEqual(['new']);
});

it('accepts the task of a global service on a paused node that no longer meets its constraint', () => {
  const Placement = { Constraints: ['node.labels.zone!=b'] };
  const spec = {
    Labels: {},
    TaskTemplate: { ContainerSpec: { Image: 'steady' }, ForceUpdate: 0, Placement },
    Mode: { Global: {} },
    EndpointSpec: {},
  };
  const { ledger } = runScenario({
    shape: { seed: '0', managers: 1, workers: 0, spares: 0 },
    operations: [
      { do: 'create', name: 0, plan: { spec, network: undefined }, via: 0 },
      { do: 'wait', milliseconds: 5000 },
      { do: 'availability', node: 0, value: 'pause', via: 0 },
      { do: 'label', node: 0, value: 'b', via: 0 },
    ],
  });
  expect(ledger.tasks.map(({ status }) => status.state)).toEqual(['running']);
});

it('accepts a worker that stays down because the only manager that it knows has left', () => {
  const { ledger } = runScenario({
    shape: { seed: '0', managers: 1, workers: 3, spares: 0 },
    operations: [
      { do: 'daemon', machine: 3, running: false },
      { do: 'role', node: 1, value: 'manager', via: 0 },
      { do: 'role', node: 2, value: 'manager', via: 0 },
      { do: 'wait', milliseconds: 5000 },
      { do: 'leave', machine: 0 },
    ],
  });
  expect(ledger.nodes.filter(({ role }) => role === 'worker')).toMatchObject([{ status: { state: 'down' } }]);
});

it('accepts a worker whose only manager has left, although that node was promoted afterwards', () => {
  const { ledger } = runScenario({
    shape: { seed: '0', managers: 1, workers: 2, spares: 0 },
    operations: [
      { do: 'daemon', machine: 1, running: false },
      { do: 'role', node: 2, value: 'manager', via: 0 },
      { do: 'wait', milliseconds: 20_000 },
      { do: 'role', node: 0, value: 'worker', via: 0 },
      { do: 'wait', milliseconds: 20_000 },
      { do: 'leave', machine: 0 },
      { do: 'role', node: 0, value: 'manager', via: 0 },
    ],
  });
  expect(ledger.nodes.map(({ role, status }) => `${role} ${status.state}`)).toEqual([
    'manager down',
    'worker down',
    'manager ready',
  ]);
});

it('accepts the old store of a demoted manager that knows none of the present ones', () => {
  const demote = (node: number): Operation[] => [
    { do: 'role', node, value: 'worker', via: 0 },
    { do: 'wait', milliseconds: 20_000 },
  ];
  const spec = {
    Labels: {},
    TaskTemplate: { ContainerSpec: { Image: 'done' }, ForceUpdate: 0 },
    Mode: { GlobalJob: {} },
    EndpointSpec: {},
  };
  const { machines } = runScenario({
    shape: { seed: '0', managers: 3, workers: 1, spares: 0 },
    operations: [
      // At the end, a job is removed through a manager, which must be a present one.
      { do: 'create', name: 0, plan: { spec, network: undefined }, via: 0 },
      { do: 'daemon', machine: 1, running: false },
      ...demote(1),
      { do: 'role', node: 3, value: 'manager', via: 0 },
      { do: 'wait', milliseconds: 20_000 },
      ...demote(0),
      ...demote(2),
    ],
  });
  expect(machines.map(({ member }) => member.isManager)).toEqual([false, true, false, true]);
});

it("accepts the container of a job's task that was rejected while it waited to restart", () => {
  const spec = {
    Labels: {},
    TaskTemplate: {
      ContainerSpec: { Image: 'steady' },
      ForceUpdate: 0,
      Placement: { Constraints: ['node.labels.zone!=b'] },
    },
    Mode: { ReplicatedJob: { MaxConcurrent: 1, TotalCompletions: 1 } },
    EndpointSpec: {},
  };
  const scenario: Scenario = {
    shape: { seed: '0', managers: 1, workers: 0, spares: 0 },
    operations: [
      { do: 'create', name: 0, plan: { spec, network: undefined }, via: 0 },
      { do: 'wait', milliseconds: 5000 },
      { do: 'kill', which: 0, code: 137 },
      { do: 'wait', milliseconds: 2500 },
      { do: 'label', node: 0, value: 'b', via: 0 },
      { do: 'force', which: 0, via: 0 },
    ],
  };
  expect(() => runScenario(scenario)).not.toThrow();
});

it("keeps the last two managers, although a third hasn't heard of its demotion", () => {
  const { departedManagers, ledger } = runScenario({
    shape: { seed: '0', managers: 3, workers: 0, spares: 0 },
    operations: [
      { do: 'link', a: 1, b: 0, cut: true },
      { do: 'role', node: 1, value: 'worker', via: 2 },
      { do: 'link', a: 1, b: 2, cut: true },
      { do: 'wait', milliseconds: 17_000 },
      { do: 'leave', machine: 0 },
    ],
  });
  expect(departedManagers.size).toBe(0);
  expect(ledger.nodes.map(({ role }) => role)).toEqual(['manager', 'worker', 'manager']);
});

it('accepts a late certificate for a manager that was demoted and promoted again just before an outage', () => {
  const { ledger } = runScenario({
    shape: { seed: '48', managers: 1, workers: 2, spares: 0 },
    operations: [
      { do: 'role', node: 1, value: 'manager', via: 0 },
      { do: 'role', node: 2, value: 'manager', via: 0 },
      { do: 'wait', milliseconds: 1000 },
      { do: 'role', node: 1, value: 'worker', via: 0 },
      { do: 'wait', milliseconds: 50 },
      { do: 'role', node: 1, value: 'manager', via: 0 },
      { do: 'power', machine: 0, on: false },
      { do: 'wait', milliseconds: 90_000 },
    ],
  });
  expect(ledger.nodes.map(({ role }) => role)).toEqual(['manager', 'manager', 'manager']);
});

it('accepts a global service that a full node keeps rejecting', () => {
  const create = (name: number, Mode: ServiceMode, MemoryBytes = 0, network?: number): Operation => {
    const TaskTemplate = {
      ContainerSpec: { Image: 'steady' },
      ForceUpdate: 0,
      ...(MemoryBytes > 0 && { Resources: { Reservations: { MemoryBytes } } }),
    };
    return {
      do: 'create',
      name,
      plan: { spec: { Labels: {}, TaskTemplate, Mode, EndpointSpec: {} }, network },
      via: 0,
    };
  };
  // With this seed, the two tasks that fill a node have IDs that a new task's hardly ever comes before.
  const { ledger } = runScenario({
    shape: { seed: '329100', managers: 7, workers: 0, spares: 0 },
    operations: [
      create(0, { Replicated: { Replicas: 0 } }),
      create(3, { Global: {} }, machineMemory / 2),
      create(4, { Global: {} }),
      { do: 'network', name: 0, via: 0 },
      create(5, { Global: {} }, machineMemory / 32, 0),
      create(1, { Replicated: { Replicas: 0 } }),
      create(2, { GlobalJob: {} }, machineMemory / 2),
      { do: 'role', node: 4, value: 'worker', via: 0 },
    ],
  });
  expect(ledger.services.map(({ spec }) => spec.Name)).not.toContain('service5');
});

it('accepts a line that reboots its host', async () => {
  await expect(checkPipelines({ seed: '0', operations: ['last | sh', 'true'] })).resolves.toBeUndefined();
});
