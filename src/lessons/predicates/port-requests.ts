import type { View } from '../../lab/index.ts';
import { runningTasks, serviceNamed } from './lookup.ts';
import { messages } from './messages.ts';
import { met, unmet, type Predicate } from './predicate.ts';

/* Checks on whether a service is available. They count the visitors' requests as well as those of programs. */

export interface PortRequest {
  readonly at: number;
  readonly port: number;
  /** `failed`: it got no answer, or an error page. */
  readonly outcome: 'answered' | 'refused' | 'failed';
}

/** Returns a function that gives the requests that have ended since its last call, or since `start`. */
export function followRequests(start: View): (now: View) => PortRequest[] {
  let lastRequest = start.requests.at(-1)?.id ?? -1;
  let lastVisit = start.visitors?.recent.at(-1)?.id ?? -1;
  return ({ requests, visitors }) => {
    const found: PortRequest[] = [];
    for (const { id, at, port, outcome, status = 0, from, containerId } of requests)
      // A container's requests to itself are health checks.
      if (id > lastRequest && from !== containerId) {
        const isAnswered = outcome === 'answered' && status < 500;
        found.push({ at, port, outcome: isAnswered ? 'answered' : outcome === 'refused' ? 'refused' : 'failed' });
      }
    for (const { id, at, failure } of visitors?.recent ?? [])
      if (id > lastVisit)
        found.push({
          at,
          port: visitors!.port,
          outcome: failure ? (failure === 'refused' ? 'refused' : 'failed') : 'answered',
        });
    lastRequest = requests.at(-1)?.id ?? lastRequest;
    lastVisit = visitors?.recent.at(-1)?.id ?? lastVisit;
    return found;
  };
}

export const hasFailed = ({ outcome }: PortRequest): boolean => outcome !== 'answered';

/** The requests that went to a published port of the service. */
export function toPublishedPorts(requests: readonly PortRequest[], now: View, S: string): PortRequest[] {
  const ports = (serviceNamed(now, S)?.ports ?? []).map((each) => each.PublishedPort);
  return requests.filter(({ port }) => ports.includes(port));
}

/**
 * No request to a published port of the service has failed, or was answered with an error of the server. For updates, use
 * `released`: this holds until the first failure, and never again after it.
 */
export function lost(S: string): Predicate {
  return {
    name: `lost(${S})=0`,
    begin: (start) => {
      const newRequests = followRequests(start);
      const failed: PortRequest[] = [];
      return ({ now }) => {
        failed.push(...newRequests(now).filter(hasFailed));
        const have = toPublishedPorts(failed, now, S).length;
        return have === 0 ? met : unmet(messages.lost, { S, have });
      };
    },
  };
}

/** A request to a published port of the service was refused although all its tasks were running. */
export function turnedAway(S: string): Predicate {
  return {
    name: `turnedAway(${S})`,
    begin: (start) => {
      const newRequests = followRequests(start);
      let happened = false;
      return ({ now }) => {
        const service = serviceNamed(now, S);
        const refused = toPublishedPorts(newRequests(now), now, S).some(({ outcome }) => outcome === 'refused');
        happened ||= refused && service !== undefined && runningTasks(now, S).length >= service.desired;
        return happened ? met : unmet(messages.notTurnedAway, { S });
      };
    },
  };
}
