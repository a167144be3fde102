import type { AbandonedRequestView, RequestView, ServiceView, View } from '../../../lab/index.ts';
import type { Judgement, Predicate } from '../predicate.ts';

/** Returns a function that gives a list's entries since its last call, or since `start`. The view drops old ones. */
function follow<T extends { readonly id: number }>(
  start: View,
  listOf: (view: View) => readonly T[],
): (now: View) => T[] {
  let last = listOf(start).at(-1)?.id ?? -1;
  return (now) => {
    const list = listOf(now);
    const found = list.filter(({ id }) => id > last);
    last = list.at(-1)?.id ?? last;
    return found;
  };
}

export const followRequests = (start: View): ((now: View) => RequestView[]) =>
  follow(start, ({ requests }) => requests);

/** Only for choosing a message. If these decided whether a check is met, stored labs could lose their marks. */
export const followAbandoned = (start: View): ((now: View) => AbandonedRequestView[]) =>
  follow(start, ({ abandonedRequests = [] }) => abandonedRequests);

/** A container's requests to itself are health checks. One that is refused names it by its ID, or by the start of that. */
export const isToItself = ({ from, to, containerId }: RequestView): boolean =>
  from === containerId || (/^[\da-f]{12,}$/.test(to) && from.startsWith(to));

/**
 * Whether a request is from one of a service's clients. A container's request only is if it goes to a host or to the
 * service, since other programs may use the same port number.
 */
export function isFromClient(request: RequestView, service: ServiceView, now: View): boolean {
  if (isToItself(request) || senderOf(request, now) === service.name) return false;
  if (!now.containers[request.from] || entryHost(request, now) !== undefined) return true;
  const aliases = service.spec.TaskTemplate.Networks?.flatMap(({ Aliases = [] }) => Aliases) ?? [];
  const names = [service.name, ...aliases].flatMap((name) => [name, `tasks.${name}`]);
  const addresses = Object.values(service.virtualIps).map((address) => address.split('/')[0]!);
  return receiverOf(request, now) === service.name || [...names, ...addresses].includes(request.to);
}

/** Judges the requests since the step began, apart from those of health checks and visitors. */
export const watchRequests =
  (judge: (since: readonly RequestView[], now: View) => Judgement): Predicate['begin'] =>
  (start) => {
    const newRequests = followRequests(start);
    const since: RequestView[] = [];
    return ({ now }) => {
      since.push(...newRequests(now).filter((each) => !isToItself(each)));
      return judge(since, now);
    };
  };

/**
 * Judges a value from each request since the step began. It's taken as soon as the request is seen, while the task and the
 * container that took part still exist.
 */
export const collectFromRequests =
  (
    valueOf: (request: RequestView, now: View) => string | false | undefined,
    judge: (values: ReadonlySet<string>, now: View) => Judgement,
  ): Predicate['begin'] =>
  (start) => {
    const newRequests = followRequests(start);
    const values = new Set<string>();
    return ({ now }) => {
      for (const request of newRequests(now)) {
        const value = valueOf(request, now);
        if (typeof value === 'string') values.add(value);
      }
      return judge(values, now);
    };
  };

/** The host to which a request was sent, by name, address or as localhost; undefined if it was sent to no host. */
export function entryHost({ to, from }: RequestView, now: View): string | undefined {
  if (to === 'localhost' || to.startsWith('127.')) return now.hosts[from]?.name;
  return Object.values(now.hosts).find(({ name, address }) => to === name || to === address)?.name;
}

/** The service whose task a request reached. */
export const receiverOf = ({ taskId }: RequestView, now: View): string | undefined =>
  now.swarm?.tasks[taskId ?? '']?.serviceName;

/** The service whose task answered a request. */
export const responderOf = (request: RequestView, now: View): string | undefined =>
  request.outcome === 'answered' ? receiverOf(request, now) : undefined;

/** The service whose container sent a request. */
export const senderOf = ({ from }: Pick<RequestView, 'from'>, now: View): string | undefined =>
  now.swarm?.tasks[now.containers[from]?.taskId ?? '']?.serviceName;
