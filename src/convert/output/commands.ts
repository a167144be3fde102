import { stringify } from 'yaml';
import { quoted, shellWord } from '../../shell/shell-word.ts';
import type { Plan } from '../plan.ts';
import { unbuilt } from '../rules/data-folders.ts';
import { databaseOf } from '../rules/databases.ts';
import { isAwaited } from '../rules/lifecycle.ts';
import { networkName } from '../rules/networks.ts';
import { shellPath } from './shell.ts';

/* The commands of DEPLOY.md. They run on a manager, in the result's folder. */

export const load = '. ./variables.sh';

/** Commands of which each only runs if the one before it succeeded. */
export const chain = (commands: readonly string[]): string[] => (commands.length > 0 ? [commands.join(' &&\n')] : []);

export const isPinned = (plan: Plan): boolean =>
  [...plan.drafts.values()].some(({ constraints }) => constraints.has(plan.pin));

export const labelCommands = (plan: Plan): string[] =>
  isPinned(plan)
    ? [`docker node update --label-add ${plan.name}.data=true "$(docker info --format '{{.Swarm.NodeID}}')"`]
    : [];

export const networkCommands = (plan: Plan): string[] =>
  plan.work.networks
    .map(shellWord)
    .map(
      (name) =>
        `docker network inspect --format '{{.Scope}}' ${name} 2>/dev/null | grep -q swarm ||\n  docker network create --driver overlay --attachable ${name}`,
    );

export function buildCommands(plan: Plan, isCopied: boolean): string[] {
  const { builds } = plan.work;
  const images = [...builds.keys()].map((image) => `"${image}"`);
  const others = `$(docker node ls --format '{{if not .Self}}{{.Hostname}}{{end}}')`;
  return [
    ...[...builds].map(([image, words]) => [`docker build --tag "${image}"`, ...words].join(' \\\n  ')),
    ...(isCopied
      ? [`(for node in ${others}; do\n  docker save ${images.join(' ')} | ssh "$node" docker load || exit\ndone)`]
      : images.map((image) => `docker push ${image}`)),
  ];
}

/** By default, a release would also restart every database whose tag has moved to a new patch. */
export const deployCommand = (plan: Plan): string =>
  `docker stack deploy --detach=true --with-registry-auth --resolve-image changed -c stack.yml ${plan.name}`;

/** Runs the new image of each job that other services used to wait for, such as a migration, to its end. */
export const firstJobCommands = (plan: Plan): string[] =>
  [...plan.drafts.values()].flatMap(({ name, out: { image } }) =>
    isAwaited(plan, name) && plan.work.builds.has(String(image))
      ? `docker service update --with-registry-auth --image "${String(image)}" ${plan.name}_${plan.serviceName(name)}`
      : [],
  );

/** `docker compose` for the original project. */
export function composeCommand(plan: Plan, ...more: readonly string[]): string {
  const { options, read, folder } = plan;
  return [
    `docker compose -p ${read.project.name}`,
    ...read.composeFiles.map((file) => `-f ${shellPath(plan, file)}`),
    ...(options.envFiles ?? []).map(
      (file) => `--env-file ${shellPath(plan, file.startsWith('/') ? file : `${folder.directory}/${file}`)}`,
    ),
    ...(options.profiles ?? []).map((profile) => `--profile ${shellWord(profile)}`),
    ...more,
  ].join(' ');
}

/** An override with which the services that stay with Compose join the stack's networks. */
export function outsideFile(plan: Plan): string {
  const keys = Object.keys(plan.sections.networks).filter((key) => Object.hasOwn(plan.read.project.networks, key));
  const entries = keys.map(
    (key) =>
      `  ${stringify(key).trim()}: !override\n    name: ${stringify(networkName(plan, key)).trim()}\n    external: true\n`,
  );
  return `networks:${entries.length > 0 ? '\n' : ' {}\n'}${entries.join('')}`;
}

