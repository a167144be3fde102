import type { ContainerView } from '../../../../lab/index.ts';
import { fill } from '../../../words/index.ts';
import { hexagonsOf, tallyOf } from '../../map/model/brief.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { Link, Shape } from '../../map/model/picture.ts';
import type { TaskRow } from '../../map/model/tasks.ts';
import { anchorOf, isStranded, isSuccessor, sourceOf, tagOf, tail, type Stored } from './disk.ts';
import { mountsOf, type DataScene, type Owner, type Words } from './owners.ts';
import { formerOf, type Delivery } from './story.ts';

/** What the hosts are drawn from. */
export interface Plan {
  readonly scene: DataScene;
  readonly owner: Owner | undefined;
  /** On all hosts. */
  readonly stored: readonly Stored[];
  /** Those that have arrived by the step that is shown. */
  readonly deliveries: readonly Delivery[];
  readonly hasStore: boolean;
  readonly hasDisks: boolean;
  readonly isNarrow: boolean;
  /** Whether the store and the disks leave only one line for a task's secrets and configs. */
  readonly isCrowded: boolean;
  readonly w: Words;
}

const quiet = (text: string): Shape => ({ is: 'text', text, tone: 'quiet' });

/** The shapes above a host's disk and on it, and the link from a mount to what it mounts. */
export function hostOf(row: HostRow, plan: Plan): { tiers: Shape[][]; links: Link[] } {
  const { scene, owner, stored, hasStore, hasDisks, isNarrow } = plan;
  const colour = owner?.service && scene.colourOf(owner.service.id);
  const here = stored.filter(({ host }) => host === row.name);
  const items = itemsThatFit(here, plan);
  const running = owner?.containers.filter(({ host, state }) => host === row.name && state === 'running') ?? [];
  const mounts = hasDisks && !(hasStore && plan.isCrowded) ? mountLines(running, items, plan) : [];
  const top = owner?.service
    ? [...tasksOf(row, owner.service.id, plan), ...fileTags(row, plan), ...mounts]
    : [...running.slice(0, isNarrow ? 1 : 2).flatMap((each) => standaloneOf(each, plan)), ...fileTags(row, plan)];
  // Any other link would run through a line or a volume.
  const to = items[0] && anchorOf(items[0]);
  const isLinked = to !== undefined && !isNarrow && top.at(-1)?.id === `mount ${to}`;
  return {
    tiers: hasDisks ? [top, diskOf(row, items, here.length - items.length, colour, plan)] : [top],
    links: isLinked ? [{ from: `mount ${to}`, to, colour, isArrow: true }] : [],
  };
}

/** The part of a disk that is drawn, in its usual order. Whatever shows a fault is the last to be left out. */
function itemsThatFit(here: readonly Stored[], { owner, stored, hasStore, isNarrow }: Plan): Stored[] {
  const listed = here.filter(({ isOwn, kind }) => isOwn || (kind !== 'unnamed' && !isNarrow) || !owner);
  const stranded = stored.filter((item) => isStranded(item, stored));
  const telling = [
    ...listed.filter(({ kind }) => kind === 'missing'),
    ...listed.filter((item) => stranded.includes(item)).slice(0, 1),
    ...listed.filter((item) => stranded.some((old) => isSuccessor(item, old))),
  ];
  const kept = [...new Set([...telling, ...listed])].slice(0, hasStore ? 1 : 2);
  return listed.filter((item) => kept.includes(item));
}

function diskOf(
  row: HostRow,
  items: readonly Stored[],
  unlisted: number,
  colour: number | undefined,
  plan: Plan,
): Shape[] {
  const { stored, isNarrow, hasStore, w } = plan;
  const more =
    unlisted > 0 && items.length > 0 ? [quiet(isNarrow ? `+${unlisted}` : fill(w.more, { n: unlisted }))] : [];
  const isLost = row.trouble === 'diskLost';
  const title: Shape = isLost
    ? { is: 'text', text: w.lostDisk, tone: 'bad', isBold: true }
    : { is: 'text', text: w.disk };
  const shapes: Shape[] = [
    { is: 'row', spread: true, shapes: [title, ...more] },
    ...items.map((item) => tagOf(item, stored, { colour, isNarrow, isLow: isNarrow && hasStore }, w)),
    ...(items.length === 0 && !isLost
      ? [quiet(unlisted > 0 ? fill(w.otherVolumes, { n: unlisted }) : w.noVolumes)]
      : []),
  ];
  return isNarrow ? shapes : [{ is: 'column', tone: 'quiet', shapes }];
}

