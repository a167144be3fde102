import { say, type Text, type Values } from '../../../../../i18n/text.ts';
import { isWithin } from '../../../../../lab/rules/workloads.ts';
import { quoted, shellWord } from '../../../../../shell/shell-word.ts';
import type { Plan, Store } from '../plan.ts';
import { dataFoldersOf, unbuilt } from '../rules/data-folders.ts';
import { databaseOf } from '../rules/databases.ts';
import { guideWords } from '../words/guide.ts';
import { chain, deployCommand, load, outsideCommands } from './commands.ts';
import { shellPath } from './shell.ts';

/* The commands of DEPLOY.md that back up, move and restore the data. */

/** Docker on the server that runs the Compose app. */
interface OldServer {
  readonly docker: string;
  /** A command that lists the app's containers. */
  readonly containers: string;
  /** A word with the ID of a service's container. */
  container(service: string): string;
}

function oldServer(plan: Plan, isRemote: boolean): OldServer {
  const docker = isRemote ? 'docker -H "ssh://${OLD_SERVER:?}"' : 'docker';
  const filter = (label: string): string => `--filter label=com.docker.compose.${label}`;
  // A container that `docker compose run` has left behind has the service's label too, but not its data.
  const containers = `${docker} ps -aq ${filter(`project=${plan.read.project.name}`)} ${filter('oneoff=False')}`;
  const container = (service: string): string => `"$(${containers} ${filter(`service=${service}`)} | head -n 1)"`;
  return { docker, containers, container };
}

/** The database that a service runs. A migration or a backup script is often built on a database's image too. */
function databaseIn(plan: Plan, service: string) {
  const { services } = plan.read.project;
  const imageOf = (name: string) => databaseOf(unbuilt(plan, services[name] ?? {}).spec);
  const { build, depends_on: needed = {} } = services[service] ?? {};
  const own = imageOf(service);
  const isClient = build && Object.keys(needed).some((other) => imageOf(other) === own);
  return plan.drafts.get(service)?.isJob || isClient ? undefined : own;
}

function backupCommands(plan: Plan, old: OldServer): { dumps: string[]; restores: string[] } {
  const services = [...plan.drafts.keys()];
  const databases = services.flatMap((service) => {
    const { dump, restore } = databaseIn(plan, service) ?? {};
    return dump && restore ? { service, dump, restore, file: `backups/${service}.dump` } : [];
  });
  if (databases.length === 0) return { dumps: [], restores: [] };
  const inStack = (service: string): string => `${plan.name}_${plan.serviceName(service)}`;
  const task = (service: string): string =>
    `"$(docker ps -q --filter label=com.docker.swarm.service.name=${inStack(service)} | head -n 1)"`;
  const clients = services.filter((service) => !databaseIn(plan, service)).map(inStack);
  return {
    dumps: chain([
      'mkdir -p -m 700 backups',
      ...databases.flatMap(({ service, dump, file }) => [
        `${old.docker} exec ${old.container(service)} \\\n  sh -c ${quoted(dump)} > ${file}.new`,
        `mv ${file}.new ${file}`,
      ]),
    ]),
    restores: chain([
      ...databases.flatMap(({ service, file }) => [`ls ${file}`, `docker exec ${task(service)} true`]),
      // A database can't be replaced while a client is connected.
      ...outsideCommands(plan, 'stop'),
      ...(clients.length > 0 ? [`docker service rm ${clients.join(' ')}`, 'sleep 15'] : []),
      ...databases.map(
        ({ service, restore, file }) => `docker exec -i ${task(service)} \\\n  sh -c ${quoted(restore)} < ${file}`,
      ),
      load,
      deployCommand(plan),
      ...outsideCommands(plan, 'start'),
    ]),
  };
}

