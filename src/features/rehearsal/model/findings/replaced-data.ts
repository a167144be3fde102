import { say } from '../../../../lessons/model/text.ts';
import type { ServiceState } from '../observations.ts';
import { isUnnamed } from '../stack-view.ts';
import {
  at,
  contentFor,
  hasChanged,
  servicesIn,
  whenDeployed,
  type Context,
  type Draft,
  type Rule,
} from './context.ts';
import {
  addsDatabase,
  dataFoldersOf,
  dataMountsOf,
  isDatabaseServer,
  isWithin,
  keepsDataElsewhere,
} from './databases.ts';
import { isCache, seemsValuable, storesData } from './services.ts';
import { isPlain } from '../../../../lab/guards.ts';

/* Findings about a change after which a service no longer has the data of the running version to itself. */

/** Whether a database writes to a folder that has only the new anonymous volume of its image. */
const startsEmptyAt = (context: Context, service: string, folder: string): boolean =>
  storesData(context, service) &&
  context.facts.unnamedVolumes.some((each) => each.service === service && each.path === folder) &&
  !keepsDataElsewhere(contentFor(context, service), folder);

/** Whether a part of a mount's source is missing. Then it isn't the folder that the user has prepared. */
const hasEmptyVariable = ({ empty = [] }: Context, service: string, target: string): boolean =>
  empty.some(({ path, text, parent }) => {
    if (path[1] !== service || path[2] !== 'volumes') return false;
    const parts = isPlain(parent) ? [path.at(-1) === 'source' && parent['target']] : text.split(':');
    return parts.some((part) => typeof part === 'string' && isSamePath(part, target));
  });

const isSamePath = (a = '', b = ''): boolean => a.replace(/\/+$/, '') === b.replace(/\/+$/, '');

/** A path that had a volume, or a database's path that had a folder of the host, and now has another one or none. */
export const replacedVolumes: Rule = (context) =>
  servicesIn(context).flatMap(([service, content]): Draft[] => {
    const { before, deployed } = context.observed;
    if (!hasChanged(context, service, ['volumes'])) return [];
    const mounts = deployed.get(service)?.spec.TaskTemplate.ContainerSpec?.Mounts ?? [];
    const sources = before.get(service)?.spec.TaskTemplate.ContainerSpec?.Mounts ?? [];
    const { folders } = dataFoldersOf(before.get(service));
    return (before.get(service)?.containers[0]?.mounts ?? []).flatMap(
      ({ Type, Name = '', Destination, RW }): Draft[] => {
        const old = sources.find(({ Target }) => Target === Destination)?.Source ?? '';
        const now = mounts.find(({ Target }) => Target === Destination);
        const hasData =
          Type === 'volume' ||
          (Type === 'bind' && storesData(context, service) && folders.some((each) => isWithin(each, Destination)));
        if (!hasData || !RW || !seemsValuable('', Destination) || isSamePath(now?.Source, old)) return [];
        if (
          old !== '' &&
          mounts.some(({ Source }) => isSamePath(Source, old)) &&
          !startsEmptyAt(context, service, Destination)
        )
          return [];
        const key = content.volumes?.find(({ target }) => target === Destination)?.source ?? '';
        const { external, driver, driver_opts: options } = context.content.volumes?.[key] ?? {};
        // The user may have copied the data to a folder or volume that exists already.
        const isFolder = now?.Type === 'bind' && !hasEmptyVariable(context, service, Destination);
        const isPrepared = isFolder || external === true || driver !== undefined || options !== undefined;
        const isEmpty = !isPrepared && !context.observed.volumes.has(now?.Source ?? '');
        const folder = old.replace(/^\/root\/stack/, '.');
        const isLost =
          isEmpty && !isCache(content) && (storesData(context, service) || (now !== undefined && old !== ''));
        return [
          {
            kind: 'replaced-volume',
            severity: isLost ? 'error' : 'warning',
            weight: 'serious',
            ...at(context, service, 'volumes', 'image'),
            what: say(
              {
                ko: '{S|이/가} {path}에 {volume|을/를} 더는 마운트하지 않아요. 데이터를 먼저 옮겨 두지 않으면 기존 데이터 없이 시작해요.',
                en: '{S} no longer mounts {volume} at {path}, so it starts without that data unless you copy it over first.',
              },
              {
                S: service,
                path: Destination,
                volume:
                  Type === 'bind'
                    ? { ko: `${folder} 폴더`, en: `the folder ${folder}` }
                    : isUnnamed(Name)
                      ? { ko: '기존 익명 볼륨', en: 'its anonymous volume' }
                      : { ko: `${old} 볼륨`, en: `the volume ${old}` },
              },
            ),
            lesson: 'volumes#mount',
            ...whenDeployed(context),
          },
        ];
      },
    );
  });

