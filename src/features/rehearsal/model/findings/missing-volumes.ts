import { say, type Text } from '../../../../lessons/model/text.ts';
import { isUnnamed } from '../stack-view.ts';
import type { VariableUse } from '../variables.ts';
import { adding, at, contentFor, isRestarted, servicesIn, whenDeployed } from './context.ts';
import type { Context, Draft, Rule } from './context.ts';
import { addsDatabase, dataFoldersIn, isAdded, isDatabaseServer, isWithin, keepsDataElsewhere } from './databases.ts';
import { mountsInside, ofConfigServers, settingsOf } from './databases.ts';
import { aboutVariable, variableIn } from './guessed-variables.ts';
import { isStandIn } from './guesses.ts';
import { hasLocalData, isCache, oneTaskPerNode, seemsDatabase, seemsValuable } from './services.ts';
import { storesData, writesToFolder } from './services.ts';

/* Findings about data that has no named volume, and so goes away with its task. */

/** A name for a service's new volume that the stack file doesn't use yet. */
function freeVolumeName({ content: { volumes = {} } }: Context, service: string, skipped: number): string {
  let name = `${service}-data`;
  for (let n = 2; Object.hasOwn(volumes, name) || skipped-- > 0; n++) name = `${service}-data${n}`;
  return name;
}

/** A variable without a real value may decide where a volume is mounted, or where the database looks for it. */
function guessAboutFolders(context: Context, service: string): Text | undefined {
  const { volumes = [] } = contentFor(context, service);
  const isTarget = ({ path, text }: VariableUse): boolean =>
    path[1] === service && path[2] === 'volumes' && (path.at(-1) === 'target' || /:(?![-?]).*\$/.test(text));
  const variable = context.variables?.find(({ uses }) => uses.some(isTarget));
  return volumes.length > 0 ? aboutVariable(variable ?? variableIn(context, service, 'environment.PGDATA')) : undefined;
}

/** Data in anonymous volumes, which are new with every task. */
export const unnamedData: Rule = (context) => {
  const isWritten = ({ service, path }: { service: string; path: string }): boolean => {
    const content = contentFor(context, service);
    if (path === ofConfigServers) return JSON.stringify(content.command ?? '').includes('--configsvr');
    return !(seemsDatabase(context, service) && keepsDataElsewhere(content, path));
  };
  return context.facts.unnamedVolumes.filter(isWritten).map(({ service, path }, i, all): Draft => {
    const content = contentFor(context, service);
    const volume = freeVolumeName(context, service, all.slice(0, i).filter((each) => each.service === service).length);
    const deploy = oneTaskPerNode(content);
    const settings = deploy && {
      volumes: [`${volume}:${path}`],
      ...(Object.keys(deploy).length > 0 ? { deploy } : {}),
    };
    const old = context.observed.before.get(service)?.containers[0]?.mounts ?? [];
    const isDropped =
      isRestarted(context, service) &&
      old.some(({ Name = '', Destination }) => Destination === path && isUnnamed(Name));
    const values = { S: service, path, volume };
    const advice =
      settings &&
      adding(
        { services: { [service]: settings }, volumes: { [volume]: {} } },
        say(
          { ko: '{S}의 {path}에 {volume} 볼륨을 마운트해요.', en: 'Mount a volume named {volume} at {path} in {S}.' },
          values,
        ),
      );
    return {
      kind: 'unnamed-volume',
      ...(isDropped ? { severity: storesData(context, service) ? 'error' : 'warning' } : {}),
      ...(addsDatabase(context, service) && seemsValuable('', path) && !mountsInside(content, path)
        ? { severity: 'error', guess: guessAboutFolders(context, service) }
        : {}),
      weight: isCache(content) ? 'note' : 'serious',
      ...at(context, service, 'volumes', 'image'),
      what: say(
        isDropped
          ? {
              ko: '{S|은/는} {path}의 데이터를 익명 볼륨에 저장해요. 이번 업데이트로 태스크가 바뀌면서 그 데이터가 사라져요.',
              en: '{S} keeps {path} in an anonymous volume. This update replaces its task, so that data is lost.',
            }
          : {
              ko: '{S|은/는} {path}의 데이터를 익명 볼륨에 저장해서, 태스크가 바뀔 때마다 빈 상태로 시작해요.',
              en: '{S} keeps {path} in an anonymous volume, so every new task starts with an empty one.',
            },
        values,
      ),
      // A new volume can't save the data that this update drops.
      ...(advice && isDropped ? { suggestion: advice.suggestion } : advice),
      lesson: 'volumes#mount',
      ...whenDeployed(context),
    };
  });
};

/** Databases without any volume. Their images declare none either, so the folder with their data is unknown. */
export const withoutVolume: Rule = (context) =>
  servicesIn(context).flatMap(([service, content]): Draft[] => {
    const { refusal, notUp, unchecked = [] } = context.facts;
    // Only a running container shows the volumes of its image.
    if (refusal !== undefined || [...notUp, ...unchecked].some((each) => each.service === service)) return [];
    if (!storesData(context, service) || hasLocalData(context, service) || writesToFolder(content)) return [];
    // A stand-in lacks the volumes of the real image, and a database on a tmpfs is meant to be temporary.
    const isCertain =
      isDatabaseServer(context, service) &&
      !isStandIn(context, service) &&
      !content.volumes?.some(({ type }) => type === 'tmpfs') &&
      (context.observed.deployed.get(service)?.containers.length ?? 0) > 0;
    const isCaused = isRestarted(context, service) || isAdded(context, service);
    return [
      {
        kind: 'no-volume',
        ...(isCaused ? { severity: isCertain ? 'error' : 'warning' } : {}),
        weight: isCertain ? 'serious' : 'note',
        ...at(context, service, 'image'),
        what: say(
          {
            ko: '{S|은/는} 데이터베이스로 보이는데 볼륨이 없어서, 태스크가 바뀌면 저장한 데이터가 사라져요.',
            en: '{S} looks like a database but has no volume, so it loses its data whenever its task is replaced.',
          },
          { S: service },
        ),
        lesson: 'volumes#mount',
      },
    ];
  });

/** Databases whose settings put the data outside all of their volumes. */
export const outsideVolumes: Rule = (context) =>
  servicesIn(context).flatMap(([service, content]): Draft[] => {
    const mounts = context.observed.deployed.get(service)?.containers[0]?.mounts ?? [];
    const path = dataFoldersIn(settingsOf(content)).find((folder) =>
      mounts.every(({ Destination }) => !isWithin(folder, Destination) && !isWithin(Destination, folder)),
    );
    if (path === undefined || mounts.length === 0 || !isDatabaseServer(context, service)) return [];
    const isCaused = isRestarted(context, service) || isAdded(context, service);
    return [
      {
        kind: 'no-volume',
        ...(isCaused ? { severity: 'error', guess: guessAboutFolders(context, service) } : {}),
        weight: 'serious',
        ...at(context, service, 'environment.PGDATA', 'command', 'environment'),
        what: say(
          {
            ko: '{S}의 데이터 폴더가 어느 볼륨에도 들어 있지 않아서, 태스크가 바뀌면 저장한 데이터가 사라져요.',
            en: "The data folder of {S} isn't on any of its volumes, so it loses its data whenever its task is replaced.",
          },
          { S: service },
        ),
        lesson: 'volumes#mount',
      },
    ];
  });
