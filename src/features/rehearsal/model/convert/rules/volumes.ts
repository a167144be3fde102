import type { Mount, Path, Volume } from '../../../../../lab/rules/compose-project.ts';
import { isWithin } from '../../../../../lab/rules/workloads.ts';
import { isInProject, isWindowsPath } from '../folder.ts';
import { append, mapAt, swarmName, type Draft, type Fields, type Plan } from '../plan.ts';
import { escaped } from '../templates.ts';
import { convertBind, isOfHost } from './binds.ts';
import { dataFoldersOf } from './data-folders.ts';
import { decideLooseFiles } from './loose-files.ts';
import { convertPayloads } from './payloads.ts';
import { copied } from './settings.ts';

/** A mount, with its place and the service that declares it. */
interface Placed {
  readonly mount: Mount;
  readonly at: Path;
  readonly owner?: string;
}

/** A service's mounts, with those of `volumes_from`, and with a volume where its data would have none. */
function mountsOf(plan: Plan, owner: string): Placed[] {
  const spec = plan.read.project.services[owner] ?? {};
  const own = (spec.volumes ?? []).map((mount, i) => ({ mount, at: ['services', owner, 'volumes', i], owner }));
  const borrowed = (spec.volumes_from ?? []).flatMap((from) => {
    const [other = '', access] = from.split(':');
    return mountsOf(plan, other).map((each) => ({
      ...each,
      mount: { ...each.mount, ...(access === 'ro' && { read_only: true }) },
    }));
  });
  const all = [...new Map([...borrowed, ...own].map((each) => [each.mount.target, each])).values()];
  const taken = [
    ...all.map(({ mount }) => mount.target ?? ''),
    ...(spec.tmpfs ?? []).map((each) => each.replace(/:.*/, '')),
  ];
  // Before version 18, the image's own volume for `data` covers a mount of the folder above.
  const covers = (path: string, folder: string): boolean =>
    isWithin(path, folder) ||
    (isWithin(folder, path) &&
      !(path === '/var/lib/postgresql' && folder === `${path}/data` && !spec.environment?.['PGDATA']));
  const folders = plan.drafts.get(owner)?.isJob ? [] : dataFoldersOf(plan, spec);
  const bare = folders.filter((target) => !taken.some((path) => covers(path, target)));
  const at = ['services', owner, spec.build ? 'build' : 'image'];
  return [...all, ...bare.map((target): Placed => ({ mount: { type: 'volume', target }, at, owner }))];
}

/** The folder that a volume stands for, if it's only a bind mount with a name. */
const boundFolder = ({ driver_opts: options = {} }: Volume): string | undefined =>
  options['device']?.startsWith('/') && /\bbind\b/.test(options['o'] ?? '') ? options['device'] : undefined;

/** A plugin's volume may well be local too. */
export const isOnNetwork = ({ driver = 'local', driver_opts: options = {} }: Volume): boolean =>
  driver === 'local' && /^(nfs4?|cifs|smb3?|ceph|glusterfs)$/.test(options['type'] ?? '');

function storageOf({ external, driver = 'local', driver_opts: options = {} }: Volume): 'plain' | 'own' | 'unknown' {
  if (external) return 'unknown';
  return driver === 'local' && Object.keys(options).length === 0 ? 'plain' : 'own';
}

/** Notes that the old server has a volume's data, and returns the volume. An unnamed one gets a key and a name. */
function storeOf(plan: Plan, owner: string, { source, target = '' }: Mount): { key: string; volume: Volume } {
  const { volumes } = plan.read.project;
  if (source !== undefined) {
    const volume = volumes[source] ?? { name: `${plan.name}_${source}` };
    const [{ name }, path] = [volume, boundFolder(volume)];
    if (!isOnNetwork(volume))
      plan.work.stores.set(name, path ? { kind: 'path', path } : { kind: 'volume', name, storage: storageOf(volume) });
    return { key: source, volume };
  }
  let key = swarmName(`${owner}${target}`);
  while (Object.hasOwn(volumes, key)) key += '-2';
  const name = `${plan.name}_${key}`;
  plan.work.stores.set(name, { kind: 'unnamed', key, name, service: owner, target });
  return { key, volume: { name } };
}

/** A service that stays with Compose gets a new container too, maybe on a new server. */
export function keepDataOutside(plan: Plan, service: string): void {
  for (const { mount, owner = service } of mountsOf(plan, service)) {
    const { type, source = '' } = mount;
    if (type === 'volume') storeOf(plan, owner, mount);
    else if (type === 'bind' && !isOfHost(plan, source) && !isWindowsPath(source))
      plan.work.stores.set(source, { kind: 'path', path: source });
  }
}

