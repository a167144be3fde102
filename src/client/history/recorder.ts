import type { ContainerView, ServiceView, TaskView, View } from '../../lab/index.ts';
import { taskAt, visitorPatience } from '../../lab/view/visits.ts';
import type { Micros } from '../phase.ts';
import { hasEnded, isDown, phaseOf, sharesSlot, silenceOf } from './phases.ts';
import type { History, Silence, TaskHistory, UpdateHistory, VisitHistory } from './types.ts';

/** Only so many of a service's replicas are followed, and only so many tasks at a time. */
export const mostSlots = 10;
const mostLiving = 200;

/** How much is kept of what is over. The visits cover twenty minutes. */
const kept = { tasks: 400, updates: 100, silences: 100, visits: 2400, commands: 200 };

/** Writes a lab's history. Pass it each view, in order. It needs nothing else, so it works without the emulator. */
export class HistoryRecorder implements History {
  since: Micros = 0;
  tasks: TaskHistory[] = [];
  updates: UpdateHistory[] = [];
  silences: Silence[] = [];
  leaderless: { readonly from: Micros; until?: Micros }[] = [];
  visits: VisitHistory[] = [];
  commands: History['commands'][number][] = [];
  /** By ID, the tasks that the swarm still lists, or that are still running. */
  readonly #known = new Map<string, TaskHistory>();
  /** The hosts whose nodes are down. */
  readonly #down = new Set<string>();
  #last: View | undefined;

  noteView(view: View): void {
    const last = this.#last;
    this.#last = view;
    if (view.swarm !== last?.swarm || view.containers !== last?.containers) this.#followTasks(view, last);
    if (view.swarm !== last?.swarm) this.#followUpdates(view);
    if (view.swarm?.nodes !== last?.swarm?.nodes || view.hosts !== last?.hosts) this.#followNodes(view);
    if (isLeaderless(view) !== isLeaderless(last)) this.#followLeader(view);
    if (view.visitors !== last?.visitors) this.#followVisits(view);
  }

  noteCommand(at: Micros, text: string): void {
    this.commands = [...this.commands.slice(1 - kept.commands), { at, text }];
  }

  #followTasks(view: View, last: View | undefined): void {
    const { swarm, clock, containers } = view;
    const tasks = swarm?.tasks ?? {};
    const living = [...this.#known.values()].filter(({ until }) => until === undefined);
    for (const task of tasks === last?.swarm?.tasks ? [] : Object.values(tasks)) {
      const { id } = task;
      if (task.slot > mostSlots || this.#known.has(id) || living.length >= mostLiving || hasEnded(task)) continue;
      const followsAnother = living.some(
        (other) => sharesSlot(other.task, task) && isHoldingSlot(other, tasks[other.task.id], view),
      );
      const begun = { task, host: undefined, followsAnother, phases: [] };
      this.#known.set(id, begun);
      this.tasks.push(begun);
      living.push(begun);
    }
    // A host has a container a moment before the manager knows.
    const containerOf = ({ id, containerId, nodeId }: TaskView): ContainerView | undefined =>
      containerId !== undefined || nodeId === ''
        ? containers[containerId ?? '']
        : Object.values(containers).find(({ taskId }) => taskId === id);

    for (const [id, life] of this.#known) {
      const listed = tasks[id];
      if (listed && (listed.state === 'running' || hasEnded(listed))) life.settledAt ??= clock.now;
      if (listed) life.task = listed;
      else if (life.until !== undefined) this.#known.delete(id);
      if (life.until !== undefined) continue;
      const task = listed ?? { ...life.task, desiredState: 'remove' };
      const phase = phaseOf(task, containerOf(task), life.followsAnother, view);
      // A node that has just joined has an empty name.
      life.host ||= swarm?.nodes[task.nodeId]?.hostname;
      life.outdatedAt = task.upToDate ? undefined : (life.outdatedAt ?? clock.now);
      if (phase !== life.phases.at(-1)?.is || life.phases.length === 0) enter(life, phase, clock.now);
    }
    this.tasks = this.#trimmed(this.tasks, kept.tasks);
  }

  #followUpdates({ swarm, clock: { now } }: View): void {
    const services = Object.values(swarm?.services ?? {});
    const open = this.updates.filter(({ until }) => until === undefined);
    for (const each of open)
      if (services.find(({ name }) => name === each.service)?.update?.state !== each.state) each.until = now;
    for (const service of services) {
      const state = service.update?.state;
      if (!state) continue;
      let update = open.find((each) => each.service === service.name && each.until === undefined);
      if (!update) this.updates.push((update = { service: service.name, state, from: now, delay: delayOf(service) }));
      if (update.renewedAt !== undefined || !/^(updating|rollback_started)$/.test(state)) continue;
      const isLeft = Object.values(swarm!.tasks).some(
        ({ serviceId, upToDate, desiredState }) => serviceId === service.id && !upToDate && desiredState === 'running',
      );
      if (!isLeft) update.renewedAt = now;
    }
    this.updates = this.#trimmed(this.updates, kept.updates);
  }