function copyCommand(plan: Plan, old: OldServer, store: Store): string {
  const lastOf = (path: string): string => path.replace(/.*\//, '');
  const unpack = (mount: string): string => `docker run --rm -i -v ${mount} alpine tar -xpf - -C /to`;
  const copy = (source: string, entry: string): string =>
    `${old.docker} run --rm -v ${source}:/from:ro alpine tar -cf - -C /from ${entry} |\n  ${unpack(`${source}:/to`)}`;
  switch (store.kind) {
    case 'unnamed': {
      const mount = shellWord(`${store.name}:/to/${lastOf(store.target)}`);
      return `${old.docker} cp ${old.container(store.service)}:${shellWord(store.target)} - |\n  ${unpack(mount)}`;
    }
    case 'volume':
      return `${old.docker} volume inspect ${shellWord(store.name)} >/dev/null &&\n${copy(shellWord(store.name), '.')}`;
    case 'path':
      // It may be a file, so the folder above is mounted.
      return copy(shellPath(plan, store.path.replace(/\/[^/]*$/, '') || '/'), shellWord(`./${lastOf(store.path)}`));
  }
}

/** Whether a copy would land in the wrong place: in a plain volume instead of a driver's storage, or over the project. */
const isUncopyable = (plan: Plan, store: Store): boolean =>
  store.kind === 'volume'
    ? store.storage === 'own'
    : store.kind === 'path' && isWithin(plan.folder.directory, store.path);

/** A message as a word of a command. */
const messageOf = (plan: Plan, template: Text, values: Values = {}): string =>
  quoted(say(template, values)[plan.options.language ?? 'en']);

const refusal = (condition: string, message: string): string => `if ${condition}; then\n  echo ${message}; false\nfi`;

/** Commands that fail if a copy would mix with what is here, or lose its kind of storage. */
function copyGuards(plan: Plan, old: OldServer, store: Store): string[] {
  if (store.kind === 'path') {
    const path = shellPath(plan, store.path);
    // A folder that can't be read counts as full, because `ls` prints an error.
    const isInUse = `[ -e ${path} ] && [ -n "$(ls -A ${path} 2>&1)" ]`;
    return [refusal(isInUse, `${path}: ${messageOf(plan, guideWords.pathInUse)}`)];
  }
  const name = shellWord(store.name);
  const isNew = `! docker volume inspect --format '{{.Name}} already exists' ${name} 2>/dev/null`;
  if (store.kind === 'unnamed' || store.storage === 'plain') return [isNew];
  const storage = `${old.docker} volume inspect --format '{{.Driver}}{{range .Options}} {{.}}{{end}}' ${name}`;
  return [
    isNew,
    refusal(`${storage} | grep -vx local`, messageOf(plan, guideWords.notPlainVolume, { name: store.name })),
  ];
}

/**
 * A PostgreSQL whose tag names no version counts as 18 or later. An earlier one has a volume of its own one level down,
 * which would hide the stack's, so the database would start empty.
 */
const postgresGuards = (plan: Plan, old: OldServer): string[] =>
  Object.entries(plan.read.project.services).flatMap(([service, spec]) => {
    const below = '/var/lib/postgresql/data';
    const isAssumed =
      !/:\D*\d/.test(unbuilt(plan, spec).spec.image ?? '') && dataFoldersOf(plan, spec).includes('/var/lib/postgresql');
    if (!isAssumed || !databaseIn(plan, service) || spec.volumes?.some(({ target }) => target === below)) return [];
    const mounts = `${old.docker} inspect --format '{{range .Mounts}}{{println .Destination}}{{end}}' ${old.container(service)}`;
    return refusal(`${mounts} | grep -qx ${below}`, messageOf(plan, guideWords.olderPostgres, { service }));
  });

/** Removing the containers keeps them from starting again after a reboot, and frees the networks' names. */
function cutoverCommands(plan: Plan, old: OldServer, copied: readonly Store[]): string[] {
  const compose = `${old.docker} compose -p ${plan.read.project.name}`;
  if (copied.length === 0) return chain([...postgresGuards(plan, old), `${compose} down`]);
  // Pasted a second time, the copies would put old files over those that the stack has written since.
  const guards = [`${old.containers} | grep .`, ...copied.flatMap((store) => copyGuards(plan, old, store))];
  const copies = copied.map((store) => copyCommand(plan, old, store));
  return chain([
    ...guards,
    ...postgresGuards(plan, old),
    `${compose} stop`,
    `(${chain(['set -o pipefail', ...copies]).join('')})`,
    `${compose} down`,
  ]);
}

/** @param isRemote whether the Compose app runs on another server */
export function dataCommands(plan: Plan, isRemote: boolean) {
  const old = oldServer(plan, isRemote);
  const stores = [...plan.work.stores.values()];
  const moved = stores.filter(({ kind }) => isRemote || kind === 'unnamed');
  const copied = moved.filter((store) => !isUncopyable(plan, store));
  return {
    ...backupCommands(plan, old),
    versions: [...plan.work.versions].flatMap(([variable, { service, key }]) =>
      chain([
        `value=$(${old.docker} inspect --format '{{.${key === 'image' ? 'Image' : 'Config.Hostname'}}}' ${old.container(service)})`,
        ...(key === 'image'
          ? [`value=$(${old.docker} image inspect --format '{{index .RepoDigests 0}}' "$value")`, 'value=@${value#*@}']
          : []),
        `echo "export ${variable}=$value" >> versions.sh`,
      ]),
    ),
    checks: stores.flatMap((store) =>
      store.kind === 'volume' && !isRemote ? `docker volume inspect --format '{{.Name}}' ${shellWord(store.name)}` : [],
    ),
    notCopied: moved
      .filter((store) => isUncopyable(plan, store))
      .map((store) => (store.kind === 'path' ? shellPath(plan, store.path) : store.name)),
    hasCopies: copied.length > 0,
    cutover: cutoverCommands(plan, old, copied),
    // Compose creates a missing source as a folder, but Swarm rejects the task.
    folders: stores.flatMap((store) =>
      store.kind === 'path' ? `[ -e ${shellPath(plan, store.path)} ] || mkdir -p ${shellPath(plan, store.path)}` : [],
    ),
  };
}
