import type { Node, Service, Task } from '../../emulator/swarm/objects.ts';
import { originOf } from './entries.ts';
import type { Past } from './past.ts';
import type { WhyQuestion, Subject } from './types.ts';

/* Finds the service, node or task that a question is about, also in a replay in which it has another ID. */

type SwarmObject = Service | Node | Task;

function objectNamed(past: Past, name: string): SwarmObject | undefined {
  const services = past.allKnown('service');
  const nodes = past.allKnown('node');
  const tasks = past.allKnown('task').filter(({ serviceId }) => serviceId);
  const named =
    services.findLast(({ spec }) => spec.Name === name) ??
    nodes.findLast(({ id, description }) => past.hostOf(id) === name || description?.Hostname === name) ??
    tasks.findLast((task) => {
      const short = `${task.serviceName}.${task.slot || task.nodeId}`;
      return [past.nameOf(task), short, `${short}.${task.id}`].includes(name);
    });
  // A word of up to three letters is more likely a mistyped name than the beginning of an ID.
  if (named || name.length <= 3) return named;
  const [found, another] = [...services, ...nodes, ...tasks].filter(({ id }) => id.startsWith(name));
  return another ? undefined : found;
}

export function objectOf(past: Past, question: WhyQuestion): SwarmObject | undefined {
  const { about } = question;
  if (about === 'name') return objectNamed(past, question.name.trim());
  if (about === 'node') return past.known('node', question.id);
  if (about === 'service' || about === 'update') return past.known('service', question.id);
  const task = about === 'task' ? past.known('task', question.id) : undefined;
  return task?.serviceId ? task : undefined;
}

const nameOf = (past: Past, object: SwarmObject): string =>
  'slot' in object ? past.nameOf(object) : 'role' in object ? past.hostOf(object.id) : object.spec.Name;

const allNamed = (past: Past, about: Subject['about'], name: string): SwarmObject[] =>
  past.allKnown(about === 'update' ? 'service' : about).filter((object) => nameOf(past, object) === name);

export function subjectOf(past: Past, question: WhyQuestion): Subject | undefined {
  const object = objectOf(past, question);
  if (!object) return undefined;
  const about =
    'slot' in object ? 'task' : 'role' in object ? 'node' : question.about === 'update' ? 'update' : 'service';
  const name = nameOf(past, object);
  return { about, name, index: allNamed(past, about, name).slice(0, -1).indexOf(object) };
}

export const findSubject = (past: Past, { about, name, index }: Subject): SwarmObject | undefined =>
  allNamed(past, about, name).at(index);

/** The input that created a subject's service. */
export function creationOf(past: Past, subject: Subject): number | undefined {
  const object = findSubject(past, subject)!;
  const origin = originOf(past.versions('service', 'slot' in object ? object.serviceId : object.id)[0]);
  return origin?.kind === 'input' ? origin.line.seq : origin?.seq;
}