function declare(plan: Plan, key: string, volume: Volume): void {
  const at = ['volumes', key];
  const path = boundFolder(volume);
  const out = copied(
    plan,
    at,
    path ? { ...volume, driver_opts: { ...volume.driver_opts, device: '' } } : volume,
  ) as Fields;
  if (path) mapAt(out, 'driver_opts')['device'] = plan.hostText([...at, 'driver_opts', 'device'], path);
  plan.sections.volumes[key] = volume.external ? { name: out['name'], external: true } : out;
}

function convertVolume(plan: Plan, draft: Draft, { mount, at, owner = draft.name }: Placed): void {
  const { target = '', read_only: isReadOnly = false, volume } = mount;
  const { key, volume: declared } = storeOf(plan, owner, mount);
  const { name } = declared;
  const isShared = isOnNetwork(declared);
  declare(plan, key, declared);
  const written = plan.text([...at, 'target'], target, { occurrence: -1 });
  append(
    draft.out,
    'volumes',
    volume?.nocopy || target.includes(':') || key.length === 1
      ? {
          type: 'volume',
          source: key,
          target: written,
          read_only: isReadOnly,
          volume: { nocopy: volume?.nocopy ?? false },
        }
      : `${key}:${written}${isReadOnly ? ':ro' : ''}`,
  );
  if (volume?.labels) plan.gather('dropped', at, 'volume.labels');
  draft.hasData ||= !isReadOnly;
  if (!isShared) draft.constraints.add(plan.pin);
  const kind = isShared ? 'shared-volume' : mount.source === undefined ? 'unnamed-volume' : 'pinned-volume';
  plan.note(kind, at, { name, target });
}

/** A Linux node has no such path, so the mount becomes a volume or goes. */
function withoutWindowsPath(plan: Plan, draft: Draft, placed: Placed): Placed[] {
  const { type, source = '', target = '' } = placed.mount;
  if (type !== 'bind' || !isWindowsPath(source) || isInProject(plan.folder, plan.read, source)) return [placed];
  const values = { source: source.replace(/^\//, ''), target };
  const choices = ['volume', 'unmounted'] as const;
  const question = { id: `${draft.name}.mount.${target}`, group: 'windows-paths', choices, values };
  const choice = plan.decide('windows-path', placed.at, question, () => [{ aspect: 'files', subject: target }]);
  return choice === 'volume' ? [{ ...placed, mount: { type: 'volume', target } }] : [];
}

function bytes(size: string | undefined): number | undefined {
  const [, digits, unit = ''] = /^(\d+)([kmg]?)$/i.exec(size ?? '') ?? [];
  return digits === undefined ? undefined : Number(digits) * 1024 ** (unit ? 'kmg'.indexOf(unit.toLowerCase()) + 1 : 0);
}

const buildOutput = /[/._](node_modules|vendor|venv|(py)?cache|next|build|target|dist)(\/|_*$)/;

export function convertMounts(plan: Plan, draft: Draft): void {
  const { name, spec, path, out } = draft;
  const inMemory = (target: string, size: number | undefined): void =>
    append(out, 'volumes', { type: 'tmpfs', target: escaped(target), ...(size && { tmpfs: { size } }) });
  const mounts: Placed[] = [...mountsOf(plan, name), ...convertPayloads(plan, draft)].flatMap((each) =>
    // What it borrows is listed under its own name.
    withoutWindowsPath(plan, draft, each.at[1] === name ? each : { ...each, at: [...path, 'volumes_from'] }),
  );
  mounts.push(...decideLooseFiles(plan, draft, mounts));
  if (spec.volumes_from) plan.note('volumes-from', [...path, 'volumes_from']);
  const fromImage = mounts.flatMap(({ mount, at }) =>
    mount.type === 'bind' && convertBind(plan, draft, mount, at) ? mount.target! : [],
  );
  for (const placed of mounts) {
    const { type, source, target = '', tmpfs } = placed.mount;
    const isScratch = fromImage.some(
      (folder) => isWithin(target, folder) && buildOutput.test(target.slice(folder.length)),
    );
    if (type === 'tmpfs') inMemory(target, bytes(tmpfs?.size));
    else if (type === 'volume' && !source && isScratch) {
      append(out, 'volumes', escaped(target));
      plan.gather('scratch-volume', placed.at, target);
    } else if (type === 'volume') convertVolume(plan, draft, placed);
    else if (type === 'npipe' || type === 'cluster') append(out, 'volumes', copied(plan, placed.at, placed.mount));
  }
  for (const entry of spec.tmpfs ?? []) {
    inMemory(entry.replace(/:.*/, ''), bytes(/\bsize=(\w+)/.exec(entry)?.[1]));
    plan.gather('tmpfs', [...path, 'tmpfs'], 'tmpfs');
  }
  if (spec.shm_size && !mounts.some(({ mount }) => mount.target === '/dev/shm')) {
    inMemory('/dev/shm', bytes(spec.shm_size));
    plan.gather('tmpfs', [...path, 'shm_size'], 'shm_size');
  }
}
