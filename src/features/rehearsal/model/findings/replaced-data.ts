import { isDatabaseServer, isWithin } from '../../../../lab/rules/workloads.ts';
import { say } from '../../../../i18n/text.ts';
import type { ServiceState } from '../observations.ts';
import { resolvedText, textsIn } from '../resolved.ts';
import { isUnnamed } from '../stack-view.ts';
import { at, contentFor, hasChanged, perService, whenDeployed, type Context, type Draft } from './context.ts';
import { dataFoldersOf, keepsDataElsewhere } from './data-folders.ts';
import { guessAt, variableUsedIn, aboutVariable } from './guessed-variables.ts';
import { guessAboutName } from './guesses.ts';
import { isCache, isDatabase, keepsRecords, seemsValuable } from './services.ts';
import { isPlain } from '../../../../lab/script/guards.ts';

/* Findings about a change after which a service no longer has the data of the running version. */

/** Whether a database writes to a folder that has only the new anonymous volume of its image. */
const startsEmptyAt = (context: Context, service: string, folder: string): boolean =>
  isDatabase(contentFor(context, service)) &&
  context.facts.unnamedVolumes.some((each) => each.service === service && each.path === folder) &&
  !keepsDataElsewhere(contentFor(context, service), folder);

/** Whether a part of a mount's source is missing. Then it isn't the folder that the user has prepared. */
const hasEmptyVariable = ({ variables }: Context, service: string, target: string): boolean =>
  variables.empty.some(({ path, text, parent }) => {
    if (path[1] !== service || path[2] !== 'volumes') return false;
    const parts = isPlain(parent) ? [path.at(-1) === 'source' && parent['target']] : [text];
    return textsIn(parts)
      .flatMap((part) => resolvedText(part, variables.values).split(':'))
      .some((part) => isSamePath(part, target));
  });

const isSamePath = (a = '', b = ''): boolean => a.replace(/\/+$/, '') === b.replace(/\/+$/, '');

/** A path that had a volume, or a database's path that had a folder of the host, and now has another one or none. */
export const replacedVolumes = perService((context, service, content) => {
  const { before, deployed } = context.observed;
  if (!hasChanged(context, service, ['volumes'])) return [];
  const mounts = deployed.get(service)?.spec.TaskTemplate.ContainerSpec?.Mounts ?? [];
  const sources = before.get(service)?.spec.TaskTemplate.ContainerSpec?.Mounts ?? [];
  const { folders } = dataFoldersOf(before.get(service));
  return (before.get(service)?.containers[0]?.mounts ?? []).flatMap(({ Type, Name = '', Destination, RW }): Draft[] => {
    const old = sources.find(({ Target }) => Target === Destination)?.Source ?? '';
    const now = mounts.find(({ Target }) => Target === Destination);
    const hasData =
      Type === 'volume' ||
      (Type === 'bind' && isDatabase(content) && folders.some((each) => isWithin(each, Destination)));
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
    const isHandedOn = [...deployed.values()].some(({ spec }) =>
      spec.TaskTemplate.ContainerSpec?.Mounts?.some(({ Source }) => Source === old),
    );
    // The anonymous volumes of other programs seldom hold anything that is missed.
    const isMissed = !isCache(content) && old !== '' && (now !== undefined || !isHandedOn);
    const isLost = isEmpty && (isDatabase(content) || keepsRecords(content) || isMissed);
    const name = context.lines.textOf(['volumes', key, 'name']);
    const isNamed = [context, context.running].some((each) => each?.content.volumes?.[key]?.name !== undefined);
    const isScoped = !isNamed && [old, now?.Source].every((each) => each?.startsWith(`${context.facts.name}_`));
    const guess =
      (isScoped ? undefined : guessAboutName(context, old, now?.Source)) ??
      guessAt(context, service, 'volumes') ??
      aboutVariable(variableUsedIn(context, name));
    return [
      {
        kind: 'replaced-volume',
        severity: isLost ? 'error' : 'warning',
        guess,
        weight: 'serious',
        ...at(context, service, 'volumes', 'image'),
        what: say(
          {
            ko: '{service|이/가} {path}에 {volume|을/를} 더는 마운트하지 않아요. 데이터를 먼저 옮겨 두지 않으면 기존 데이터 없이 시작해요.',
            en: '{service} no longer mounts {volume} at {path}, so it starts without that data unless you copy it over first.',
          },
          {
            service,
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
  });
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
export const changedDataFolders = perService((context, service, content) => {
  const [before, after] = [context.observed.before.get(service), context.observed.deployed.get(service)];
  if (!before || !after?.containers[0] || !isDatabaseServer(content)) return [];
  const [from, to] = [dataFoldersOf(before), dataFoldersOf(after)];
  if (from.folders.length !== 1 || to.folders.length !== 1 || !(from.isChosen || to.isChosen)) return [];
  const plain = (folder: string): string =>
    from.isChosen && to.isChosen ? folder : folder.replace(defaultSubfolder, '');
  const [old, now] = [plain(from.folders[0]!), plain(to.folders[0]!)];
  if (old === now || [undefined, locationOf(after, now)].includes(locationOf(before, old))) return [];
  return {
    kind: 'replaced-volume',
    severity: 'error',
    guess: guessAt(context, service, 'environment.PGDATA'),
    weight: 'serious',
    ...at(context, service, 'environment.PGDATA', 'command', 'environment'),
    what: say(
      {
        ko: '{service|이/가} 데이터를 지금과 다른 폴더에서 찾아요. 데이터를 먼저 옮겨 두지 않으면 기존 데이터 없이 시작해요.',
        en: '{service} looks for its data in a different folder than before, so it starts without that data unless you move it first.',
      },
      { service },
    ),
    lesson: 'volumes#mount',
    ...whenDeployed(context),
  };
});
