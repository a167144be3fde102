import type { Service } from '../../emulator/swarm/objects.ts';
import { placeOf } from '../../emulator/swarm/store/tables.ts';
import { inquiry, inRole, type Cause, type Inquiry } from './cause.ts';
import { factsOf } from './causes/containers.ts';
import { whyOlderBuild } from './causes/images.ts';
import { repeatedFailure } from './causes/loops.ts';
import { whyPartitioned } from './causes/partitions.ts';
import type { Past } from './past.ts';
import { whyFrozen } from './causes/quorum.ts';
import { wrongTarget } from './causes/reachability.ts';
import { aboutFailures } from './running-questions.ts';
import {
  currentTasks,
  isRunning,
  recentRestart,
  replicaCounts,
  whyPassedOver,
  whyShort,
  whySteady,
  whyUpdate,
} from './causes/services.ts';
import { isOver, otherVolume, whyCreated, whyEnded } from './causes/tasks.ts';
import type { Facts, QuestionKind } from './types.ts';
import { isForDocker, unsetVariablesIn } from './causes/variables.ts';

/* Decides what someone most likely wants to know about a service. */

export function aboutUpdate(past: Past, service: Service): Inquiry {
  const state = service.updateStatus?.state ?? '';
  const kind = state.endsWith('paused')
    ? 'paused'
    : state.startsWith('rollback')
      ? 'rolled-back'
      : state === 'updating'
        ? 'running'
        : 'done';
  return inquiry(`update.${kind}`, { service: service.spec.Name }, whyUpdate(past, service));
}

export function aboutService(past: Past, service: Service): Inquiry {
  const stored = past.tasksOf(service.id).filter(({ id }) => past.get('task', id));
  const facts = { service: service.spec.Name, ...replicaCounts(past, service) };
  const [shortage] = whyShort(past, service);
  if (!past.get('service', service.id)) return inquiry('service.gone', facts, shortage!);
  const state = service.updateStatus?.state ?? 'completed';
  if (!state.endsWith('completed')) return aboutUpdate(past, service);
  if (shortage?.event?.kind === 'dispatcher.unaware') {
    const frozen = whyFrozen(past, service);
    return inquiry(
      'service.stale',
      shortage.event.facts,
      ...(frozen.length > 0 ? [...frozen, ...inRole('context', shortage.causes)] : [shortage]),
    );
  }
  const unset = inRole('context', unsetVariablesIn(past, service.id, isForDocker));
  const looping = currentTasks(past, service).find((task) => repeatedFailure(past, task));
  if (looping) return inquiry('service.looping', facts, whyCreated(past, looping), ...unset);
  if (shortage) return inquiry('service.replicas', facts, shortage, ...unset);
  const lingering = stored.find((task) => isOver(task) && task.status.state === 'running');
  if (lingering && facts.running > facts.desired)
    return inquiry(
      'service.overcounted',
      facts,
      past.event('service.overcounted', factsOf(past, lingering), [whyEnded(past, lingering)], {
        taskId: lingering.id,
      }),
    );
  return aboutSurprise(past, service, facts) ?? inquiry('service.replicas', facts, whySteady(past, service));
}

/** What would most surprise the owner of a service that has all its tasks, if anything would. */
function aboutSurprise(past: Past, service: Service, facts: Facts): Inquiry | undefined {
  const tasks = currentTasks(past, service).filter(isRunning);
  const replacements = tasks
    .filter(({ id, spec }) => {
      const succession = past.last('successor', id);
      // A failure that an update has since dealt with is old news.
      return succession?.by === 'restart' && JSON.stringify(succession.previous.spec) === JSON.stringify(spec);
    })
    .sort((a, b) => b.meta.createdAt - a.meta.createdAt);
  const ask = (kind: QuestionKind, [cause]: readonly Cause[], more?: Facts): Inquiry | undefined =>
    cause && inquiry(kind, { ...facts, ...more }, cause);
  const networkedHosts = tasks.flatMap(({ networks, nodeId }) => (networks.length > 0 ? past.hostOf(nodeId) : []));
  const isCrowded = new Set(tasks.map(({ nodeId }) => nodeId)).size < tasks.length;
  const started = past.tasksOf(service.id).filter(({ id }) => past.last('container', id));
  const moved = tasks.filter((task) => started.find((each) => placeOf(each) === placeOf(task))?.nodeId !== task.nodeId);
  return (
    ask('node.leaderless', whyFrozen(past, service)) ??
    ask('service.restarting', recentRestart(past, service)) ??
    ask(
      'running.port',
      tasks.slice(0, 1).flatMap((task) => wrongTarget(past, service, task)),
    ) ??
    aboutFailures(past, service, tasks, facts) ??
    ask('running.network', whyPartitioned(past, networkedHosts), { name: service.spec.Name }) ??
    (service.updateStatus?.state === 'rollback_completed' ? aboutUpdate(past, service) : undefined) ??
    ask(
      'running.build',
      tasks.flatMap((task) => whyOlderBuild(past, task)),
    ) ??
    ask(
      'running.data',
      moved.flatMap((task) => otherVolume(past, task)),
    ) ??
    ask('running.setting', unsetVariablesIn(past, service.id)) ??
    (isCrowded ? past.list('node') : []).flatMap(
      (node) => ask('service.uneven', whyPassedOver(past, service, node), { host: past.hostOf(node.id) }) ?? [],
    )[0] ??
    ask(
      'service.restarting',
      replacements.slice(0, 1).map((task) => whyCreated(past, task)),
    )
  );
}