  #followNodes(view: View): void {
    const { now } = view.clock;
    const latest = new Map(this.silences.map((each) => [each.host, each]));
    for (const { name: host, swarm: membership } of Object.values(view.hosts)) {
      const cause = silenceOf(host, view);
      const last = latest.get(host);
      let open = last?.until === undefined ? last : undefined;
      const isMarked = isDown(membership.nodeId, view.swarm);
      // A node stays down for a moment after its fault has been repaired.
      if (open && (cause === undefined || (cause === 'unknown' && open.cause !== cause))) open.until = now;
      else if (!open && cause && (cause !== 'unknown' || !this.#down.has(host)))
        this.silences.push((open = { host, cause, from: now }));
      if (open && isMarked && open.downAt === undefined && !this.#down.has(host)) open.downAt = now;
      if (isMarked) this.#down.add(host);
      else if (view.swarm?.leader !== undefined) this.#down.delete(host);
    }
    this.silences = this.#trimmed(this.silences, kept.silences);
  }

  #followLeader(view: View): void {
    const { now } = view.clock;
    const last = this.leaderless.at(-1);
    if (last) last.until ??= now;
    if (isLeaderless(view)) this.leaderless.push({ from: now });
    this.leaderless = this.#trimmed(this.leaderless, kept.silences);
  }

  #followVisits(view: View): void {
    const publisher = Object.values(view.swarm?.services ?? {}).find(({ ports }) =>
      ports.some(({ PublishedPort }) => PublishedPort === view.visitors?.port),
    );
    const front = publisher?.name ?? this.visits.at(-1)?.front ?? '';
    const recent = view.visitors?.recent ?? [];
    const last = this.visits.at(-1)?.id ?? -1;
    for (const { id, at, failure, stops } of recent.slice(recent.findLastIndex((each) => each.id <= last) + 1)) {
      const stop = stops.at(-1);
      this.visits.push({
        id,
        at: failure === 'timed out' ? at - visitorPatience : at,
        front,
        taskId: stop && taskAt(view, stop)?.id,
        ...(failure && { failure }),
      });
    }
    if (this.visits.length <= 2 * kept.visits) return;
    this.visits = this.visits.slice(-kept.visits);
    this.since = Math.max(this.since, this.visits[0]!.at);
  }

  /** Once a list is twice as long as it needs to be, forgets the older half, apart from what is still going on. */
  #trimmed<T extends { until?: Micros }>(list: T[], count: number): T[] {
    if (list.length <= 2 * count) return list;
    const isForgotten = ({ until }: T, i: number): boolean => until !== undefined && i < list.length - count;
    this.since = Math.max(this.since, ...list.filter(isForgotten).map(({ until }) => until!));
    return list.filter((each, i) => !isForgotten(each, i));
  }
}

const isLeaderless = (view: View | undefined): boolean => view?.swarm !== undefined && view.swarm.leader === undefined;

/** Whether a successor has to wait for a task to stop. Its end may only be in the same view as that successor. */
const isHoldingSlot = ({ task }: TaskHistory, listed = task, { swarm }: View): boolean =>
  !hasEnded(listed) && !isDown(listed.nodeId, swarm);

/** A container that keeps changing between healthy and unhealthy would otherwise have no limit. */
const mostPhases = 40;

function enter(life: TaskHistory, phase: ReturnType<typeof phaseOf>, now: Micros): void {
  const { phases } = life;
  if (phases.length === 0 && !phase) phases.push({ from: now, is: 'starting' });
  if (!phase) life.until = now;
  else if (phases.push({ from: now, is: phase }) > mostPhases) phases.splice(1, 1);
}

function delayOf({ spec, update }: ServiceView): Micros {
  const config = update?.state.startsWith('rollback') ? spec.RollbackConfig : spec.UpdateConfig;
  return (config?.Delay ?? 0) / 1000;
}
