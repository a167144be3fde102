import { shellWord } from '../../../../../shell/shell-word.ts';
import type { Plan } from '../plan.ts';
import { isAwaited } from '../rules/lifecycle.ts';
import { keptFile } from './overrides.ts';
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
  const { builds, privateInBuilds } = plan.work;
  const images = [...builds.keys()].map((image) => `"${image}"`);
  const vet = privateInBuilds.size > 0 ? [`bash steps.sh vet ${images.join(' ')}`] : [];
  const others = `$(docker node ls --format '{{if not .Self}}{{.Hostname}}{{end}}')`;
  return [
    ...[...builds].map(([image, words]) => [`docker build --tag "${image}"`, ...words].join(' \\\n  ')),
    ...(isCopied
      ? [`(for node in ${others}; do\n  docker save ${images.join(' ')} | ssh "$node" docker load || exit\ndone)`]
      : [...vet, ...images.map((image) => `docker push ${image}`)]),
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

/** `docker compose` for the original project, with the stack's volumes and versions. It needs the variables. */
export function composeCommand(plan: Plan, ...more: readonly string[]): string {
  const { options, read, folder } = plan;
  return [
    `docker compose -p ${read.project.name}`,
    ...read.composeFiles.map((file) => `-f ${shellPath(plan, file)}`),
    ...(options.envFiles ?? []).map(
      (file) => `--env-file ${shellPath(plan, file.startsWith('/') ? file : `${folder.directory}/${file}`)}`,
    ),
    ...(options.profiles ?? []).map((profile) => `--profile ${shellWord(profile)}`),
    ...(keptFile(plan) === undefined ? [] : ['-f kept.yml']),
    ...more,
  ].join(' ');
}
