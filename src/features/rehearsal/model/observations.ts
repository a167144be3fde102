import type { MountPoint, PortConfig, ServiceSpec } from '../../../emulator/api/index.ts';
import type { Micros } from '../../../emulator/sim/index.ts';
import type { SwarmNetworkView, View } from '../../../lab/index.ts';
import { isTraefik } from '../../../lab/rules/workloads.ts';
import { quoted } from '../../../shell/shell-word.ts';
import { diagnose } from './diagnosis.ts';
import { containersOf, hasTasks, isUnnamed, readyContainers, servicesOf, tasksByService } from './stack-view.ts';
import type { Output, StackLab } from './stack-lab.ts';
import { isBetweenCrashes } from './standing.ts';
import type { Failure } from './unchecked.ts';

/* What findings need to know about the release beyond the report's `Facts`. It has hidden values, so no report includes it. */

/** A service at one moment. */
export interface ServiceState {
  readonly spec: ServiceSpec;
  readonly ports: readonly PortConfig[];
  /** The number of its containers that are ready. */
  readonly ready: number;
  /** Its running containers. */
  readonly containers: readonly { readonly host: string; readonly mounts: readonly MountPoint[] }[];
}

/** The services of a stack, by their names in the stack file. */
export type StackState = ReadonlyMap<string, ServiceState>;

/** A service that didn't come up, or whose update didn't succeed. */
export interface Problem extends Failure {
  readonly isUp: boolean;
  readonly update?: 'hangs' | 'paused' | 'rolled back';
}

export type NetworkState = SwarmNetworkView & { readonly options: Readonly<Record<string, string>> };

export interface Observations {
  /** Before the deployment, after it, and after the next release if that was tried. */
  readonly before: StackState;
  readonly deployed: StackState;
  readonly next?: { readonly state: StackState; readonly problems: readonly Problem[]; readonly at: Micros };
  readonly problems: readonly Problem[];
  /** The running version's problems, and its published ports that didn't respond. */
  readonly problemsBefore?: readonly Problem[];
  readonly silentBefore?: readonly number[];
  /** The HTTP status on each published port after the deployment; 0 without a response. */
  readonly statuses?: ReadonlyMap<number, number>;
  /** What `docker stack deploy` printed on its standard error. */
  readonly stderr: string;
  /** The services whose requests the engine refuses, because they use an old version of its API. */
  readonly oldClients?: readonly string[];
  /** The stack's networks that existed before the deployment. */
  readonly networks: readonly NetworkState[];
  /** The roles of the nodes that take tasks. */
  readonly roles: readonly string[];
  /** The full names of all services in the swarm before the deployment, including those of other stacks. */
  readonly names: readonly string[];
  /** The volumes that existed on any host before the deployment. */
  readonly volumes: ReadonlySet<string>;
}

function stateOf(view: View, stack: string): StackState {
  const ready = readyContainers(view);
  return new Map(
    [...servicesOf(view, stack)].map(([name, { id, spec, ports }]) => [
      name,
      { spec, ports, ready: ready.get(id) ?? 0, containers: containersOf(view, id) },
    ]),
  );
}

/** The folders of a stack's containers that are anonymous volumes. */
export const unnamedVolumesIn = (state: StackState): { service: string; path: string }[] =>
  [...state].flatMap(([service, { containers }]) =>
    (containers[0]?.mounts ?? []).flatMap(({ Name = '', Destination: path }) =>
      isUnnamed(Name) ? { service, path } : [],
    ),
  );

/**
 * The problems of a stack's services now.
 *
 * @param since updates that started before this time don't count
 */
export async function problemsOn(stackLab: StackLab, since: Micros): Promise<Problem[]> {
  const view = stackLab.lab.view();
  const tasksOf = tasksByService(view);
  const problems: Problem[] = [];
  for (const [name, service] of servicesOf(view, stackLab.name)) {
    const state = (service.update?.startedAt ?? 0) > since ? (service.update?.state ?? '') : '';
    const isWaiting = (): boolean => tasksOf(service.id).some((task) => task.state === 'pending' && task.error !== '');
    const update = state.endsWith('paused')
      ? 'paused'
      : state === 'rollback_completed'
        ? 'rolled back'
        : (state === 'updating' || state === 'rollback_started') && isWaiting()
          ? 'hangs'
          : undefined;
    const isUp = hasTasks(service, tasksOf(service.id)) && !isBetweenCrashes(view, service);
    if (isUp && update === undefined) continue;
    const diagnosis = await diagnose(stackLab, tasksOf(service.id));
    problems.push({ service: name, isUp, ...(update ? { update } : {}), ...diagnosis });
  }
  return problems;
}

/** The networks that the stack had in an earlier view, with their driver options, which the view doesn't have. */
async function networksOn(stackLab: StackLab, before: View): Promise<NetworkState[]> {
  if (servicesOf(before, stackLab.name).size === 0) return [];
  const format = "'{{.Name}} {{json .Options}}'";
  const filter = quoted(`label=com.docker.stack.namespace=${stackLab.name}`);
  const { stdout } = await stackLab.run(`docker network inspect -f ${format} $(docker network ls -q -f ${filter})`);
  const options = new Map([...stdout.matchAll(/^(\S+) (.*)$/gm)].map(([, name, json = 'null']) => [name, json]));
  return Object.values(before.swarm?.networks ?? {}).flatMap((network) => {
    const json = options.get(network.name);
    return json === undefined ? [] : [{ ...network, options: (JSON.parse(json) ?? {}) as Record<string, string> }];
  });
}

/** Traefik keeps running without any route then, so only its log tells. */
async function oldClientsOn(stackLab: StackLab): Promise<string[]> {
  const found: string[] = [];
  for (const [service, { id, spec }] of servicesOf(stackLab.lab.view(), stackLab.name)) {
    if (!isTraefik(spec.TaskTemplate.ContainerSpec?.Image)) continue;
    const [task] = containersOf(stackLab.lab.view(), id);
    const log = task?.taskId && (await stackLab.run(`docker service logs --raw ${task.taskId} 2>&1`)).stdout;
    if (/client version [\d.]+ is too old/.test(log ?? '')) found.push(service);
  }
  return found;
}

/** Looks at a lab whose deployment has settled. Call it before the next release replaces the tasks that show problems. */
export async function observeDeployment(stackLab: StackLab, before: View, output: Output): Promise<Observations> {
  return {
    before: stateOf(before, stackLab.name),
    deployed: stateOf(stackLab.lab.view(), stackLab.name),
    problems: output.exit !== 0 ? [] : await problemsOn(stackLab, before.clock.now),
    stderr: output.stderr,
    oldClients: await oldClientsOn(stackLab),
    networks: await networksOn(stackLab, before),
    roles: Object.values(before.swarm?.nodes ?? {}).flatMap((node) =>
      node.availability === 'active' ? node.role : [],
    ),
    names: Object.values(before.swarm?.services ?? {}).map(({ name }) => name),
    volumes: new Set(Object.values(before.hosts).flatMap(({ volumes }) => volumes)),
  };
}

/** The result of the next release, which began after `since`. */
export async function observeNextRelease(stackLab: StackLab, since: Micros): Promise<Required<Observations>['next']> {
  const [state, at] = [stateOf(stackLab.lab.view(), stackLab.name), stackLab.lab.now];
  return { state, at, problems: await problemsOn(stackLab, since) };
}