/** A service's tasks, or else one that has been rejected here or has moved away. */
function tasksOf(row: HostRow, serviceId: string, { scene, isNarrow, hasStore }: Plan): Shape[] {
  const own = ({ tasks }: HostRow): TaskRow[] => tasks.filter((task) => task.serviceId === serviceId);
  const isPresent = ({ look, glyph }: TaskRow): boolean => look !== 'past' || glyph === 'stopping';
  const present = own(row).filter(isPresent);
  if (present.length > 1) {
    const hexagons = hexagonsOf(present, 3);
    return [isNarrow ? hexagons : { is: 'row', shapes: [hexagons, { is: 'text', text: tallyOf(present, 1) }] }];
  }
  const moved = scene.hosts
    .flatMap(own)
    .filter(isPresent)
    .map(({ task }) => formerOf(task!, scene)?.id);
  const former = own(row).find(({ id, glyph, task }) => moved.includes(id) || (glyph === 'rejected' && task!.upToDate));
  const task = present[0] ?? (former && { ...former, foldsAt: Infinity });
  if (!task) return [];
  const isCramped = scene.hosts.length > 6 || (isNarrow && hasStore && task.name.length > 10);
  return [{ is: 'tasks', tasks: [task], size: isCramped ? 'small' : 'medium' }];
}

function standaloneOf(container: ContainerView, plan: Plan): Shape[] {
  const mounted = plan.stored.filter(({ users }) => users.includes(container));
  return [
    { is: 'containers', containers: [container] },
    ...mountLines([container], mounted.slice(0, 1), plan).map((line) => ({ ...line, id: undefined })),
  ];
}

function fileTags({ name: host, node }: HostRow, plan: Plan): Shape[] {
  const { scene, hasStore, hasDisks, isNarrow, isCrowded, deliveries, owner, w } = plan;
  if (!hasStore || !node) return [];
  const here = deliveries.filter((each) => each.host === host);
  const files = here.filter(
    (file, i) => i === here.findIndex(({ name, path }) => name === file.name && path === file.path),
  );
  if (files.length === 0) {
    const isOthers = ({ taskId }: { taskId: string }): boolean =>
      scene.view.swarm?.tasks[taskId]?.serviceId !== owner?.service?.id;
    return hasDisks ? [] : [quiet(scene.details[host]?.files.some(isOthers) ? w.othersFiles : w.noFiles)];
  }
  const shown = files.slice(0, hasDisks ? 1 : isNarrow ? 2 : 3);
  return shown.map(({ kind, name, path }, i): Shape => {
    const icon = kind === 'secret' ? 'key' : 'file';
    const more = i === shown.length - 1 && files.length > shown.length ? ` +${files.length - shown.length}` : '';
    const named = (letters: number): string => code(tail(name, letters - more.length)) + more;
    return isCrowded
      ? { is: 'text', icon, tone: 'accent', text: named(isNarrow ? 14 : 28) }
      : { is: 'tag', icon, tone: 'accent', text: named(isNarrow ? 12 : 26), note: tail(path, isNarrow ? 13 : 32) };
  });
}

/** A directory in memory, and where the containers see what is drawn on the disk, its first item last. */
function mountLines(running: readonly ContainerView[], items: readonly Stored[], plan: Plan): Shape[] {
  const { owner, hasStore, isNarrow, w } = plan;
  const points = running.flatMap(({ mounts }) => mounts);
  const lines = items.flatMap((item): Shape[] => {
    const point = points.find((mount) => sourceOf(mount) === item.name);
    if (!point) return [];
    const isNamed = !isNarrow && item.kind !== 'unnamed' && item.name.length + point.Destination.length <= 24;
    const values = { path: code(tail(point.Destination, isNarrow ? 16 : 22)), name: code(item.name) };
    return [{ is: 'text', id: `mount ${anchorOf(item)}`, text: fill(isNamed ? w.mountsNamed : w.mounts, values) }];
  });
  const inMemory = mountsOf(owner?.service)
    .filter(({ Type }) => Type === 'tmpfs' && running.length > 0)
    .map(({ Target }): Shape => ({ is: 'text', text: fill(w.inMemory, { path: code(tail(Target, 14)) }) }));
  return [...lines, ...inMemory].slice(0, hasStore || isNarrow ? 1 : 2).reverse();
}
