import type { DeliveredFile } from '../../../../lab/details/data.ts';
import type { TaskView } from '../../../../lab/index.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { FastEvent } from '../../map/model/picture.ts';
import { isFocused, nothingInFocus } from '../focus.ts';
import { isFresh, isStranded, isSuccessor, type Stored } from './disk.ts';
import { isAboutDisks, isSame, mountsOf, onlyVariablesOf, type DataScene, type Owner, type Words } from './owners.ts';

export interface Delivery extends DeliveredFile {
  readonly host: string;
  readonly task: TaskView;
}

/** The owner's secrets and configs in its running tasks, those of the newest task first. */
export const deliveriesOf = (owner: Owner | undefined, { view, details }: DataScene): Delivery[] =>
  Object.entries(details)
    .flatMap(([host, { files }]) =>
      files.flatMap((file) => {
        const task = view.swarm?.tasks[file.taskId];
        return task && task.serviceId === owner?.service?.id ? { ...file, host, task } : [];
      }),
    )
    .sort((a, b) => b.task.createdAt - a.task.createdAt);

export function sentenceOf(owner: Owner | undefined, stored: readonly Stored[], scene: DataScene, w: Words): string {
  const { says } = w;
  const { secrets = {}, configs = {} } = scene.view.swarm ?? {};
  if (!owner) {
    const names = [...Object.values({ ...secrets, ...configs }), ...stored].map(({ name }) => name);
    if (isFocused(scene) && !scene.focus.some((name) => names.includes(name))) return nothingInFocus(scene);
    if (stored.some(({ isOwn }) => isOwn)) return says.unused;
    if (Object.keys({ ...secrets, ...configs }).length > 0) return says.storedOnly;
    return stored.length > 0 ? says.unused : says.nothing;
  }
  const service = code(owner.subject);
  const deliveries = deliveriesOf(owner, scene);
  const [newest] = deliveries;
  // The sentence only speaks of what is drawn.
  const own = stored.filter(({ isOwn, kind }) => isOwn && (kind !== 'unnamed' || isAboutDisks(owner)));
  const missing = own.filter(({ kind }) => kind === 'missing');
  if (missing[0])
    return fill(says.missing, { path: code(missing[0].name), n: new Set(missing.map(({ host }) => host)).size });

  const left = own.find((item) => isStranded(item, stored));
  const successor = left && stored.find((other) => isSuccessor(other, left));
  const { drill } = scene.view;
  // Until the orders have been listed since the move, the drill's figures are those from before.
  const isListed = drill?.end ? !drill.end.failure : drill?.lostDisks && !drill.isOutOfReach;
  if (successor && isListed && drill!.isOldestLost === false)
    return fill(says.restored, { name: code(successor.name), other: code(successor.host) });
  const lost = own.find(({ isLost }) => isLost);
  if (lost) {
    const host = code(lost.host);
    const fresh = own.find((other) => other.kind === 'volume' && isSuccessor(other, lost) && isFresh(other, stored));
    return fresh
      ? fill(says.lostForNew, { host, name: code(fresh.name), other: code(fresh.host) })
      : fill(says.lost, { host, service });
  }
  const isVolumeFocused = own.some(({ name }) => scene.focus.includes(name));
  if (left?.kind === 'unnamed') return fill(says.leftUnnamed, { service });
  if (left && successor) {
    const values = { name: code(left.name), host: code(left.host), other: code(successor.host) };
    return fill(isFresh(successor, stored) ? says.leftForNew : says.left, values);
  }
  const usage = usageOf(own, w);
  // A drill is about the orders, not about the password.
  if (newest && (drill || isVolumeFocused) && usage) return usage;
  if (newest) {
    const n = new Set(deliveries.filter((each) => isSame(each, newest)).map(({ host }) => host)).size;
    return fill(n > 1 ? says.sentToMany : says.sentToOne, {
      name: code(newest.name),
      host: code(newest.host),
      service,
      n,
    });
  }
  // Each volume that it has left would otherwise pass for the one that matters.
  const failure = Object.values(scene.view.swarm?.tasks ?? {})
    .filter(
      ({ serviceId, state }) => serviceId === owner.service?.id && /^(running|failed|shutdown|complete)$/.test(state),
    )
    .sort((a, b) => a.createdAt - b.createdAt)
    .at(-1);
  if (failure?.state === 'failed' && own.length > 1 && own.every(({ users }) => users.length === 0))
    return fill(says.failing, { service, host: code(scene.view.swarm!.nodes[failure.nodeId]?.hostname ?? '') });
  // A replacement has its new volume before it starts.
  const [idle] = own.filter(({ kind }) => kind === 'volume').sort((a, b) => a.createdAt! - b.createdAt!);
  const isFirstStart = Object.values(scene.view.swarm?.tasks ?? {}).every(
    ({ serviceId, state }) =>
      serviceId !== owner.service?.id || /^(new|pending|assigned|accepted|preparing|ready|starting)$/.test(state),
  );
  if (
    idle &&
    owner.service &&
    (!isFirstStart || idle.content!.count > 0) &&
    own.every(({ users }) => users.length === 0)
  ) {
    const text = scene.view.hosts[idle.host]?.powered ? says.notRunning : says.outOfReach;
    return fill(text, { service, name: code(idle.name), host: code(idle.host) });
  }
  if (owner.references.length > 0) return fill(says.notSent, { service });
  if (owner.service?.running === 0 && mountsOf(owner.service).length > 0) return fill(says.notStarted, { service });
  return usage ?? fill(onlyVariablesOf(owner).length > 0 ? says.onlyVariables : says.noData, { service });
}

function usageOf(own: readonly Stored[], { says }: Words): string | undefined {
  const used = own.filter(({ users }) => users.length > 0);
  const item = used.find(({ kind }) => kind === 'volume') ?? used[0];
  if (!item) return own.some(({ kind }) => kind === 'remote') ? says.remote : own.length > 0 ? says.unused : undefined;
  const n = used.filter(({ name }) => name === item.name).length;
  const values = { name: code(item.name), host: code(item.host), n };
  if (item.kind === 'volume') return fill(n > 1 ? says.volumes : says.volume, values);
  return fill(item.kind === 'unnamed' ? says.unnamed : says.bound, values);
}

/** The latest delivery, in three steps: a task gets a node, the manager sends its files there, and they're mounted. */
export function eventOf([newest]: readonly Delivery[], { event }: Words): FastEvent | undefined {
  if (!newest) return undefined;
  const { task, kind, name, path, host } = newest;
  const values = { service: code(task.serviceName), name: code(name), path: code(path), host: code(host) };
  const steps = [event.assigned, event.sent, event.mounted[kind]].map((words) => fill(words, values));
  return { id: `delivery ${task.serviceId} ${task.createdAt}`, at: task.since, steps };
}
