import type { ServiceView } from '../../../lab/index.ts';
import { code } from '../map/model/code.ts';
import type { Scene } from './diagram.ts';
import { type TaskRow, withoutNode } from '../map/model/tasks.ts';
import type { IconName } from '../../controls/icons.tsx';
import type { Tone, Shape } from '../map/model/picture.ts';
import type { HexProps } from '../../controls/status.tsx';
import { fill } from '../../words/index.ts';
import { replicasDiagramWords } from '../../words/sections/replicas-diagram.ts';

/* What a service asks for, as a row of places. Each is empty until a task that really runs fills it. */

const mostPlaces = 10;

export const isJob = ({ mode }: ServiceView): boolean => mode.endsWith('job');

/** The tasks that the manager wants for a service, and its slots that have none, in the order of their places. */
export function wantedOf(service: ServiceView, { view, hosts, t }: Scene): TaskRow[] {
  const isOwn = ({ serviceId, task }: TaskRow): boolean =>
    serviceId === service.id && (!task || task.jobIteration === service.jobIteration);
  const placed = hosts.flatMap(({ tasks }) => tasks.filter((row) => isOwn(row) && row.look !== 'past'));
  const all = [...placed, ...withoutNode(view, t).filter(isOwn)];
  return all.sort((a, b) => Number(a.label) - Number(b.label));
}

/** The number of tasks that complete a job. */
export const runsOf = ({ spec: { Mode } }: ServiceView, wanted: readonly TaskRow[]): number =>
  Mode.ReplicatedJob ? (Mode.ReplicatedJob.TotalCompletions ?? Mode.ReplicatedJob.MaxConcurrent ?? 1) : wanted.length;

/** A value in a spec that no task shows, in the terms of Docker's options. */
export const setting = (icon: IconName, text: string, label: string, tone?: Tone): Shape => ({
  is: 'tag',
  icon,
  text,
  label,
  tone,
  isOptional: tone === undefined,
});

export const serviceName = ({ name }: Pick<ServiceView, 'name'>, text = code(name)): Shape => ({
  is: 'text',
  text,
  thing: { kind: 'service', key: name },
});

export function placesOf(service: ServiceView, wanted: readonly TaskRow[], { hosts, colourOf }: Scene): Shape {
  const colour = colourOf(service.id);
  const workloads = new Map(hosts.flatMap((host) => host.workloads.map((each) => [each.id, each.look])));
  const placeOf = ({ id, label, task }: TaskRow): Shape => {
    const look = workloads.get(id) ?? 'past';
    return {
      is: 'hex',
      id: `slot ${id}`,
      thing: task && { kind: 'task', key: id },
      symbol: { colour, label, look: look === 'past' ? 'pending' : look },
    };
  };
  const repeated = (n: number, symbol: HexProps): Shape[] =>
    Array.from({ length: Math.min(n, mostPlaces) }, () => ({ is: 'hex', symbol }));
  const active = wanted.filter(({ task }) => !isJob(service) || task?.state !== 'complete');
  const all = isJob(service) ? runsOf(service, wanted) : active.length;
  const done = isJob(service) ? service.completed : 0;
  const places = [
    // Of a long job, the latest runs are drawn.
    ...repeated(all > mostPlaces ? Math.min(done, Math.max(2, mostPlaces - all + done)) : done, {
      colour,
      look: 'past',
      isDone: true,
    }),
    ...active.slice(0, mostPlaces).map(placeOf),
    ...repeated(all - done - active.length, { colour, look: 'pending' }),
  ].slice(0, mostPlaces);
  return { is: 'row', shapes: all > mostPlaces ? [...places, { is: 'text', text: '…' }] : places };
}

/** How many of the tasks that it wants the manager believes to be running, and Pending if one is. */
export function countOf(service: ServiceView, wanted: readonly TaskRow[]): Extract<Shape, { is: 'text' }> {
  if (isJob(service)) return { is: 'text', text: `${service.completed}/${runsOf(service, wanted)}`, isBold: true };
  const n = wanted.filter(({ task }) => task?.state === 'running').length;
  // Every task is pending for an instant.
  const stuck = wanted.find(({ task }) => task?.state === 'pending' && task.nodeId === '');
  return {
    is: 'text',
    text: `${n}/${service.desired}${stuck ? `\u2002${stuck.word}` : ''}`,
    tone: stuck || wanted.some(({ task }) => !task) ? 'warn' : undefined,
    isBold: true,
  };
}

/** @param more what follows its count, such as ports and settings */
export function specOf(
  service: ServiceView,
  scene: Scene,
  more: readonly Shape[] = [],
): Extract<Shape, { shapes: unknown }> {
  const { id, name, mode, desired, spec } = service;
  const wanted = wantedOf(service, scene);
  const label = fill(replicasDiagramWords[scene.locale].wants[mode], {
    service: code(name),
    n: isJob(service) ? runsOf(service, wanted) : desired,
    most: spec.Mode.ReplicatedJob?.MaxConcurrent ?? 1,
  });
  return {
    is: 'spec',
    id: `spec of ${name}`,
    label,
    colour: scene.colourOf(id),
    shapes: [
      serviceName(service),
      ...(mode === 'replicated' ? [] : [{ is: 'text', text: mode, tone: 'plain' } as const]),
      placesOf(service, wanted, scene),
      countOf(service, wanted),
      ...more,
    ],
  };
}

/** With more services, only those that are short of tasks show their numbers. */
const mostCounted = 4;

/** All services in their order: the specs that are given, and for each of the others a button that chooses it. */
export function servicesWith(specs: ReadonlyMap<ServiceView, Shape>, scene: Scene): Shape[] {
  const services = Object.values(scene.view.swarm?.services ?? {});
  return services.map((service): Shape => {
    const { id, name, running, desired } = service;
    const own = specs.get(service);
    if (own) return own;
    // A surplus would give away that the manager still counts lost tasks.
    const isCounted = !isJob(service) && (running < desired || (running === desired && services.length <= mostCounted));
    return {
      is: 'choice',
      subject: name,
      thing: { kind: 'service', key: name },
      text: code(name) + (isCounted ? ` ${running}/${desired}` : ''),
      isChosen: false,
      colour: scene.colourOf(id),
      tone: isCounted && running < desired ? 'warn' : undefined,
    };
  });
}
