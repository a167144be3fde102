import { readFiles } from '../lines.ts';
import type { ServiceContent } from '../stack-content.ts';
import { repositoryOf } from '../supply/index.ts';
import { contentFor, type Context } from './context.ts';
import { databaseProducts, storesData } from './services.ts';

/* Decides when the rehearsal knows enough about a database to fail a deployment for the sake of its data. */

const databaseImage = new RegExp(`(^|/)(${databaseProducts})(-server)?$`);
const server = new RegExp(`^-|(^|/)((${databaseProducts})(d|-server)?|influxd|docker-entrypoint\\.sh)$`);

/** Whether a service runs a database's own image as a server, and not as a client or under a suggestive name. */
export function isDatabaseServer(context: Context, service: string): boolean {
  const { image = '', entrypoint = [], command = [] } = contentFor(context, service);
  const [program = '-'] = [entrypoint, command].flat();
  return storesData(context, service) && databaseImage.test(repositoryOf(image)) && server.test(program);
}

/** Whether the deployment creates a service. One from a running version that failed to deploy here doesn't count. */
export const isAdded = ({ observed, filesBefore }: Context, service: string): boolean =>
  !observed.before.has(service) && !(filesBefore && readFiles(filesBefore).has(['services', service]));

/** The folders to which a service's settings move its data: `PGDATA`, `--datadir`, `--dbpath` and the like. */
function dataFoldersOf({ environment = {}, command = [] }: ServiceContent): string[] {
  const settings = [...Object.entries(environment).map(([key, value]) => `${key}=${value ?? ''}`), command].flat();
  const folders = settings.join(' ').matchAll(/(?:\bPGDATA|data[-_]?dir(?:ectory)?|dbpath|LOG_DIRS)[= ](\/\S*)/gi);
  return [...folders].map(([, folder = '']) => folder);
}

const isWithin = (path: string, folder: string): boolean => `${path}/`.startsWith(folder.replace(/\/?$/, '/'));

/** Whether a service mounts something inside a folder, which may be the part of it that has the data. */
export const mountsInside = ({ volumes = [] }: ServiceContent, folder: string): boolean =>
  volumes.some(({ source, target }) => source && isWithin(target, folder));

/** Whether a service is told to keep its data in a mount from the file, so that its anonymous volume at `path` stays empty. */
export const keepsDataElsewhere = (content: ServiceContent, path: string): boolean =>
  dataFoldersOf(content).some((folder) =>
    (content.volumes ?? []).some(
      ({ source, target }) => source && isWithin(folder, target) && (!isWithin(folder, path) || isWithin(target, path)),
    ),
  );

/** Whether the deployment creates a database. Its first update is certain to come, so what that does counts too. */
export const addsDatabase = (context: Context, service: string): boolean =>
  isDatabaseServer(context, service) && isAdded(context, service);
