import type { ServiceView, View } from '../../lab/index.ts';
import { serviceNamed } from './lookup.ts';
import { messages } from './messages.ts';
import { met, unmet, type Predicate, type Judgement } from './predicate.ts';
import { followRequests, hasFailed, toPublishedPorts, type PortRequest } from './port-requests.ts';

/* Checks on the latest release of a service: an update that replaces its tasks, with the rollback that may follow. */

const second = 1_000_000;

interface Release {
  readonly startedAt: number;
  /** The start that the service's status reports. A rollback by hand has its own, but it is no new try. */
  readonly reportedAt: number;
  /** Undefined while it is under way or paused. */
  readonly endedAt: number | undefined;
}

/** The latest release, given the one that was known before. */
function latest(known: Release | undefined, update: ServiceView['update'], now: number): Release | undefined {
  // The next change of the service clears the status, even one that replaces no task.
  if (update?.startedAt === undefined) return known && { ...known, endedAt: known.endedAt ?? now };
  const { state, message, startedAt, completedAt } = update;
  const continues = known && (startedAt === known.reportedAt || message === 'manually requested rollback');
  return {
    startedAt: continues ? known.startedAt : startedAt,
    reportedAt: startedAt,
    endedAt: state.endsWith('completed') ? (completedAt ?? known?.endedAt ?? now) : undefined,
  };
}

/** Judges the latest release of `S` since the step began, with the requests to the published ports of `P` since its start. */
function watchRelease(
  name: string,
  S: string,
  P: string,
  judge: (release: Release, requests: readonly PortRequest[], now: View) => Judgement,
): Predicate {
  return {
    name,
    begin: (start) => {
      const earlier = serviceNamed(start, S)?.update?.startedAt;
      let release: Release | undefined;
      const newRequests = followRequests(start);
      let since: PortRequest[] = [];
      return ({ now }) => {
        since.push(...newRequests(now));
        const service = serviceNamed(now, S);
        if (!service) return unmet(messages.missing, { S });
        const update = service.update?.startedAt === earlier ? undefined : service.update;
        release = latest(release, update, now.clock.now);
        if (!release) return unmet(messages.notUpdated, { S });
        const { startedAt } = release;
        since = since.filter(({ at }) => at >= startedAt);
        return judge(release, toPublishedPorts(since, now, P), now);
      };
    },
  };
}

/**
 * The latest release of the service is over, a request was answered since it began, and none failed. Unlike `lost`, this
 * cannot hold before requests had their chance to fail, and each release starts from zero.
 * @param seconds how long after the update failures still count: requests that hang, or that a proxy sends to old tasks
 * @param P the service whose published ports take the requests, if that is a proxy
 */
export function released(S: string, seconds = 3, P = S): Predicate {
  return watchRelease(`released(${S},${seconds}s,${P})`, S, P, ({ endedAt = Infinity }, requests, now) => {
    const until = endedAt + seconds * second;
    const have = requests.filter((each) => each.at <= until && hasFailed(each)).length;
    if (have > 0) return unmet(messages.lostInRelease, { S, have });
    if (endedAt === Infinity) return unmet(messages.releasing, { S });
    if (now.clock.now < until) return unmet(messages.watching, { n: Math.ceil((until - now.clock.now) / second) });
    return requests.some((each) => !hasFailed(each)) ? met : unmet(messages.untried, { S });
  });
}

/**
 * A request was answered while the latest release of the service was under way.
 * @param P the service whose published ports take the requests, if that is a proxy
 */
export function underLoad(S: string, P = S): Predicate {
  return watchRelease(`underLoad(${S},${P})`, S, P, ({ endedAt = Infinity }, requests) =>
    requests.some((each) => each.at <= endedAt && !hasFailed(each)) ? met : unmet(messages.noLoad, { S }),
  );
}