/** @param isRemote whether the Compose app runs on another server */
export function dataCommands(plan: Plan, isRemote: boolean) {
  const { name: project, services } = plan.read.project;
  const old = isRemote ? 'docker -H "ssh://${OLD_SERVER:?}"' : 'docker';
  const ofProject = `--filter label=com.docker.compose.project=${project}`;
  const container = (service: string): string =>
    `"$(${old} ps -aq ${ofProject} --filter label=com.docker.compose.service=${service} | head -n 1)"`;
  const database = (service: string) => databaseOf(unbuilt(plan, services[service] ?? {}).spec);
  const databases = [...plan.drafts.keys()].flatMap((service) => {
    const { dump, restore } = database(service) ?? {};
    return dump && restore ? { service, dump, restore, file: `backups/${service}.dump` } : [];
  });
  const pack = (source: string): string => `${old} run --rm -v ${source}:/from:ro alpine tar -cf - -C /from .`;
  const unpack = (target: string): string => `docker run --rm -i -v ${target}:/to alpine tar -xpf - -C /to`;
  const stores = [...plan.work.stores.values()];
  const copies = stores.flatMap((store) => {
    if (store.kind === 'unnamed') {
      const inside = shellWord(`${store.name}:/to/${store.target.replace(/.*\//, '')}`);
      return `${old} cp ${container(store.service)}:${shellWord(store.target)} - |\n  docker run --rm -i -v ${inside} alpine tar -xpf - -C /to`;
    }
    if (!isRemote) return [];
    if (store.kind === 'volume')
      return `${old} volume inspect ${shellWord(store.name)} >/dev/null &&\n${pack(shellWord(store.name))} |\n  ${unpack(shellWord(store.name))}`;
    const [parent, name] = [
      shellPath(plan, store.path.replace(/\/[^/]*$/, '') || '/'),
      shellWord(`./${store.path.replace(/.*\//, '')}`),
    ];
    return `${pack(parent).slice(0, -1)}${name} |\n  ${unpack(parent)}`;
  });
  const clients = [...plan.drafts.keys()].flatMap((service) =>
    database(service) ? [] : `${plan.name}_${plan.serviceName(service)}`,
  );
  const task = (service: string): string =>
    `"$(docker ps -q --filter label=com.docker.swarm.service.name=${plan.name}_${plan.serviceName(service)} | head -n 1)"`;
  const canRestore = databases.flatMap(({ service, file }) => [`ls ${file}`, `docker exec ${task(service)} true`]);
  const restores = databases.map(
    ({ service, restore, file }) => `docker exec -i ${task(service)} \\\n  sh -c ${quoted(restore)} < ${file}`,
  );
  // A database can't be replaced while a client is connected.
  const stopClients = clients.length > 0 ? [`docker service rm ${clients.join(' ')}`, 'sleep 15'] : [];
  return {
    versions: [...plan.work.versions].flatMap(([variable, service]) =>
      chain([
        `image=$(${old} inspect --format '{{.Image}}' ${container(service)})`,
        `image=$(${old} image inspect --format '{{index .RepoDigests 0}}' "$image")`,
        `echo "export ${variable}=$image" >> versions.sh`,
      ]),
    ),
    dumps:
      databases.length === 0
        ? []
        : chain([
            'mkdir -p -m 700 backups',
            ...databases.flatMap(({ service, dump, file }) => [
              `${old} exec ${container(service)} \\\n  sh -c ${quoted(dump)} > ${file}.new`,
              `mv ${file}.new ${file}`,
            ]),
          ]),
    restores: restores.length > 0 ? chain([...canRestore, ...stopClients, ...restores, load, deployCommand(plan)]) : [],
    checks: isRemote
      ? []
      : stores.flatMap((store) =>
          store.kind === 'volume' ? `docker volume inspect --format '{{.Name}}' ${shellWord(store.name)}` : [],
        ),
    // Removing the containers keeps them from starting again after a reboot, and frees the networks' names.
    cutover: chain([
      ...(copies.length > 0 ? ['set -o pipefail', `${old} compose -p ${project} stop`, ...copies] : []),
      `${old} compose -p ${project} down`,
    ]),
    // Compose creates a missing source as a folder, but Swarm rejects the task.
    folders: stores.flatMap((store) =>
      store.kind === 'path' ? `[ -e ${shellPath(plan, store.path)} ] || mkdir -p ${shellPath(plan, store.path)}` : [],
    ),
  };
}
