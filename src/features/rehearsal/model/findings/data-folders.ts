import { isUsualFolder, isWithin } from '../../../../lab/rules/workloads.ts';
import type { ServiceState } from '../observations.ts';
import type { ServiceContent } from '../stack-content.ts';
import { seemsValuable } from './services.ts';

/* Finds the folders in which a database keeps its data. */

/*
 * A guess must not fail a deployment. So only a known setting can show that data is in the wrong place, while a likely one
 * is enough to excuse an anonymous volume.
 */
const knownSetting = /(?<!\S)(?:PGDATA|ETCD_DATA_DIR|KAFKA_LOG_DIRS|--data-?dir|--dbpath)[= ](\/[^\s,"']*)/g;
const likelySetting = /(?:\bPGDATA|data[-_]?dir(?:ectory)?|dbpath|LOG_DIRS)[= ](\/\S*)/gi;

/** The folders to which `NAME=value` variables and arguments move a database's data. */
export const dataFoldersIn = (settings: readonly string[], pattern = knownSetting): string[] =>
  [...settings.join(' ').matchAll(pattern)].map(([, folder = '']) => folder.replace(/(?<=.)\/+$/, ''));

export const settingsOf = ({ environment = {}, command = [] }: ServiceContent): string[] =>
  [...Object.entries(environment).map(([key, value]) => `${key}=${value ?? ''}`), command].flat();

/** Only config servers of sharded clusters write here, but every MongoDB image has a volume for it. */
export const ofConfigServers = '/data/configdb';

/** The writable mounts in which a service's first container seems to keep data. */
const dataMountsOf = (state: ServiceState | undefined) =>
  (state?.containers[0]?.mounts ?? []).filter(
    ({ Type, RW, Destination }) =>
      Type !== 'tmpfs' && RW && seemsValuable('', Destination) && Destination !== ofConfigServers,
  );

/** Where a database keeps its data: in the folders that its settings choose, or else in its mounts at the usual places. */
export function dataFoldersOf(state: ServiceState | undefined): { folders: string[]; isChosen: boolean } {
  const { Env = [], Args = [] } = state?.spec.TaskTemplate.ContainerSpec ?? {};
  const chosen = dataFoldersIn([...Env, ...Args]);
  const usual = dataMountsOf(state).flatMap(({ Destination }) => (isUsualFolder(Destination) ? Destination : []));
  return { folders: chosen.length > 0 ? chosen : usual, isChosen: chosen.length > 0 };
}

/** Whether a service mounts something inside a folder, which may be the part of it that has the data. */
export const mountsInside = ({ volumes = [] }: ServiceContent, folder: string): boolean =>
  volumes.some(({ source, target }) => source && isWithin(target, folder));

/** Whether a service is told to keep its data in a mount from the file, so that its anonymous volume at `path` stays empty. */
export const keepsDataElsewhere = (content: ServiceContent, path: string): boolean =>
  dataFoldersIn(settingsOf(content), likelySetting).some((folder) =>
    (content.volumes ?? []).some(
      ({ source, target }) => source && isWithin(folder, target) && (!isWithin(folder, path) || isWithin(target, path)),
    ),
  );
