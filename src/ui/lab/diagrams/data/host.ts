import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { HostPicture, Shape, Badge, Link } from '../../map/model/picture.ts';
import { workloadsOn } from '../../map/model/plain-picture.ts';
import { isUpdating } from '../../map/model/services.ts';
import { isUp, type Workload } from '../../map/model/workloads.ts';
import { isFocused } from '../focus.ts';
import { labelsOf } from '../labels.ts';
import { isStranded, sourceOf, type Stored, anchorOf, storeOf } from './disk.ts';
import {
  isAboutDisks,
  isSame,
  mountsOf,
  type DataScene,
  type Owner,
  type Reference,
  type Words,
  allVariablesOf,
  exposesSecret,
} from './owners.ts';
import type { IconName } from '../../../controls/icons.tsx';

/** What the hosts are drawn from. */
export interface Plan {
  readonly scene: DataScene;
  readonly owner: Owner | undefined;
  /** All that are emphasized. */
  readonly subjects: readonly Owner[];
  /** On all hosts. */
  readonly stored: readonly Stored[];
  /** The tasks whose files are still on their way in the step that is shown. */
  readonly awaiting: readonly string[];
  readonly w: Words;
}

const isSubject = ({ row, id }: Workload, { subjects }: Plan): boolean =>
  subjects.some(({ service, containers }) =>
    service ? row?.serviceId === service.id : containers.some((each) => each.id === id),
  );

const iconOf = ({ kind }: Reference): IconName => (kind === 'secret' ? 'key' : 'file');

/** What runs on a host with what it holds, above the secrets and configs that the host was sent, and its disk. */
export function hostOf(row: HostRow, plan: Plan): HostPicture {
  const workloads = workloadsOn(row, (each) => {
    const holdings = holdingsOf(each, plan);
    const isOwn = isSubject(each, plan);
    const paths = holdings
      .toSorted((a, b) => Number(b.isInFocus ?? 0) - Number(a.isInFocus ?? 0))
      .flatMap(({ path }) => path ?? []);
    return {
      isDimmed: plan.subjects.length > 0 && !isOwn,
      tone: plan.awaiting.includes(each.id) ? 'accent' : undefined,
      badges: badgesOf(holdings),
      note: isOwn ? paths.slice(0, plan.scene.hosts.length > mostRoomy ? 1 : 2).join('\n') : undefined,
      below: isOwn && !each.row ? ownFileOf(each, plan) : [],
    };
  });
  return { tiers: [[workloads]], shelf: [...filesOn(row, plan), ...diskOf(row, plan), ...wantedLabelsOf(row, plan)] };
}

/** Among more hosts, each is too narrow for a second path. */
const mostRoomy = 3;

/** Something that a container has been given, and where it sees that. */
type Holding = Badge & { readonly path?: string; readonly isInFocus?: boolean };

/** One of each kind, whose label tells all that it stands for. */
const badgesOf = (holdings: readonly Holding[]): Badge[] =>
  [...new Map(holdings.map(({ icon, tone }) => [icon, tone]))].map(([icon, tone]) => ({
    icon,
    tone,
    label: holdings.flatMap((each) => (each.icon === icon ? each.label : [])).join(', '),
  }));

/** What is on the disk that a container has mounted. An image's own anonymous volume is beside the point of a secret. */
const mountedBy = ({ container }: Workload, { stored, owner }: Plan) =>
  (isUp(container) ? container!.mounts : []).flatMap((mount) => {
    const item = stored.find(({ host, name }) => host === container!.host && name === sourceOf(mount));
    return item && (item.kind !== 'unnamed' || (item.isOwn && isAboutDisks(owner)))
      ? { item, path: mount.Destination }
      : [];
  });

function holdingsOf(workload: Workload, plan: Plan): Holding[] {
  const { scene, subjects, awaiting, w } = plan;
  const { id, container, row } = workload;
  if (!container || !isUp(container)) return [];
  const own = subjects.find(({ service }) => service && service.id === row?.serviceId);
  const files = (scene.details[container.host]?.files ?? []).filter(
    ({ taskId }) => taskId === id && !awaiting.includes(id),
  );
  const isExposed =
    own && scene.focus.includes(own.subject) && row!.task!.upToDate && allVariablesOf(own).some(exposesSecret);
  const mounted = (name: string, path: string): string => fill(w.mountsNamed, { name, path: code(path) });
  return [
    ...files.map((file): Holding => ({
      icon: iconOf(file),
      path: file.path,
      label: mounted(code(file.name), file.path),
    })),
    ...mountedBy(workload, plan).map(({ item, path }): Holding => ({
      icon: item.kind === 'folder' || item.kind === 'file' ? 'folder' : 'volume',
      path,
      isInFocus: scene.focus.includes(item.name),
      label: mounted(item.kind === 'unnamed' ? w.kinds.unnamed : code(item.name), path),
    })),
    ...mountsOf(own?.service).flatMap(({ Type, Target: path }): Holding[] =>
      Type === 'tmpfs' ? [{ icon: 'chip', path, label: fill(w.inMemory, { path: code(path) }) }] : [],
    ),
    ...(isExposed ? [{ icon: 'eye', tone: 'warn', label: w.exposed } as const] : []),
  ];
}

/** From each of the subject's containers to the volumes and folders that it has mounted. */
export const mountLinksOf = (plan: Plan): Link[] =>
  plan.scene.hosts
    .flatMap(({ workloads }) => workloads)
    .filter((each) => isSubject(each, plan))
    .flatMap((each) =>
      mountedBy(each, plan)
        .filter(({ item }) => item.isOwn)
        .map(({ item }) => ({
          from: each.id,
          to: anchorOf(item),
          colour: each.row && plan.scene.colourOf(each.row.serviceId),
        })),
    );

