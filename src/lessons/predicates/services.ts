import type { ServiceModeName, ServiceView, View } from '../../lab/index.ts';
import { runningTasks, serviceNamed, tagged, tasksOf } from './lookup.ts';
import { messages } from './messages.ts';
import { met, stateless, unmet, type Predicate, type Judgement } from './predicate.ts';
import { unfinishedUpdate, wrongTaskCount } from './shortfalls.ts';

/** A predicate that does not hold while the service is missing. */
function ofService(name: string, S: string, judge: (service: ServiceView, now: View) => Judgement): Predicate {
  return stateless(name, (now) => {
    const service = serviceNamed(now, S);
    return service ? judge(service, now) : unmet(messages.missing, { S });
  });
}

/** The service exists. */
export function svc(S: string): Predicate {
  return ofService(`svc(${S})`, S, () => met);
}

/** The service does not exist. */
export function noSvc(S: string): Predicate {
  return stateless(`!svc(${S})`, (now) => (serviceNamed(now, S) ? unmet(messages.present, { S }) : met));
}

/** The service has this mode. */
export function mode(S: string, name: ServiceModeName): Predicate {
  return ofService(`mode(${S},${name})`, S, (service) =>
    service.mode === name ? met : unmet(messages.mode, { S, have: service.mode, want: name }),
  );
}

const isUnderWay = (update: string): boolean => update === 'updating' || update === 'rollback_started';

/** The number of tasks the service should run. `desired` of a global service leaves out tasks that wait for a restart. */
function wanted(service: ServiceView, now: View): number {
  const waiting = service.mode === 'global' ? tasksOf(now, service.name) : [];
  return service.desired + waiting.filter(({ desiredState }) => desiredState === 'ready').length;
}

/**
 * Whether the service should run `n` tasks, and `n` tasks of its current spec run, with no update in progress. As in
 * `docker service ls`, tasks count on nodes that have yet to reconnect to a new leader, but not on those that are Down.
 */
function converged(service: ServiceView, now: View, n = wanted(service, now)): Judgement {
  const S = service.name;
  const desired = wanted(service, now);
  if (desired !== n) return unmet(messages.desired, { S, have: desired, n });
  const running = runningTasks(now, S).filter(({ nodeId }) => (now.swarm?.nodes[nodeId]?.state ?? 'down') !== 'down');
  const have = running.filter(({ upToDate }) => upToDate).length;
  // The map shows tasks with the earlier settings as running, too.
  if (have < n && have < running.length)
    return unmet(have === 0 ? messages.noneRenewed : messages.renewed, { S, have, n });
  if (have !== n) return wrongTaskCount(S, have, '=', n);
  const update = service.update?.state;
  return update && isUnderWay(update) ? unfinishedUpdate(S, update) : met;
}

/**
 * The service has converged: all its tasks run, with its current spec.
 * @param n the number of tasks that it should have; by default any
 */
export function conv(S: string, n?: number): Predicate {
  const name = n === undefined ? `conv(${S})` : `conv(${S},${n})`;
  return ofService(name, S, (service, now) => converged(service, now, n));
}

/** All running tasks use the image, such as `nginx:1.25`. The default tag is `latest`; digests are ignored. */
export function img(S: string, reference: string): Predicate {
  return ofService(`img(${S},${reference})`, S, (service, now) => {
    const tasks = runningTasks(now, S);
    const others = tasks.map((task) => tagged(task.image)).filter((image) => image !== tagged(reference));
    const [have, n] = [tasks.length - others.length, wanted(service, now)];
    if (others[0] === undefined) return have > 0 ? met : wrongTaskCount(S, 0, '=', n);
    if (have === 0) return unmet(messages.otherImage, { S, have: others[0], want: reference });
    if (have < n) return unmet(messages.onImage, { S, have, n, want: reference });
    return unmet(messages.image, { S, k: others.length, have: others[0] });
  });
}

/** The service's update has this state: `completed`, `paused`, `rollback_completed` … */
export function upd(S: string, state: string): Predicate {
  return ofService(`upd(${S},${state})`, S, ({ update }) => {
    if (!update) return unmet(messages.notUpdated, { S });
    if (update.state === state) return met;
    return isUnderWay(update.state)
      ? unfinishedUpdate(S, update.state)
      : unmet(messages.update, { S, have: update.state, want: state });
  });
}

/**
 * The service publishes exactly this one port.
 * @param port `published:target`, such as `80:80`
 */
export function pub(S: string, port: string, how: 'ingress' | 'host' = 'ingress'): Predicate {
  return ofService(`pub(${S},${port}${how === 'host' ? ',host' : ''})`, S, (service) => {
    const ports = service.ports.map((each) => ({
      pair: `${each.PublishedPort ?? 0}:${each.TargetPort ?? 0}`,
      how: each.PublishMode ?? 'ingress',
    }));
    const others = ports.filter((each) => each.pair !== port || each.how !== how);
    const have = others.map(({ pair }) => pair).join(', ');
    if (ports.length === 0) return unmet(messages.noPorts, { S });
    if (!others[0]) return met;
    if (others.length < ports.length) return unmet(messages.morePorts, { S, have });
    if (have === port) return unmet(messages.portMode, { S, have: others[0].how, want: how });
    return unmet(messages.ports, { S, have, want: port });
  });
}

/** At least `n` tasks of the job's current iteration have completed. */
export function job(S: string, n: number): Predicate {
  return ofService(`job(${S},${n})`, S, ({ completed: have }) =>
    have >= n ? met : unmet(have === 0 ? messages.noneCompleted : messages.job, { S, n, have }),
  );
}

/** The service is scaled to 0, and none of its tasks runs any more. */
export function empty(S: string): Predicate {
  return ofService(`empty(${S})`, S, (service, now) => {
    if (service.desired > 0) return unmet(messages.desired, { S, have: service.desired, n: 0 });
    return tasksOf(now, S).some((task) => task.state === 'running') ? unmet(messages.alive, { S }) : met;
  });
}
