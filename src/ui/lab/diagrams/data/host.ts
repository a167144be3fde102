import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { HostPicture, Shape } from '../../map/model/picture.ts';
import { workloadsOn } from '../../map/model/plain-picture.ts';
import { isUpdating } from '../../map/model/services.ts';
import { isUp, type Workload } from '../../map/model/workloads.ts';
import { isFocused } from '../focus.ts';
import { labelsOf } from '../labels.ts';
import { isStranded, sourceOf, tagOf, type Stored } from './disk.ts';
import { isAboutDisks, isSame, mountsOf, type DataScene, type Owner, type Reference, type Words } from './owners.ts';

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

/** What runs on a host, the secrets and configs that it was sent, and its disk. */
export function hostOf(row: HostRow, plan: Plan): HostPicture {
  const workloads = workloadsOn(row, (each) => ({
    isDimmed: plan.subjects.length > 0 && !isSubject(each, plan),
    tone: plan.awaiting.includes(each.id) ? 'accent' : undefined,
    below: isSubject(each, plan) && !each.row ? layersOf(each, plan) : [],
  }));
  return {
    tiers: [
      [workloads, ...wantedLabelsOf(row, plan)],
      [...filesOn(row, plan), ...mountsOn(row, plan)],
      diskOf(row, plan),
    ],
    isTerse: true,
  };
}

/** Where a standalone container's files are: in its mounts, or in its own layer. */
function layersOf({ container }: Workload, { scene, w }: Plan): Shape[] {
  if (!container || !isUp(container)) return [];
  const mounts = container.mounts.map(({ Type, Name = '', Source, Destination }) =>
    fill(w.layers[Type === 'bind' ? 'bind' : 'volume'], {
      path: code(Destination),
      name: code(Type === 'bind' ? Source : Name.replace(/^([\da-f]{6})[\da-f]{58}$/, '$1…')),
    }),
  );
  const own = scene.details[container.host]?.ownFiles[container.id];
  return [
    ...mounts.map((text): Shape => ({ is: 'text', text, tone: 'accent' })),
    ...(own ? [{ is: 'text', text: fill(w.layers.own, { path: code(own) }), tone: 'warn' } as const] : []),
  ];
}

/** The node's labels that keep the subject near its data. */
function wantedLabelsOf({ node }: HostRow, { owner }: Plan): Shape[] {
  const constraints =
    mountsOf(owner?.service).length > 0 ? owner!.service!.spec.TaskTemplate.Placement?.Constraints : [];
  const keys = (constraints ?? []).flatMap((each) => /^node\.labels\.([^\s=!]+)/.exec(each)?.[1] ?? []);
  const labels = Object.fromEntries(Object.entries(node?.labels ?? {}).filter(([key]) => keys.includes(key)));
  return labelsOf({ labels }).map((text) => ({ is: 'text', icon: 'flag', text, tone: 'accent', isOptional: true }));
}

/** Each secret or config once, with its paths, in the color of the service that has it. */
function filesOn({ name: host, node, workloads }: HostRow, plan: Plan): Shape[] {
  const { scene, subjects, awaiting, w } = plan;
  const tags = new Map<string, Shape>();
  const files = scene.details[host]?.files ?? [];
  const wanted = subjects.flatMap(({ references }) => references);
  const isAboutConfigs = Object.values(scene.view.swarm?.configs ?? {}).some(({ name }) => scene.focus.includes(name));
  for (const { taskId, kind, name, isOverImageFile } of files) {
    const user = workloads.find(({ id }) => id === taskId);
    if (!user || awaiting.includes(taskId)) continue;
    const tag = { is: 'tag', icon: kind === 'secret' ? 'key' : 'file', text: code(name) } as const;
    if (!isSubject(user, plan)) tags.set(`${kind} ${name}`, { ...tag, isDimmed: true, isOptional: true });
    else {
      const paths = files.flatMap((each) =>
        each.taskId === taskId && each.kind === kind && each.name === name ? each.path : [],
      );
      const note = paths.join('\n');
      const isOutgoing = !wanted.some((each) => isSame(each, { kind, name }));
      const wording = isOutgoing ? w.inOldTask : kind === 'secret' ? w.secretInMemory : '{name}';
      const text = fill(wording, { name: tag.text });
      tags.set(`${user.owner} ${name} ${note}`, { ...tag, text, note, colour: scene.colourOf(user.row!.serviceId) });
      if (isOverImageFile && isAboutConfigs && !isOutgoing)
        tags.set(`under ${note}`, { is: 'tag', icon: 'file', text: w.imageFile, isDashed: true, isOptional: true });
    }
  }
  for (const each of awaitedOn(workloads, files, plan))
    tags.set(`next ${each.kind} ${each.name}`, {
      is: 'tag',
      icon: each.kind === 'secret' ? 'key' : 'file',
      text: fill(w.forNewTask, { name: code(each.name) }),
      tone: 'accent',
      isDashed: true,
    });
  if (tags.size > 0) return [{ is: 'row', shapes: [...tags.values()] }];
  const kind = wanted[0]?.kind;
  // A replay may be hiding a file that the host already has.
  return node && kind && workloads.length > 0 && files.length === 0 && !workloads.some((each) => isSubject(each, plan))
    ? [{ is: 'text', text: w.none[kind], tone: 'quiet', isOptional: true }]
    : [];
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

/** Where the subject's tasks see what is on the disk, and their directories in memory. */
function mountsOn({ name: host }: HostRow, { owner, stored, w }: Plan): Shape[] {
  const running = owner?.service ? owner.containers.filter((each) => each.host === host && isUp(each)) : [];
  const named = running
    .flatMap(({ mounts }) => mounts)
    .flatMap((mount) => {
      const item = stored.find((each) => each.host === host && each.name === sourceOf(mount));
      if (!item || (item.kind === 'unnamed' && !isAboutDisks(owner))) return [];
      return fill(w.mountsNamed, {
        name: item.kind === 'unnamed' ? w.kinds.unnamed : code(item.name),
        path: code(mount.Destination),
      });
    });
  const inMemory = mountsOf(owner?.service)
    .filter(({ Type }) => Type === 'tmpfs' && running.length > 0)
    .map(({ Target }) => fill(w.inMemory, { path: code(Target) }));
  return [...new Set([...inMemory, ...named])].map((text) => ({ is: 'text', text, isOptional: true }));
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
  const shapes: (Shape | false)[] = [
    trouble === 'diskLost'
      ? { is: 'text', text: w.lostDisk, tone: 'bad', isBold: true }
      : { is: 'text', text: w.disk, isOptional: true },
    ...listed.map((item) => tagOf(item, stored, colour, w)),
    rest > 0 && { is: 'text', text: fill(w.unnamedVolumes, { n: rest }), tone: 'quiet' },
    here.length === 0 && trouble !== 'diskLost' && { is: 'text', text: w.noVolumes, tone: 'quiet' },
  ];
  const isOptional = listed.length === 0 && trouble !== 'diskLost';
  return [{ is: 'row', tone: 'quiet', isOptional, shapes: shapes.filter((shape) => shape !== false) }];
}
