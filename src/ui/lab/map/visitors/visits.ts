import type { ContainerView, TrafficFailure, View, VisitStop, VisitView } from '../../../../lab/index.ts';
import { fill, type Messages } from '../../../words/index.ts';
import { isUpdating, shortImageName } from '../model/services.ts';

/* The visitors' latest requests, as the strip shows them and as a sentence tells them. */

/** The number of marks on the strip: half a minute of requests. */
export const marksShown = 60;

/** What has answered some of the requests. */
export interface Version {
  /** The tag of its image, or the image's name if it has none. */
  readonly name: string;
  /** Its image's short name, with that tag. */
  readonly image: string;
  /** Undefined for a standalone container, or a service that has been removed. */
  readonly serviceId: string | undefined;
  /** The name of its service; undefined for a standalone container. */
  readonly service: string | undefined;
  /** Whether the service has moved on to another spec, or the standalone container to another tag. */
  readonly isOld: boolean;
  /** The tasks or standalone containers that answered, once for each request. */
  readonly answeredBy: string[];
}

export interface VisitSummary {
  /** Oldest first. A request has either a version or a failure. */
  readonly marks: readonly { readonly id: number; readonly version?: Version }[];
  /** In the order of their first answers. */
  readonly versions: readonly Version[];
  readonly failures: ReadonlyMap<TrafficFailure, number>;
  readonly failed: number;
}

/** Whether the standalone container at a stop is gone, and its host runs another tag of the same image. */
function hasSuccessor(view: View, stop: VisitStop): boolean {
  if (stop.taskId || containerAt(view, stop)) return false;
  const { repository } = shortImageName(stop.image ?? '');
  return Object.values(view.containers).some(
    ({ taskId, state, host, image }) =>
      !taskId && state === 'running' && host === stop.host && shortImageName(image).repository === repository,
  );
}

function versionOf(view: View, { stops }: VisitView): Omit<Version, 'answeredBy'> {
  const stop = stops.at(-1);
  const { image = '', service: name, taskId = '' } = stop ?? {};
  const service = Object.values(view.swarm?.services ?? {}).find((each) => each.name === name);
  const task = view.swarm?.tasks[taskId];
  const { repository, tag } = shortImageName(image);
  // Some changes of a spec, such as a constraint that the node meets, leave a task in place.
  const isReplaced = task && !task.upToDate && (task.desiredState !== 'running' || isUpdating(service));
  const wanted = service?.spec.TaskTemplate.ContainerSpec?.Image?.replace(/@.*/, '') ?? image;
  return {
    name: tag === ':latest' || tag === '' ? repository : tag.slice(1),
    image: tag === ':latest' ? repository : repository + tag,
    serviceId: service?.id,
    service: name,
    isOld: isReplaced === true || wanted !== image || (stop !== undefined && hasSuccessor(view, stop)),
  };
}

export function summarize(view: View): VisitSummary {
  const versions = new Map<string, Version>();
  const failures = new Map<TrafficFailure, number>();
  const marks = (view.visitors?.recent ?? []).slice(-marksShown).map((visit) => {
    const { id, failure, stops, entry } = visit;
    if (failure) {
      failures.set(failure, (failures.get(failure) ?? 0) + 1);
      return { id };
    }
    const found = versionOf(view, visit);
    const key = Object.values(found).join(' ');
    const version = versions.get(key) ?? { ...found, answeredBy: [] };
    versions.set(key, version);
    version.answeredBy.push(stops.at(-1)?.taskId ?? stops.at(-1)?.host ?? entry);
    return { id, version };
  });
  const failed = [...failures.values()].reduce((sum, n) => sum + n, 0);
  return { marks, versions: [...versions.values()], failures, failed };
}

/** A version's name, with whatever tells it apart from another that has the same tag. */
export function versionName(version: Version, all: readonly Version[], t: Messages): string {
  const twins = all.filter(({ name }) => name === version.name);
  if (twins.some(({ service }) => service !== version.service))
    return `${version.name} (${version.service ?? t.standalone})`;
  const hasTwin = twins.some(({ isOld }) => isOld !== version.isOld);
  return hasTwin ? `${version.name} (${version.isOld ? t.visitors.oldTask : t.visitors.newTask})` : version.name;
}

/** What the strip and the moving dots show, in one sentence. */
export function sentenceOf(view: View, { marks, versions, failures }: VisitSummary, t: Messages): string {
  const { port = 0, entries = [] } = view.visitors ?? {};
  const w = t.visitors;
  const answers = versions.map((version) => {
    const { answeredBy } = version;
    const values = {
      n: answeredBy.length,
      tasks: new Set(answeredBy).size,
      version: versionName(version, versions, t),
    };
    return fill(w.answered, values);
  });
  const parts = [...answers, ...[...failures].map(([kind, n]) => fill(w.failures[kind], { n }))];
  const outcomes = parts.join(', ');
  return marks.length === 0 ? '' : fill(w.sentence, { n: marks.length, port, hosts: entries.length, outcomes });
}

/** The running standalone container that a request reached. A stop only tells its host and its image. */
export const containerAt = ({ containers }: View, { host, image, taskId }: VisitStop): ContainerView | undefined =>
  Object.values(containers).find(
    (each) => !taskId && !each.taskId && each.state === 'running' && each.host === host && each.image === image,
  );
