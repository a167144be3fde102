import type { DeliveredFile } from '../../../../lab/details/data.ts';
import type { TaskView } from '../../../../lab/index.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { FastEvent } from '../../map/model/picture.ts';
import { isFocused, nothingInFocus } from '../focus.ts';
import { isFresh, isStranded, isSuccessor, type Stored } from './disk.ts';
import {
  isAboutDisks,
  isSame,
  mountsOf,
  onlyVariablesOf,
  referencesOf,
  type DataScene,
  type Owner,
  type Words,
} from './owners.ts';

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

/** The task before this one in its slot, if that was on another node. */
function formerOf(task: TaskView, { view }: DataScene): TaskView | undefined {
  const [former] = Object.values(view.swarm!.tasks)
    .filter(
      ({ serviceId, slot, createdAt }) =>
        serviceId === task.serviceId && slot === task.slot && createdAt < task.createdAt,
    )
    .sort((a, b) => b.createdAt - a.createdAt);
  return task.slot > 0 && former?.nodeId && former.nodeId !== task.nodeId ? former : undefined;
}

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

  const isNews = (owner.service?.update?.completedAt ?? Infinity) >= (scene.since ?? 0);
  const rotation = newest && isNews && rotationOf(owner, deliveries, w);
  if (rotation) return rotation;
  const spare = aboutSpare(owner, scene, w);
  if (spare) return spare;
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
  if (newest && !isVolumeFocused && formerOf(newest.task, scene))
    return fill(left ? says.followedAlone[newest.kind] : says.followed[newest.kind], {
      service,
      host: code(newest.host),
    });
  if (left?.kind === 'unnamed') return fill(says.leftUnnamed, { service });
  if (left && successor) {
    const values = { name: code(left.name), host: code(left.host), other: code(successor.host) };
    return fill(
      successor.content!.count === 0 ? says.leftForEmpty : isFresh(successor, stored) ? says.leftForNew : says.left,
      values,
    );
  }
  // A drill is about the orders, not about the password.
  const usage = (drill ? undefined : aboutReuse(owner, own, scene, w)) ?? usageOf(own, w);
  if (newest && (drill || isVolumeFocused) && usage) return usage;
  if (newest) {
    const n = new Set(deliveries.filter((each) => isSame(each, newest)).map(({ host }) => host)).size;
    // Another service may use it too.
    const holders = Object.values(scene.details).filter(({ files }) => files.some((each) => isSame(each, newest)));
    return fill(n > 1 ? says.sentToMany : holders.length > 1 ? says.sentAlso : says.sentToOne, {
      name: code(newest.name),
      host: code(newest.host),
      service,
      n,
    });
  }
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

/** A secret or config in focus that the service doesn't use: one that it has given up, or hasn't been given. */
function aboutSpare(owner: Owner, { view, focus, details }: DataScene, { says }: Words): string | undefined {
  const { secrets = {}, configs = {} } = view.swarm ?? {};
  const isKept = (name: string): boolean =>
    Object.values({ ...secrets, ...configs }).some((each) => each.name === name);
  const isUsed = (name: string): boolean =>
    [...owner.references, ...Object.values(details).flatMap(({ files }) => files)].some((each) => each.name === name);
  const given = referencesOf(owner.service?.previousSpec).find(({ name }) => focus.includes(name) && !isUsed(name));
  if (given) return fill(isKept(given.name) ? says.givenUp : says.removed, { name: code(given.name) });
  const secret = Object.values(secrets).find(({ name }) => focus.includes(name));
  return secret && onlyVariablesOf(owner).length > 0
    ? fill(says.variablesOrSecret, { service: code(owner.subject), name: code(secret.name) })
    : undefined;
}

/** Whether the latest update has put one secret or config in the place of another. */
function rotationOf(
  { service, references }: Owner,
  deliveries: readonly Delivery[],
  { says }: Words,
): string | undefined {
  const before = referencesOf(service!.previousSpec);
  const old = before.find((each) => !references.some((other) => isSame(each, other)));
  const next = references.find((each) => each.kind === old?.kind && !before.some((other) => isSame(each, other)));
  if (!old || !next) return undefined;
  const values = { old: code(old.name), name: code(next.name), service: code(service!.name) };
  return fill(deliveries.some((each) => isSame(each, old)) ? says.rotating : says.rotated, values);
}

/** A task of this step that has found the files of an earlier one in its volume. */
function aboutReuse(
  { service }: Owner,
  own: readonly Stored[],
  { view, since = Infinity }: DataScene,
  { says }: Words,
): string | undefined {
  const [volume, ...others] = own.filter(({ kind, users }) => kind === 'volume' && users.length > 0);
  const [newest, former] = Object.values(view.swarm?.tasks ?? {})
    .filter(({ serviceId, containerId }) => serviceId === service?.id && containerId)
    .sort((a, b) => b.createdAt - a.createdAt);
  if (!volume || others.length > 0 || !newest || !former || newest.createdAt < since) return undefined;
  const isReused = former.state !== 'running' && volume.createdAt! < newest.createdAt;
  return isReused && volume.content!.count > 0
    ? fill(says.reused, { service: code(service!.name), name: code(volume.name), host: code(volume.host) })
    : undefined;
}

function usageOf(own: readonly Stored[], { says }: Words): string | undefined {
  const used = own.filter(({ users }) => users.length > 0);
  const item = used.find(({ kind }) => kind === 'volume') ?? used[0];
  if (!item) return own.some(({ kind }) => kind === 'remote') ? says.remote : own.length > 0 ? says.unused : undefined;
  const n = used.filter(({ name }) => name === item.name).length;
  const values = { name: code(item.name), host: code(item.host), n };
  const folder = used.find(({ kind }) => kind === 'folder');
  if (item.kind === 'volume' && folder && n === 1)
    return fill(says.volumeAndFolder, { ...values, path: code(folder.name) });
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
