import type { Content } from '../../../../lab/details/data.ts';
import type { ContainerView } from '../../../../lab/index.ts';
import { fill } from '../../../words/index.ts';
import { code } from '../../map/model/code.ts';
import type { HostRow } from '../../map/model/hosts.ts';
import type { Shape } from '../../map/model/picture.ts';
import { mountsOf, type DataScene, type Owner, type Words } from './owners.ts';

/** A volume or a bound path of one host. */
export interface Stored {
  readonly host: string;
  readonly kind: 'volume' | 'unnamed' | 'remote' | 'folder' | 'file' | 'missing';
  readonly name: string;
  readonly content: Content | undefined;
  /** For a volume. */
  readonly createdAt?: number;
  /** Whether the owner has, or has had, a mount of this name. */
  readonly isOwn: boolean;
  /** Whether it went with its host's disk. `content` is then what it used to hold. */
  readonly isLost: boolean;
  /** Whether a task of the owner is about to start on its host. */
  readonly isAwaited: boolean;
  /** The running containers that have mounted it. */
  readonly users: readonly ContainerView[];
}

export const sourceOf = ({ Name, Source }: ContainerView['mounts'][number]): string => Name ?? Source;

/** What is on a host's disk. */
export function storedOn(
  { name: host, tasks, workloads, trouble }: HostRow,
  owner: Owner | undefined,
  { view, details, focus }: DataScene,
): Stored[] {
  const { volumes = [], paths = {} } = details[host] ?? {};
  const running = Object.values(view.containers).filter((each) => each.host === host && each.state === 'running');
  const mounted = owner?.containers.flatMap(({ mounts }) => mounts) ?? [];
  const declared = mountsOf(owner?.service);
  const own = new Set([...focus, ...declared.map(({ Source }) => Source), ...mounted.map(sourceOf)]);
  const item = (kind: Stored['kind'], name: string, content?: Content): Stored => ({
    host,
    kind,
    name,
    content,
    isOwn: own.has(name),
    isLost: trouble === 'diskLost' && kind !== 'remote' && kind !== 'missing',
    isAwaited: workloads.some(({ look, row }) => look === 'pending' && row?.serviceId === owner?.service?.id),
    users: running.filter(({ mounts }) => mounts.some((mount) => sourceOf(mount) === name)),
  });
  const wasTried = tasks.some(({ serviceId, task }) => serviceId === owner?.service?.id && task!.upToDate);
  const bound = [...declared, ...mounted].flatMap(({ Type, Source }) => (Type === 'bind' && Source ? Source : []));
  return [
    ...volumes.map(({ name, createdAt, isAnonymous, remote, content }) =>
      remote ? item('remote', name) : { ...item(isAnonymous ? 'unnamed' : 'volume', name, content), createdAt },
    ),
    ...[...new Set(bound)].flatMap((path) => {
      const found = paths[path];
      if (found) return found === 'file' ? item('file', path) : item('folder', path, found);
      // A path that is a template isn't known before a task has filled it in.
      return wasTried && !path.includes('{{') && declared.some(({ Source }) => Source === path)
        ? item('missing', path)
        : [];
    }),
  ];
}

/** Whether its files are out of the owner's reach, because the owner now uses another volume in its place. */
export const isLeftBehind = (item: Stored, all: readonly Stored[]): boolean =>
  item.isOwn && !item.isAwaited && item.users.length === 0 && all.some((other) => isSuccessor(other, item));

/** Whether it was left behind with files in it, or lost with them. */
export const isStranded = (item: Stored, all: readonly Stored[]): boolean =>
  isLeftBehind(item, all) && (item.isLost || item.content!.count > 0);

export const isSuccessor = (other: Stored, { kind, name }: Stored): boolean =>
  other.isOwn &&
  other.users.length > 0 &&
  other.kind === kind &&
  (kind === 'unnamed' || (kind === 'volume' && other.name === name));

/** Whether it was created in place of one that stayed behind. Whatever it holds was then written since. */
export const isFresh = (item: Stored, all: readonly Stored[]): boolean =>
  all.some((old) => isLeftBehind(old, all) && isSuccessor(item, old) && old.createdAt! < item.createdAt!);

export const anchorOf = ({ host, name }: Pick<Stored, 'host' | 'name'>): string => `${host} ${name}`;

export function storeOf(item: Stored, all: readonly Stored[], colour: number | undefined, w: Words): Shape {
  const { host, kind, name, content, users, isOwn, isLost } = item;
  const isLeft = isLeftBehind(item, all);
  const isIdle = users.length === 0 && (kind === 'volume' || kind === 'unnamed');
  const holds = content ? [holdingsOf(content, w)] : kind === 'missing' || kind === 'remote' ? [w.notes[kind]] : [];
  const notes =
    isFresh(item, all) && content!.count > 0
      ? [w.notes.fresh]
      : [...(isIdle ? [isLeft ? w.notes.left : w.notes.unused] : []), ...holds];
  const title = fill(w.kinds[kind], { name: code(name) });
  const common = {
    id: anchorOf(item),
    thing:
      kind === 'volume' || kind === 'unnamed' || kind === 'remote'
        ? ({ kind: 'volume', key: name, host } as const)
        : undefined,
    text: code(kind === 'unnamed' ? `${name.slice(0, 6)}…` : name),
    label: [title, ...(isLost ? [w.notes.lost] : notes)].join(', '),
    isDimmed: !isOwn && all.some((other) => other.isOwn),
    isDashed: users.length === 0,
    tone: isLost || kind === 'missing' ? 'bad' : isStranded(item, all) ? 'warn' : undefined,
    colour: isOwn && users.length > 0 ? colour : undefined,
  } as const;
  if (kind === 'file' || kind === 'missing') return { ...common, is: 'tag', icon: kind === 'file' ? 'file' : 'cross' };
  const state = isLost ? w.notes.lost : isLeft ? w.notes.left : isFresh(item, all) ? w.notes.new : undefined;
  const contents =
    content?.count === 1 ? code(content.first!) : content?.count === 0 || kind === 'remote' ? holds[0] : undefined;
  return {
    ...common,
    is: 'store',
    icon: kind === 'folder' ? 'folder' : 'volume',
    files: content?.count ?? 0,
    note: state ?? contents,
  };
}

function holdingsOf({ first, count }: Content, w: Words): string {
  if (first === undefined) return w.empty;
  return count === 1 ? fill(w.holds, { name: code(first) }) : fill(w.holdsMany, { n: count });
}
