import type { ServiceSpec } from '../../../src/emulator/api/index.ts';
import { millisecond, second, type Co } from '../../../src/emulator/sim/index.ts';
import type { Control, Node, Service } from '../../../src/emulator/swarm/index.ts';
import type { Operation, ServicePlan } from './operations.ts';
import type { Machine, World } from './world.ts';

/** How long a client waits for an answer before it continues. */
const CLIENT_TIMEOUT = 3 * second;

type Handlers = { [K in Operation['do']]: (world: World, operation: Extract<Operation, { do: K }>) => void };

/** Sends a request to a manager and records confirmed writes. */
function ask<T extends { id: string; meta: { version: number } }>(
  world: World,
  via: number,
  request: (control: Control) => Co<T>,
): void {
  const control = world.control(via);
  const answer = control && world.ask(request(control), CLIENT_TIMEOUT);
  if (answer) world.acknowledged.set(answer.id, answer.meta.version);
}

const pick = <T>(from: readonly T[], index: number): T | undefined => from[index % Math.max(1, from.length)];

function fill(world: World, name: string, { spec, network }: ServicePlan): ServiceSpec {
  const found = pick(
    [...world.ledger.tables.network.values()].filter(({ spec: { Ingress } }) => !Ingress),
    network ?? 0,
  );
  const Networks = network !== undefined && found ? [{ Target: found.id }] : undefined;
  return { ...spec, Name: name, TaskTemplate: { ...spec.TaskTemplate, ...(Networks && { Networks }) } };
}

/** Updates a service as a client does: reads it from a manager, changes the spec and writes it back. */
function updateService(world: World, which: number, via: number, change: (spec: ServiceSpec) => ServiceSpec): void {
  const id = pick(world.ledger.services, which)?.id;
  if (id === undefined) return;
  ask(world, via, function* (control): Co<Service> {
    const { meta, spec } = yield* control.get('service', id);
    return yield* control.updateService(id, meta.version, change(structuredClone(spec)), {});
  });
}

function updateNode(world: World, which: number, via: number, change: (spec: Node['spec']) => Node['spec']): void {
  const id = pick(world.ledger.nodes, which)?.id;
  if (id === undefined) return;
  ask(world, via, function* (control): Co<Node> {
    const { meta, spec } = yield* control.get('node', id);
    return yield* control.updateNode(id, meta.version, change(structuredClone(spec)));
  });
}

function remove(world: World, kind: 'service' | 'network', id: string | undefined, via: number): void {
  const control = world.control(via);
  if (!control || id === undefined) return;
  world.removalRequested.add(id);
  world.ask(control.remove(kind, id), CLIENT_TIMEOUT);
}

const idle = (machine: Machine): boolean => machine.powered && machine.running && !machine.busy;

const handlers: Handlers = {
  create: (world, { name, plan, via }) =>
    ask(world, via, (control) => control.createService(fill(world, `service${String(name)}`, plan))),
  update: (world, { which, plan, via }) =>
    updateService(world, which, via, ({ Name, Mode }) => {
      const spec = fill(world, Name, plan);
      const sameMode = Object.keys(spec.Mode)[0] === Object.keys(Mode)[0];
      return { ...spec, Mode: sameMode ? spec.Mode : Mode };
    }),
  image: (world, { which, image, via }) =>
    updateService(world, which, via, (spec) => ({
      ...spec,
      TaskTemplate: { ...spec.TaskTemplate, ContainerSpec: { Image: image } },
    })),
  scale: (world, { which, to, via }) =>
    updateService(world, which, via, (spec) =>
      spec.Mode.Replicated ? { ...spec, Mode: { Replicated: { Replicas: to } } } : spec,
    ),
  force: (world, { which, via }) =>
    updateService(world, which, via, (spec) => ({
      ...spec,
      TaskTemplate: { ...spec.TaskTemplate, ForceUpdate: spec.TaskTemplate.ForceUpdate + 1 },
    })),
  rollback: (world, { which, via }) => {
    const id = pick(world.ledger.services, which)?.id;
    if (id === undefined) return;
    ask(world, via, function* (control): Co<Service> {
      const { meta, spec } = yield* control.get('service', id);
      return yield* control.updateService(id, meta.version, spec, { rollback: 'previous' });
    });
  },
  remove: (world, { which, via }) => remove(world, 'service', pick(world.ledger.services, which)?.id, via),
  availability: (world, { node, value, via }) =>
    updateNode(world, node, via, (spec) => ({ ...spec, Availability: value })),
  label: (world, { node, value, via }) =>
    updateNode(world, node, via, (spec) => ({ ...spec, Labels: value === '' ? {} : { zone: value } })),
  role: (world, { node, value, via }) => {
    // Managers that left still count as reachable for a while. As in SwarmKit, a demotion can then cost the quorum.
    if (value === 'manager' || world.departedManagers.size === 0)
      updateNode(world, node, via, (spec) => ({ ...spec, Role: value }));
  },
  removeNode: (world, { node, force, via }) => {
    const id = pick(world.ledger.nodes, node)?.id;
    const control = world.control(via);
    if (!control || id === undefined) return;
    world.removalRequested.add(id);
    world.ask(control.removeNode(id, force), CLIENT_TIMEOUT);
  },
  join: (world, { machine, role, via }) => {
    const { member, ...newcomer } = world.machine(machine);
    if (member.state === 'inactive' && idle({ member, ...newcomer })) world.join(machine, role, via);
  },
  leave: (world, { machine }) => {
    const leaver = world.machine(machine);
    if (!idle(leaver) || leaver.member.state === 'inactive') return;
    if (!world.allowLeave(leaver)) return;
    world.ask(leaver.member.leave(), CLIENT_TIMEOUT);
  },
  network: (world, { name, via }) =>
    ask(world, via, (control) =>
      control.createNetwork({ Name: `net${String(name)}`, Driver: 'overlay', Scope: 'swarm' }),
    ),
  removeNetwork: (world, { which, via }) => {
    const networks = [...world.ledger.tables.network.values()].filter(({ spec }) => !spec.Ingress);
    remove(world, 'network', pick(networks, which)?.id, via);
  },
  power: (world, { machine, on }) => {
    const target = world.machine(machine);
    if (!target.busy && !world.quorumAtRisk) world.power(target, on);
  },
  daemon: (world, { machine, running }) => {
    const target = world.machine(machine);
    if (!target.busy && !world.quorumAtRisk) world.daemon(target, running);
  },
  link: (world, { a, b, cut }) => {
    const [one, other] = [world.machine(a), world.machine(b)];
    if (one !== other && !world.quorumAtRisk) world.fabric.link(one.name, other.name).cut = cut;
  },
  kill: (world, { which, code }) => {
    const running = world.machines.flatMap(({ engine }) => engine.running.map((container) => ({ engine, container })));
    const victim = pick(running, which);
    victim?.engine.end(victim.container, code);
  },
  wait: (world, { milliseconds }) => world.pass(milliseconds * millisecond),
};

/** Performs one operation on a swarm. */
export function perform<K extends Operation['do']>(world: World, operation: Extract<Operation, { do: K }>): void {
  if (/^(power|daemon|link|role|leave|join|removeNode)$/.test(operation.do)) world.deadlines.suspend();
  handlers[operation.do](world, operation);
}
