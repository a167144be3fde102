import { text, type Text } from '../../../i18n/text.ts';
import type { ServiceView, View } from '../../../lab/index.ts';
import { sentence } from '../predicate.ts';
import { hostOf, servicesOf, tasksOf } from './lookup.ts';
import { plain } from './sentences.ts';

/* A drill runs in a copy of the lab, where the learner can't type `docker service ps`. So its verdict tells them. */

export const stuckMessages = {
  stuckPending: text(
    '{service}에 배치할 노드가 없는 태스크가 있어요: {have}.',
    "{service} has a task that can't be scheduled: {have}.",
  ),
  stuckStranded: text(
    '{service}의 태스크가 모두 {host}에 있었고, 대신할 태스크를 띄울 매니저도 남지 않았어요.',
    'Every task of {service} was on {host}, and no manager was left to replace any.',
  ),
  stuckUnhealthy: text('{service|이/가} 헬스 체크에 계속 실패해요.', '{service} keeps failing its health check.'),
  stuckFailing: text('{service|이/가} 계속 실패해요: {have}.', '{service} keeps failing: {have}.'),
};

export interface StuckService {
  readonly cause: Text;
  /** Absent if its tasks' history can't add to that. */
  readonly id?: string;
}

/** The desired states of a task that is meant to run. A job's is `complete`. */
const wanted = ['ready', 'running', 'complete'];

function causeOf(view: View, { id, name: service, mode }: ServiceView): StuckService | undefined {
  const live = tasksOf(view, service).filter(({ desiredState }) => wanted.includes(desiredState));
  const pending = live.find(({ state, error }) => state === 'pending' && error !== '');
  if (pending) return { id, cause: sentence(stuckMessages.stuckPending, { service, have: plain(pending.error) }) };
  const [host, ...others] = new Set(live.map((task) => hostOf(view, task) ?? ''));
  if (host === undefined) return undefined;
  if (others.length === 0 && view.hosts[host]?.powered === false)
    return { cause: sentence(stuckMessages.stuckStranded, { service, host }) };
  // A job that keeps failing may be in the middle of its next attempt.
  const works = mode.endsWith('job') ? 'complete' : 'running';
  if (live.some(({ state }) => state === works)) return undefined;
  const current = tasksOf(view, service).filter(({ upToDate }) => upToDate);
  if (current.some(({ containerId = '' }) => view.containers[containerId]?.health === 'unhealthy'))
    return { id, cause: sentence(stuckMessages.stuckUnhealthy, { service }) };
  const failed = current.findLast(({ error }) => error !== '');
  return failed && { id, cause: sentence(stuckMessages.stuckFailing, { service, have: plain(failed.error) }) };
}

/**
 * A service that has a task without a node, or none that runs, if its tasks show why.
 * @param port of several such services, the one that publishes it matters most
 */
export function stuckService(view: View, port: number): StuckService | undefined {
  const isEntry = ({ ports }: ServiceView): number => Number(ports.some(({ PublishedPort }) => PublishedPort === port));
  return servicesOf(view)
    .toSorted((a, b) => isEntry(b) - isEntry(a))
    .flatMap((service) => causeOf(view, service) ?? [])[0];
}
