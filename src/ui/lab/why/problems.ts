import type { AbandonedRequestView, RequestView, View } from '../../../lab/index.ts';
import type { HostRow } from '../map/model/hosts.ts';
import type { LastCommand } from './last-commands.ts';
import { aboutHost, type Subject } from './subjects.ts';

export const hasFailed = ({ outcome, status = 0 }: RequestView): boolean => outcome !== 'answered' || status >= 400;

/** What is known of a request, however it ended. */
type Sent = Pick<RequestView, 'at' | 'from' | 'to' | 'port'>;

/**
 * The requests of a list that the learner has sent with their last command, or from the browser pane since. Apps poll
 * each other all the time, so theirs only count for `exec` and `run`.
 */
function ownAmong<T extends Sent>(requests: readonly T[], view: View, command: LastCommand | undefined): T[] {
  const { at: began = view.clock.start, endedAt = Infinity, text = '', container } = command ?? {};
  const words = text.split(/[\s'"]+/);
  const isExec = container !== undefined || words.includes('exec');
  // A container that asks the same again after the command has ended does so by itself.
  const isPolled = ({ from, to, port }: Sent): boolean =>
    requests.some((later) => later.at > endedAt && later.from === from && later.to === to && later.port === port);
  const isFromCommand = (request: Sent): boolean =>
    request.from in view.hosts ||
    ((isExec || (words.includes('run') && !view.containers[request.from]?.taskId)) && !isPolled(request));
  const isOwn = (request: Sent): boolean =>
    request.from === 'browser' || (command !== undefined && request.at <= endedAt && isFromCommand(request));
  return requests.filter((request) => request.at >= began && isOwn(request));
}

/** The learner's latest request that got an answer or an error. If a command sent several, a failed one comes first. */
export function ownRequest(view: View, command: LastCommand | undefined): RequestView | undefined {
  const own = ownAmong(view.requests, view, command);
  const last = own.at(-1);
  return last?.from === 'browser' ? last : (own.findLast(hasFailed) ?? last);
}

/** The latest request that the learner's last command gave up on. */
export const ownAbandonedRequest = (view: View, command: LastCommand | undefined): AbandonedRequestView | undefined =>
  ownAmong(view.abandonedRequests ?? [], view, command).at(-1);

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
  if (visitors?.recent.some(({ failure, at }) => failure && at >= since)) return { question: { about: 'visit' } };
  const services = Object.values(swarm?.services ?? {}).reverse();
  const stalled = services.find(
    ({ update }) =>
      /paused|rollback/.test(update?.state ?? '') && (update!.state.endsWith('paused') || update!.startedAt! >= since),
  );
  if (stalled) return { question: { about: 'update', id: stalled.id }, name: stalled.name };
  const tasks = Object.values(swarm?.tasks ?? {});
  const pending = tasks.findLast(
    ({ state, desiredState, since: reached }) =>
      state === 'pending' && desiredState === 'running' && clock.now - reached > patience,
  );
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
