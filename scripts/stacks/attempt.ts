import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { parse } from 'yaml';
import { second } from '../../src/emulator/sim/index.ts';
import { runCommand, type Lab } from '../../src/lab/index.ts';
import { folderBeside } from '../../src/features/rehearsal/cli/disk-files.ts';
import { diagnose } from '../../src/features/rehearsal/model/diagnosis.ts';
import { rehearsalLab } from '../../src/features/rehearsal/model/stack-lab.ts';
import { syntaxOf } from '../../src/features/rehearsal/model/parse.ts';
import { resolvedFiles } from '../../src/features/rehearsal/model/resolved.ts';
import type { StackContent } from '../../src/features/rehearsal/model/stack-content.ts';
import { tasksByService } from '../../src/features/rehearsal/model/stack-view.ts';
import { hasNoImage, notUp } from '../../src/features/rehearsal/model/standing.ts';
import { headerFor } from '../../src/features/rehearsal/model/swarm.ts';
import {
  clientFilesOf,
  folder,
  givenBy,
  nodesToSpread,
  supply,
  supplyMount,
  variablesOf,
  withoutPlugins,
  write,
  writeClientFiles,
} from '../../src/features/rehearsal/model/supply/index.ts';

/** The result of deploying one stack file. */
export interface Attempt {
  readonly file: string;
  readonly up: boolean;
  /** The client or the manager refused the file, so it cannot start on any swarm. */
  readonly refused?: true;
  /** Virtual seconds from the deployment until all services ran. */
  readonly after?: number;
  /** Images that only the file's author has, which stand-ins replaced. */
  readonly own?: readonly string[];
  /** Drivers of plugins, which the daemon's own drivers replaced. */
  readonly plugins?: readonly string[];
  /** Why the stack did not start: the client's error, or a line for each service with the last error of its tasks. */
  readonly why: readonly string[];
}

/** Virtual seconds for which all services must have their wanted number of tasks, and between two checks. */
export const steady = 60;
const pause = 5;

