import type { NodeDescription } from '../../api/index.ts';
import type { CopiedNode, CopiedService, CopiedTask, SwarmCopy } from '../copied.ts';
import { createTask } from '../orchestrator/task.ts';
import { isJob } from '../service.ts';
import { moved } from '../states.ts';
import type { Leader } from '../store/store.ts';
import type { Transaction } from '../store/transaction.ts';

interface Parts {
  readonly leader: Leader;
  readonly tx: Transaction;
}

/** A node's description with the platform, plugins and devices that it has in the original swarm. */
export function describedAs(own: NodeDescription, { Platform, Plugins = [], GenericResources }: CopiedNode) {
  const { Engine, Resources } = own;
  return {
    ...own,
    ...(Platform && { Platform }),
    Resources: { ...Resources, ...(GenericResources && { GenericResources }) },
    Engine: { ...Engine, Plugins: [...(Engine.Plugins ?? []), ...Plugins] },
  } satisfies NodeDescription;
}

/**
 * Writes the objects of another swarm at once, so that no task is created beside the imported ones. Nothing is checked:
 * the other swarm has accepted it.
 *
 * @param down the IDs of the nodes that are down
 */
export function copyObjects(parts: Parts, copy: SwarmCopy, down: readonly string[]): void {
  const { tx } = parts;
  for (const node of copy.nodes) copyNode(tx, node, down.includes(node.ID));
  for (const { ID: id, Spec: spec } of copy.networks) {
    if (tx.get('network', id)) continue;
    if (spec.Ingress) removeIngress(tx);
    if (!tx.all('network').some((network) => network.spec.Name === spec.Name))
      tx.create('network', { id, spec, ipam: undefined, vxlanId: 0 });
  }
  for (const { ID: id, Spec: spec } of copy.secrets) tx.create('secret', { id, spec });
  for (const { ID: id, Spec: spec } of copy.configs) tx.create('config', { id, spec });
  for (const service of copy.services) copyService(tx, service);
  for (const task of copy.tasks) copyTask(parts, task);
}

function copyNode(tx: Transaction, copied: CopiedNode, isDown: boolean): void {
  const { ID, Spec, EngineLabels } = copied;
  const node = tx.get('node', ID);
  if (!node?.description) return;
  const { Engine, ...description } = describedAs(node.description, copied);
  tx.update('node', {
    ...node,
    spec: { ...Spec, Role: node.role },
    description: { ...description, Engine: { ...Engine, ...(EngineLabels && { Labels: EngineLabels }) } },
    status: isDown ? { ...node.status, state: 'down', message: 'heartbeat failure' } : node.status,
  });
}

/** Makes room for the original's ingress network, whose addresses must not collide with those that the lab has given out. */
function removeIngress(tx: Transaction): void {
  for (const { id, spec } of tx.all('network')) if (spec.Ingress) tx.remove('network', id);
  for (const node of tx.all('node')) tx.update('node', { ...node, attachments: {} });
}

function copyService(tx: Transaction, copied: CopiedService): void {
  const { ID: id, Spec: spec, PreviousSpec, Ports = [], VirtualIPs = [], UpdateStatus, Uncertain } = copied;
  const virtualIps = VirtualIPs.map(({ NetworkID, Addr }) => ({ networkId: NetworkID, addr: Addr }));
  tx.create('service', {
    id,
    spec,
    previousSpec: PreviousSpec,
    // Tasks with the service's version count as up to date, so the two specs need different versions.
    specVersion: PreviousSpec ? 1 : 0,
    previousSpecVersion: 0,
    // The allocator keeps the ports and addresses, and completes the rest.
    endpoint: Ports.length + virtualIps.length > 0 ? { spec: {}, ports: Ports, virtualIps } : undefined,
    updateStatus: UpdateStatus && {
      state: UpdateStatus.State,
      message: UpdateStatus.Message,
      startedAt: tx.now,
      completedAt: UpdateStatus.State.endsWith('completed') ? tx.now : undefined,
    },
    jobStatus: isJob(spec) ? { iteration: 0, lastExecution: tx.now } : undefined,
    ...(Uncertain && { uncertain: Uncertain }),
  });
}

function copyTask({ leader: { chance }, tx }: Parts, copied: CopiedTask): void {
  const { ID, ServiceID, NodeID, Slot, State, Error: error, Previous } = copied;
  const service = tx.get('service', ServiceID);
  if (!service || !tx.get('node', NodeID)) return;
  const { previousSpec, previousSpecVersion } = service;
  const source =
    Previous && previousSpec ? { ...service, spec: previousSpec, specVersion: previousSpecVersion } : service;
  const task = createTask(tx, chance, source, { slot: Slot, nodeId: NodeID }, false, ID);
  if (State === undefined) {
    tx.update('task', { ...task, imported: true });
    return;
  }
  const status = moved(task.status, State, State === 'complete' ? 'finished' : 'started', tx.now, error);
  const desiredState = isJob(service.spec) && State === 'complete' ? 'complete' : 'shutdown';
  tx.update('task', { ...task, status, desiredState });
}
