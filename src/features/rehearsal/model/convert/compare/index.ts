import { say, type Text } from '../../../../../i18n/text.ts';
import type { EngineChoice } from '../../../../../lab/port.ts';
import type { ComposeProject } from '../../../../../lab/rules/compose-project.ts';
import type { Fact, Questions } from '../../../../../lab/stand-ins/facts.ts';
import { StandInServers } from '../../../../../lab/stand-ins/servers.ts';
import { messageWithoutValues } from '../../../../../sharing/private/masks.ts';
import { quoted } from '../../../../../shell/shell-word.ts';
import { namesOf } from '../declared.ts';
import { projectIn, textIn, unknownHome } from '../folder.ts';
import type { Conversion, Folder, Options } from '../types.ts';
import { comparisonWords as words } from '../words/comparison.ts';
import { differencesOf, type Difference } from './differences.ts';
import { withRoutes } from './routes.ts';
import {
  composeFile,
  filePaths,
  isStarted,
  mayHaveData,
  onLinux,
  resourceVariables,
  writeProject,
} from './under-compose.ts';
import { stackFolder, writeStack } from './under-swarm.ts';

export interface Comparison {
  /** `same`: nothing is lost but by the owner's choice. `incomplete`: one side didn't run. `edited` and `loses-data`: the owner's edits make a difference. `fault`: our bug. */
  readonly verdict: 'same' | 'incomplete' | 'edited' | 'loses-data' | 'fault';
  readonly summary: Text;
  readonly differences: readonly Difference[];
}

/** Each container looks up every other one, so the work grows with the square. */
const MOST_SERVICES = 100;

/** Every name that the project gives to a container or an address. */
const namesIn = (project: ComposeProject): string[] => [
  ...new Set(
    Object.entries(project.services).flatMap(([name, { links = [], extra_hosts: hosts = [] }]) => [
      ...namesOf(project, name),
      ...links.map((link) => link.replace(/.*:/, '')),
      ...hosts.map((line) => line.replace(/=.*/, '')),
    ]),
  ),
];

const accountsIn = ({ services }: ComposeProject): string[] =>
  Object.values(services)
    .flatMap(({ user = '', group_add: groups = [] }) => [...user.split(':'), ...groups])
    .filter((name) => /\D/.test(name));

const withVariables = (variables: Readonly<Record<string, string>>, commands: readonly string[]): string =>
  [
    ...Object.entries(variables).map(([name, value]) => `export ${quoted(`${name}=${value}`)}`),
    commands.map((command) => `{ ${command}\n}`).join(' &&\n'),
  ].join('\n');

/**
 * Runs a project under the emulated Compose, moves it to the swarm on the same server, and compares what each container gets.
 *
 * @param conversion the result of `convert` for the same folder and options. Open decisions count as their first choice
 * @param stack the owner's version of stack.yml
 */
export async function compare(
  folder: Folder,
  options: Options,
  conversion: Conversion,
  { engine = 29, stack }: { readonly engine?: EngineChoice; readonly stack?: string } = {},
): Promise<Comparison> {
  const written = textIn(conversion.files.find(({ path }) => path === 'stack.yml')!.content)!;
  const isEdited = stack !== undefined && stack !== written;
  const failed = (verdict: Comparison['verdict'], template: Text, message: string): Comparison => ({
    verdict,
    summary: say(template, { message: messageWithoutValues(message) }),
    differences: [],
  });
  const refused = (message: string): Comparison =>
    isEdited ? failed('incomplete', words.editRefused, message) : failed('fault', words.refused, message);
  const read = projectIn(folder, options);
  if (!read.ok) return failed('incomplete', words.incomplete, read.message);
  const { project } = read;
  if (Object.keys(project.services).length > MOST_SERVICES)
    return failed('incomplete', words.tooLarge, `${MOST_SERVICES}`);
  const servers = new StandInServers(engine, accountsIn(project), namesIn(project));
  const paths = (service: string): string[] => filePaths(folder, read, project.services[service] ?? {});
  const started = Object.keys(project.services).filter((name) => isStarted(project.services[name]!));
  const resources = resourceVariables(read);
  const examine = async (serviceOf: Questions['serviceOf'], replace: string): Promise<Map<string, Fact[]>> => {
    const containers = servers.surroundings({ serviceOf, paths });
    return withRoutes(await servers.facts({ serviceOf, paths }, replace), containers, project);
  };

  writeProject(servers, folder, read);
  const compose = `docker compose -f ${composeFile}`;
  const refusal = await servers.run(withVariables(resources, ['systemctl stop ssh', `${compose} up -d`]));
  if (refusal !== undefined) return failed('incomplete', words.incomplete, refusal);
  servers.markData((source, isWritable) => mayHaveData(folder, read, source, isWritable));
  const before = await examine(
    (labels) => labels['com.docker.compose.service'] ?? '',
    withVariables(resources, [`${compose} up -d --force-recreate`]),
  );
  await servers.run(`${compose} down`);
  for (const { name, service, target } of conversion.copies) {
    const data = before.get(service)?.find(({ subject }) => subject === `data ${target.replace(/(?<=.)\/+$/, '')}`);
    if (data) await servers.copyData(name, data.value);
  }

  const inStack = new Map(Object.entries(conversion.services).map(([old, now]) => [`${conversion.name}_${now}`, old]));
  const variables = {
    ...resources,
    ...conversion.variables,
    HOME: options.variables?.['HOME'] ?? unknownHome,
    STACK_PROJECT: onLinux(folder.directory),
    STACK_REGISTRY: 'registry',
  };
  const commands = [`cd ${stackFolder}`, ...writeStack(servers, conversion, stack ?? written, project)];
  const error = inStack.size > 0 ? await servers.run(withVariables(variables, commands)) : undefined;
  if (error !== undefined) return refused(error);
  await servers.awaitContainers(started.filter((name) => Object.hasOwn(conversion.services, name)).length);
  const after = await examine(
    (labels) => inStack.get(labels['com.docker.swarm.service.name'] ?? '') ?? '',
    [...inStack.keys()].map((service) => `docker service update -d --force --no-resolve-image ${service}`).join('\n'),
  );
  for (const [service, name] of inStack)
    if (before.has(name) && !after.has(name) && !isEdited)
      return refused(`${name}: ${servers.errorOf(service) ?? 'no task'}`);

  const differences = differencesOf(before, after, conversion.changes);
  const unlisted = differences.flatMap(({ service, aspect, subject, isListed }) =>
    // The list tells the owner to write a health check, and the rehearsal judges it.
    isListed || (isEdited && subject === 'health check') ? [] : `${service} (${aspect}: ${subject})`,
  );
  if (unlisted.length === 0) return { verdict: 'same', summary: words.same, differences };
  const lost = differences.flatMap(({ service, aspect, subject, isListed }) =>
    !isListed && aspect === 'files' && /^(data|keep) /.test(subject)
      ? `${service} (${subject.replace(/^\w+ /, '')})`
      : [],
  );
  const emptied = [...new Set(lost)];
  if (isEdited && emptied.length > 0)
    return { verdict: 'loses-data', summary: say(words.losesData, { names: emptied.join(', ') }), differences };
  const verdict = isEdited ? 'edited' : 'fault';
  return { verdict, summary: say(words[verdict], { names: unlisted.join(', ') }), differences };
}
