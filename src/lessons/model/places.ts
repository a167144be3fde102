import type { View } from '../../lab/index.ts';
import { openNodes, runningTasks, tasksOf } from '../checks/shared/lookup.ts';
import { say, type Text } from '../../i18n/text.ts';

/*
 * Places name the host on which a command runs: by host name, as `@web`, the host that runs the first task of the service web,
 * or as `@before:web`, the host that ran it before.
 */

const ofService = /^@(before:)?(.+)$/;

/** The host that runs the service's task with the lowest slot; undefined while no task runs. */
export function hostRunning(service: string, view: View): string | undefined {
  const [first] = runningTasks(view, service).sort((a, b) => a.slot - b.slot);
  return first && view.swarm?.nodes[first.nodeId]?.hostname;
}

/** The host of the service's task that was the last to be stopped or replaced; undefined when there is none. */
export function hostBefore(service: string, view: View): string | undefined {
  const [latest] = tasksOf(view, service)
    .filter((task) => task.desiredState !== 'running' && task.nodeId !== '')
    .sort((a, b) => b.since - a.since);
  return latest && view.swarm?.nodes[latest.nodeId]?.hostname;
}

/** A host to which the service could move: it takes tasks, and neither runs the service nor, if there is a choice, ran it last. */
export function hostBeside(service: string, view: View): string | undefined {
  const [present, past] = [hostRunning(service, view), hostBefore(service, view)];
  const others = openNodes(view)
    .map(({ hostname }) => hostname)
    .filter((name) => name !== present);
  return others.findLast((name) => name !== past) ?? others.at(-1);
}

/** The host name that a place stands for now; undefined while no task of the service runs. */
export function hostAt(place: string, view: View): string | undefined {
  const [, before, service] = ofService.exec(place) ?? [];
  if (service === undefined) return place;
  return (before ? hostBefore : hostRunning)(service, view);
}

/** The host name of every place that is named after a service and stands for a host now. */
export const hostsByPlace = (view: View): ReadonlyMap<string, string> =>
  new Map(
    Object.values(view.swarm?.services ?? {})
      .flatMap(({ name }) => [`@${name}`, `@before:${name}`])
      .flatMap((place) => {
        const host = hostAt(place, view);
        return host === undefined ? [] : [[place, host] as const];
      }),
  );

/** Like `hostAt`, for the moment at which `hostsByPlace` was called. */
export const hostAmong = (place: string, hosts: ReadonlyMap<string, string> | undefined): string | undefined =>
  ofService.test(place) ? hosts?.get(place) : place;

/** A description of a place, for pages that do not know yet which host it is. */
export function placeName(place: string): Text {
  const [, before, service] = ofService.exec(place) ?? [];
  if (service === undefined) return { ko: place, en: place };
  return before
    ? say({ ko: '{service|이/가} 있던 호스트', en: 'the host where {service} was running' }, { service })
    : say({ ko: '{service|이/가} 실행 중인 호스트', en: 'a host that runs {service}' }, { service });
}