/** From version 18, PostgreSQL keeps its data in such a folder of its volume by default. */
const defaultSubfolder = /(?<=^\/var\/lib\/postgresql)\/\d+\/docker$/;

/** Where a container's folder is on the node: the volume or folder that is mounted there, and the path inside it. */
function locationOf(state: ServiceState, folder: string): string | undefined {
  const [mount] = (state.containers[0]?.mounts ?? [])
    .filter(({ Destination }) => isWithin(folder, Destination))
    .sort((a, b) => b.Destination.length - a.Destination.length);
  return mount && (mount.Name ?? mount.Source) + folder.slice(mount.Destination.length);
}

/** A database whose settings, such as `PGDATA`, send it to another folder than the one with its data. */
export const changedDataFolders: Rule = (context) =>
  servicesIn(context).flatMap(([service]): Draft[] => {
    const [before, after] = [context.observed.before.get(service), context.observed.deployed.get(service)];
    if (!before || !after?.containers[0] || !isDatabaseServer(context, service)) return [];
    const [from, to] = [dataFoldersOf(before), dataFoldersOf(after)];
    if (from.folders.length !== 1 || to.folders.length !== 1 || !(from.isChosen || to.isChosen)) return [];
    const plain = (folder: string): string =>
      from.isChosen && to.isChosen ? folder : folder.replace(defaultSubfolder, '');
    const [old, now] = [plain(from.folders[0]!), plain(to.folders[0]!)];
    if (old === now || [undefined, locationOf(after, now)].includes(locationOf(before, old))) return [];
    return [
      {
        kind: 'replaced-volume',
        severity: 'error',
        weight: 'serious',
        ...at(context, service, 'environment.PGDATA', 'command', 'environment'),
        what: say(
          {
            ko: '{S|이/가} 데이터를 지금과 다른 폴더에서 찾아요. 데이터를 먼저 옮겨 두지 않으면 기존 데이터 없이 시작해요.',
            en: '{S} looks for its data in a different folder than before, so it starts without that data unless you move it first.',
          },
          { S: service },
        ),
        lesson: 'volumes#mount',
        ...whenDeployed(context),
      },
    ];
  });

/** A database that was renamed. Its old service isn't removed, and keeps the volume open. */
export const renamedDatabases: Rule = (context) =>
  servicesIn(context).flatMap(([service]): Draft[] => {
    if (!addsDatabase(context, service)) return [];
    const { deployed } = context.observed;
    const own = dataMountsOf(deployed.get(service)).map(({ Source }) => Source);
    const [old] =
      [...deployed].find(
        ([name, state]) =>
          !Object.hasOwn(context.content.services ?? {}, name) &&
          dataMountsOf(state).some(({ Source }) => own.includes(Source)),
      ) ?? [];
    if (old === undefined) return [];
    return [
      {
        kind: 'shared-folder',
        severity: 'error',
        weight: 'serious',
        ...at(context, service, 'volumes'),
        what: say(
          {
            ko: '{old} 서비스는 파일에서 빠졌지만 {S}의 볼륨을 쓰면서 계속 실행돼요. 둘이 같은 데이터에 쓰면 데이터베이스가 손상될 수 있으니 {old} 서비스를 먼저 지우세요.',
            en: '{old} is no longer in the file, but keeps running with the volume of {S}. Two servers on the same data can corrupt a database, so remove {old} first.',
          },
          { S: service, old },
        ),
        lesson: 'volumes#mount',
        ...whenDeployed(context),
      },
    ];
  });
