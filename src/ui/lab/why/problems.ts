import type { AbandonedRequestView, RequestView, View } from '../../../lab/index.ts';
import { commandKey } from '../../../lab/journeys/command-key.ts';
import type { HostRow } from '../map/model/hosts.ts';
import type { LastCommand } from './last-commands.ts';
import { aboutHost, type Subject } from './subjects.ts';

export const hasFailed = ({ outcome, status = 0 }: RequestView): boolean => outcome !== 'answered' || status >= 400;

/** Whether a command has sent a request, itself or through `ssh`, `docker exec` or `docker run`. */
export const isSentBy = (
  { sentBy }: { readonly sentBy?: string | undefined },
  command: LastCommand | undefined,
): boolean => command !== undefined && sentBy === commandKey(command);

/**
 * The learner's latest request that got an answer or an error: from their last command, or from the browser pane since.
 * If a command sent several, a failed one comes first.
 */
export function ownRequest(view: View, command: LastCommand | undefined): RequestView | undefined {
  const own = view.requests.filter((request) =>
    request.from === 'browser' ? request.at >= (command?.at ?? 0) : isSentBy(request, command),
  );
  const last = own.at(-1);
  return last?.from === 'browser' ? last : (own.findLast(hasFailed) ?? last);
}

/** The latest request that the learner's last command gave up on. */
export const ownAbandonedRequest = (view: View, command: LastCommand | undefined): AbandonedRequestView | undefined =>
  view.abandonedRequests?.findLast((request) => isSentBy(request, command));

/** A task that has waited for less than this many microseconds may just be starting. */
const patience = 3_000_000;

/** The most urgent thing that is wrong with the cluster. Visitors' failures count if they came after `since`. */
export function clusterProblem(view: View, hosts: readonly HostRow[], since: number): Subject | undefined {
  const { swarm, visitors, clock } = view;
  if (swarm && swarm.leader === undefined) {
    const managers = hosts.filter(({ node, apart }) => node?.role === 'manager' && !apart);
    const asked = managers.find(({ trouble }) => !trouble) ?? managers[0];
    if (asked) return aboutHost(asked);
  }
  const tasks = Object.values(swarm?.tasks ?? {});
  const pending = tasks.findLast(
    ({ state, desiredState, since: reached }) =>
      state === 'pending' && desiredState === 'running' && clock.now - reached > patience,
  );
  // A task that is still stuck matters more than failures that are over.
  const from = pending ? Math.max(since, clock.now - patience) : since;
  if (visitors?.recent.some(({ failure, at }) => failure && at >= from)) return { question: { about: 'visit' } };
  const services = Object.values(swarm?.services ?? {}).reverse();
  const stalled = services.find(
    ({ update }) =>
      /paused|rollback/.test(update?.state ?? '') && (update!.state.endsWith('paused') || update!.startedAt! >= since),
  );
  if (stalled) return { question: { about: 'update', id: stalled.id }, name: stalled.name };
  if (pending) {
    const { id, serviceName, slot } = pending;
    return { question: { about: 'task', id }, name: slot ? `${serviceName}.${slot}` : serviceName };
  }
  const short = services.find(
    ({ id, running, desired, mode }) =>
      running < desired &&
      !mode.endsWith('job') &&
      tasks.some(({ serviceId, state }) => serviceId === id && ['failed', 'rejected', 'complete'].includes(state)),
  );
  if (short) return { question: { about: 'service', id: short.id }, name: short.name };
  const lost = hosts.find(
    ({ node, trouble, status }) => node && (trouble || status?.glyph === 'down' || status?.glyph === 'locked'),
  );
  return lost && aboutHost(lost);
}
