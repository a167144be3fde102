import type { RequestView, View } from '../../../lab/index.ts';
import { invocationsIn, type Invocation } from '../../../shell/invocations.ts';
import type { HostRow } from '../map/model/hosts.ts';
import type { LastCommand } from './last-commands.ts';
import { aboutHost, type Subject } from './subjects.ts';

export const hasFailed = ({ outcome, status = 0 }: RequestView): boolean => outcome !== 'answered' || status >= 400;

/**
 * The latest request that the learner has sent with their last command, or from the browser pane since. If several
 * were sent, a failed one comes first. Apps poll each other all the time, so theirs only count for `exec` and `run`.
 */
export function ownRequest(view: View, command: LastCommand | undefined): RequestView | undefined {
  const { at: began = view.clock.start, endedAt = Infinity, text = '', container } = command ?? {};
  const words = text.split(/[\s'"]+/);
  const isExec = container !== undefined || words.includes('exec');
  // A container that asks the same again after the command has ended does so by itself.
  const isPolled = ({ from, to, port }: RequestView): boolean =>
    view.requests.some((later) => later.at > endedAt && later.from === from && later.to === to && later.port === port);
  const isFromCommand = (request: RequestView): boolean =>
    request.from in view.hosts ||
    ((isExec || (words.includes('run') && !view.containers[request.from]?.taskId)) && !isPolled(request));
  const isOwn = (request: RequestView): boolean =>
    request.from === 'browser' || (command !== undefined && request.at <= endedAt && isFromCommand(request));
  const own = view.requests.filter((request) => request.at >= began && isOwn(request));
  const last = own.at(-1);
  return last?.from === 'browser' ? last : (own.findLast(hasFailed) ?? last);
}

/** Whether a command's `curl` or `wget` has given up. The view only lists the requests that were seen through. */
export function hasGivenUp(view: View, command: LastCommand | undefined): boolean {
  if (command?.endedAt === undefined || command.endedAt - command.at < 1_000_000) return false;
  const isClient = ({ program, args }: Invocation): boolean =>
    /^(curl|wget)$/.test(program) && args.some((arg) => /^(-\w*[mT]\d*|--max-time|--timeout.*)$/.test(arg));
  return invocationsIn(command.text).some(isClient) && !ownRequest(view, command);
}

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
