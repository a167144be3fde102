import { text } from '../../../i18n/text.ts';
import type { ServiceView, View } from '../../../lab/index.ts';
import { met, unmet, type Judgement } from '../predicate.ts';
import { runningTasks, tasksOf } from './lookup.ts';
import { sharedMessages, unfinishedUpdate, wrongTaskCount } from './sentences.ts';

export const convergenceMessages = {
  renewed: text(
    '{service}의 태스크 {n}개 중 {have}개가 새 설정으로 실행 중이에요.',
    '{have} of {n} {service} tasks {have|runs|run} with the new settings.',
  ),
  noneRenewed: text(
    '{service|이/가} 아직 이전 설정으로 실행 중이에요.',
    '{service} is still running with its old settings.',
  ),
};

export const isUnderWay = (update: string): boolean => update === 'updating' || update === 'rollback_started';

/** The number of tasks that a service should run. `desired` of a global one leaves out tasks that wait for a restart. */
export function desiredTasks({ name, mode, desired }: ServiceView, now: View): number {
  const waiting = mode === 'global' ? tasksOf(now, name) : [];
  return desired + waiting.filter(({ desiredState }) => desiredState === 'ready').length;
}

/**
 * Whether the service should run `n` tasks, and `n` tasks of its current spec run, with no update in progress. As in
 * `docker service ls`, tasks count on nodes that have yet to reconnect to a new leader, but not on those that are Down.
 */
export function convergence(found: ServiceView, now: View, n = desiredTasks(found, now)): Judgement {
  const service = found.name;
  const desired = desiredTasks(found, now);
  if (desired !== n) return unmet(sharedMessages.desired, { service, have: desired, n });
  const running = runningTasks(now, service).filter(
    ({ nodeId }) => (now.swarm?.nodes[nodeId]?.state ?? 'down') !== 'down',
  );
  const have = running.filter(({ upToDate }) => upToDate).length;
  // The map shows tasks with the earlier settings as running, too.
  if (have < n && have < running.length)
    return unmet(have === 0 ? convergenceMessages.noneRenewed : convergenceMessages.renewed, { service, have, n });
  if (have !== n) return wrongTaskCount(service, have, ['=', n]);
  const update = found.update?.state;
  return update && isUnderWay(update) ? unfinishedUpdate(service, update) : met;
}