/** The size of the hosts: as many processors as a service may need. */
const sizeFor = (text: string) => ({
  cpus: Math.max(8, ...[...text.matchAll(/^\s*cpus:\s*["']?(\d+)/gm)].map(([, count]) => Math.min(Number(count), 32))),
  memory: 16 * 1024 ** 3,
});

/**
 * The main file of a stack, if this file only extends it, as docker-compose.swarm.yml does. Both are deployed together.
 */
function completedBy(file: string): string | undefined {
  const names = [
    basename(file).replace(/[.-]override/, ''),
    'docker-compose.yml',
    'docker-compose.yaml',
    'compose.yml',
  ];
  return names.map((name) => join(dirname(file), name)).find((other) => other !== file && existsSync(other));
}

/**
 * A file in the same folder that defines what the client misses, such as a network that all stacks of the folder share.
 */
function definedBy(file: string, refusal: string): string | undefined {
  const [, kind = '', name = ''] = /undefined (network|volume|secret|config) "([^"]+)"/.exec(refusal) ?? [];
  if (name === '') return undefined;
  return readdirSync(dirname(file))
    .filter((other) => /\.ya?ml$/.test(other) && other !== basename(file))
    .sort((a, b) => Number(/main|base|common|core/.test(b)) - Number(/main|base|common|core/.test(a)))
    .map((other) => join(dirname(file), other))
    .find((other) => syntaxOf(readFileSync(other, 'utf8')).document.hasIn([`${kind}s`, name]));
}

/** Whether a service has no image, in this file or another one. */
const lacksImage = (printed: string): boolean =>
  Object.values((parse(printed) as { services?: Record<string, { image?: string }> }).services ?? {}).some(
    ({ image }) => !image,
  );

/** What stands in for a file that a public repository leaves out. Databases don't start without these variables. */
const standIns = {
  env_file: 'POSTGRES_PASSWORD=own\nMYSQL_ROOT_PASSWORD=own\nMARIADB_ROOT_PASSWORD=own\n',
  secret: 'secret',
  config: 'config',
};

/** Takes each missing config from the image that uses it, so that the service starts as it does without one. */
async function supplyConfigs(lab: Lab, manager: string, printed: string, missing: readonly string[]): Promise<void> {
  const { services = {}, configs = {} } = parse(printed) as StackContent;
  for (const { image = '', configs: used = [] } of Object.values(services))
    for (const { source: key, target = `/${key}` } of used) {
      const source = configs[key]?.file ?? '';
      if (missing.includes(source)) await supplyMount(lab, manager, { image, source, target }, true);
    }
}

/**
 * Deploys a stack file on new hosts, supplies all that it needs from outside, and checks whether it starts.
 *
 * @param patience virtual seconds after which it is given up
 * @param base another file that it extends
 */
export async function attempt(file: string, patience = 900, base?: string): Promise<Attempt> {
  const texts = [...(base === undefined ? [] : [base]), file].map((each) => readFileSync(each, 'utf8'));
  const text = texts.join('\n');
  const beside = folderBeside(dirname(file));
  const given = givenBy(text, [beside]);
  const { HOSTNAME: _, ...variables } = variablesOf(text, given);
  const read = texts.map((each) => withoutPlugins(each, variables));
  const plugins = [...new Set(read.flatMap((each) => each.plugins))];
  const files = read.map((each) => each.text);
  const contents = resolvedFiles(
    files.map((each) => ({ name: '', text: each })),
    { PWD: folder, ...variables },
  );
  const size = { hosts: Math.max(3, nodesToSpread(contents)), managers: 3, ...sizeFor(text) };
  const lab = rehearsalLab(headerFor(contents, size, 'stacks'));
  const [manager = ''] = lab.cluster.machines.keys();
  const exports = Object.entries({ HOSTNAME: manager, ...variables, ...given })
    .map(([name, value]) => `export ${name}='${value.replaceAll("'", "'\\''")}'; `)
    .join('');
  const run = (line: string) => runCommand(lab, manager, `cd ${folder}; ${exports}${line}`);
  for (const [i, content] of files.entries())
    lab.cluster.machines
      .get(manager)
      ?.host.root.files.writeFile(`${folder}/stack-${i}.yml`, content, { parents: true });
  const options = files.map((_, i) => `-c stack-${i}.yml`).join(' ');
  const refused = (message: string): Attempt => ({
    file,
    up: false,
    refused: true,
    why: message.trim().split('\n').slice(-3),
  });
  const missing = await writeClientFiles(lab, manager, clientFilesOf(contents), beside);
  for (const { kind, path } of missing) if (kind === 'env_file') await write(lab, path, standIns[kind]);
  const config = await run(`docker stack config ${options}`);
  if (config.exit !== 0) return refused(config.stderr);
  const main = base === undefined && lacksImage(config.stdout) ? completedBy(file) : undefined;
  if (main !== undefined) return await attempt(file, patience, main);
  const supplied = await supply(lab, manager, beside, config.stdout);
  const own = supplied.flatMap(({ kind, name }) => (kind === 'image' ? [name] : []));
  await supplyConfigs(
    lab,
    manager,
    config.stdout,
    missing.map(({ path }) => path),
  );
  for (const { kind, path } of missing) await write(lab, path, standIns[kind]);
  const { stderr, exit } = await run(`docker stack deploy -d ${options} s`);
  const other = base === undefined ? definedBy(file, stderr) : undefined;
  if (other !== undefined) return await attempt(file, patience, other);
  if (exit !== 0) return refused(stderr);
  const began = lab.now;
  let since: number | undefined;
  let before = '';
  while (lab.now - began < patience * second) {
    const { stdout: tasks } = await run("docker stack ps s -f desired-state=running --format '{{.ID}}'");
    const waiting = notUp(lab.view());
    if (waiting.length > 0 || tasks !== before) since = undefined;
    if (waiting.length === 0) since ??= lab.now;
    before = tasks;
    if (since !== undefined && lab.now - since >= steady * second)
      return { file, up: true, after: Math.round((since - began) / second), own, plugins, why: [] };
    if (lab.now - began > steady * second && waiting.some((service) => hasNoImage(lab.view(), service))) break;
    await run(`sleep ${pause}`);
  }
  const why: string[] = [];
  for (const service of notUp(lab.view()))
    why.push(`${service.name}: ${(await diagnose({ lab, run }, tasksByService(lab.view())(service.id))).why}`);
  return { file, up: false, own, plugins, why: why.length > 0 ? why : ['its tasks do not stay'] };
}