/** A file that a standalone container has written to its own layer. */
function ownFileOf({ container }: Workload, { scene, w }: Plan): Shape[] {
  const path = isUp(container) ? scene.details[container!.host]?.ownFiles[container!.id] : undefined;
  return path ? [{ is: 'tag', icon: 'file', text: code(path), label: fill(w.layers.own, { path: code(path) }) }] : [];
}

/** The node's labels that keep the subject near its data. */
function wantedLabelsOf({ node }: HostRow, { owner }: Plan): Shape[] {
  const constraints =
    mountsOf(owner?.service).length > 0 ? owner!.service!.spec.TaskTemplate.Placement?.Constraints : [];
  const keys = (constraints ?? []).flatMap((each) => /^node\.labels\.([^\s=!]+)/.exec(each)?.[1] ?? []);
  const labels = Object.fromEntries(Object.entries(node?.labels ?? {}).filter(([key]) => keys.includes(key)));
  return labelsOf({ labels }).map((text) => ({ is: 'tag', icon: 'label', text, tone: 'accent', isOptional: true }));
}

/** Each secret or config that the host has been sent, in the color of the service that has it. */
function filesOn({ name: host, workloads }: HostRow, plan: Plan): Shape[] {
  const { scene, subjects, awaiting, w } = plan;
  const tags = new Map<string, Shape>();
  const files = scene.details[host]?.files ?? [];
  const wanted = subjects.flatMap(({ references }) => references);
  const isAboutConfigs = Object.values(scene.view.swarm?.configs ?? {}).some(({ name }) => scene.focus.includes(name));
  const tagOf = (file: Reference) =>
    ({ is: 'tag', icon: iconOf(file), text: code(file.name), thing: { kind: file.kind, key: file.name } }) as const;
  for (const file of files) {
    const { taskId, kind, name, path, isOverImageFile } = file;
    const user = workloads.find(({ id }) => id === taskId);
    if (!user || awaiting.includes(taskId)) continue;
    if (!isSubject(user, plan)) {
      if (!tags.has(`${kind} ${name}`))
        tags.set(`${kind} ${name}`, { ...tagOf(file), isDimmed: true, isOptional: true });
      continue;
    }
    const isOutgoing = !wanted.some((each) => isSame(each, file));
    const label = fill(isOutgoing ? w.inOldTask : kind === 'secret' ? w.secretInMemory : w.kept.config, {
      name: code(name),
    });
    tags.set(`${kind} ${name}`, { ...tagOf(file), label, tone: isOutgoing ? undefined : 'accent' });
    if (isOverImageFile && isAboutConfigs && !isOutgoing)
      tags.set(`under ${path}`, {
        is: 'tag',
        icon: 'layers',
        text: code(path.replace(/.*\//, '')),
        label: w.imageFile,
        isDashed: true,
        isDimmed: true,
        isOptional: true,
      });
  }
  for (const each of awaitedOn(workloads, files, plan)) {
    const label = fill(w.forNewTask, { name: code(each.name) });
    tags.set(`${each.kind} ${each.name}`, { ...tagOf(each), label, tone: 'accent', isDashed: true });
  }
  return [...tags.values()];
}

/** During an update, what a host's new task will get that its old one doesn't have. */
function awaitedOn(workloads: readonly Workload[], files: readonly Reference[], { subjects }: Plan): Reference[] {
  return subjects
    .filter(({ service }) => {
      const tasks = workloads.flatMap(({ row }) => (row?.task && row.serviceId === service?.id ? row.task : []));
      return service && isUpdating(service) && tasks.some(({ upToDate }) => upToDate);
    })
    .flatMap(({ references }) => references.filter((each) => !files.some((file) => isSame(each, file))));
}

/** Unnamed volumes pile up, so they're only counted, apart from one in use and one that was left behind. */
function diskOf({ name: host, trouble }: HostRow, { scene, owner, stored, w }: Plan): Shape[] {
  const { secrets, configs } = scene.view.swarm ?? {};
  const kept = Object.values({ ...secrets, ...configs });
  // What is in focus and doesn't exist yet may well be a secret.
  const isAwaited = !owner && isFocused(scene) && !stored.some(({ kind }) => kind !== 'unnamed');
  if (trouble !== 'diskLost' && isAwaited) return [];
  if (stored.length === 0 && kept.length > 0) return [];
  const isAboutKept = kept.some(({ name }) => scene.focus.includes(name));
  if (isAboutKept && stored.every(({ kind }) => kind === 'unnamed')) return [];
  const here = stored.filter((item) => item.host === host);
  const unnamed = here.filter(({ kind, isOwn }) => kind === 'unnamed' && isOwn && isAboutDisks(owner));
  const telling = [unnamed.findLast((item) => isStranded(item, stored)), unnamed.find(({ users }) => users.length > 0)];
  const listed = here.filter((item) => item.kind !== 'unnamed' || telling.includes(item));
  const colour = owner?.service && scene.colourOf(owner.service.id);
  const rest = here.length - listed.length;
  const others: Shape = {
    is: 'tag',
    icon: 'volume',
    text: `+${rest}`,
    label: fill(w.unnamedVolumes, { n: rest }),
    isDimmed: true,
    isOptional: true,
  };
  return [
    ...(trouble === 'diskLost' && listed.length === 0
      ? [{ is: 'tag', icon: 'cross', text: w.lostDisk, tone: 'bad' } as const]
      : []),
    ...listed.map((item) => storeOf(item, stored, colour, w)),
    ...(rest > 0 ? [others] : []),
  ];
}
