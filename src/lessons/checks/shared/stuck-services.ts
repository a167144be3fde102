import { text, type Text } from '../../../i18n/text.ts';
import type { ServiceView, View } from '../../../lab/index.ts';
import { sentence } from '../predicate.ts';
import { liveTasks, runningTasks, servicesOf, tasksOf } from './lookup.ts';
import { plain } from './sentences.ts';

/* A drill runs in a copy of the lab, where the learner can't type `docker service ps`. So its verdict tells them. */

export const stuckMessages = {
  stuckPending: text(
    '{service}에 배치할 노드가 없는 태스크가 있어요: {have}.',
    "{service} has a task that can't be scheduled: {have}.",
  ),
  stuckUnhealthy: text('{service|이/가} 헬스 체크에 계속 실패해요.', '{service} keeps failing its health check.'),
  stuckFailing: text('{service|이/가} 계속 실패해요: {have}.', '{service} keeps failing: {have}.'),
};

function causeOf(view: View, { name: service }: ServiceView): Text[] {
  const live = liveTasks(view, service);
  const pending = live.find(({ state, error }) => state === 'pending' && error !== '');
  if (pending) return [sentence(stuckMessages.stuckPending, { service, have: plain(pending.error) })];
  if (live.length === 0 || runningTasks(view, service).length > 0) return [];
  const current = tasksOf(view, service).filter(({ upToDate }) => upToDate);
  if (current.some(({ containerId = '' }) => view.containers[containerId]?.health === 'unhealthy'))
    return [sentence(stuckMessages.stuckUnhealthy, { service })];
  const failed = current.findLast(({ error }) => error !== '');
  return failed ? [sentence(stuckMessages.stuckFailing, { service, have: plain(failed.error) })] : [];
}

/**
 * A sentence about a service that has a task without a node, or none that runs, if its tasks show why.
 * @param port of several such services, the one that publishes it matters most
 */
export function stuckService(view: View, port: number): Text | undefined {
  const isEntry = ({ ports }: ServiceView): number => Number(ports.some(({ PublishedPort }) => PublishedPort === port));
  return servicesOf(view)
    .toSorted((a, b) => isEntry(b) - isEntry(a))
    .flatMap((service) => causeOf(view, service))[0];
}
