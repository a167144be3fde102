import { basename, dirname, resolve } from 'node:path';
import { rehearse, stackName, type Stack } from '../rehearsal/index.ts';
import { TwinError, twinLine } from '../twin/index.ts';
import { folderBeside } from './folder-beside.ts';
import { fail, readOptions, secondsOf, wholeOf } from './options.ts';
import { readText } from './read-text.ts';
import { reportOf } from './rehearse-report.ts';

const usage = `usage: rehearse [OPTIONS] STACK.yml …
  Tells what \`docker stack deploy\` would do, by doing it on an emulated swarm: what changes, how the release goes, and
  what it costs to lose a node or the registry. Several files complete each other, as with \`-c\`.
  --swarm FILE       a real swarm, as \`swarmbox rehearse --line\` describes it; otherwise the swarm is empty
  --line             prints the command that writes FILE on a manager of the real swarm
  --before OLD.yml   what runs already
  --name NAME        the stack's name (that of the file)
  --env-file FILE    values of variables, besides those of this shell
  --changes          only what changes, without trying broken images and losses
  --json             the whole report, with the labs' scripts (docs/rehearsal.md)
  --show-values      shows environment values, commands, labels and file contents, which may contain passwords
  --hosts N          hosts of the swarm (3)
  --managers N       how many of them are managers (3)
  --cpus N           processors of each host (8)
  --memory N         gigabytes of memory of each host (16)
  --starts-in N      seconds until your own images answer (2)
  Exits with 1 if it finds something serious, and with 2 if it cannot read a file.`;

const { values, positionals } = readOptions(usage, {
  allowPositionals: true,
  options: {
    swarm: { type: 'string' },
    line: { type: 'boolean', default: false },
    before: { type: 'string', multiple: true, default: [] },
    name: { type: 'string' },
    'env-file': { type: 'string', multiple: true, default: [] },
    changes: { type: 'boolean', default: false },
    json: { type: 'boolean', default: false },
    'show-values': { type: 'boolean', default: false },
    hosts: { type: 'string', default: '3' },
    managers: { type: 'string' },
    cpus: { type: 'string', default: '8' },
    memory: { type: 'string', default: '16' },
    'starts-in': { type: 'string', default: '2' },
  },
});
if (values.line) {
  process.stdout.write(`${twinLine} > swarm.json\n`);
  process.exit(0);
}
const [first] = positionals;
if (first === undefined) fail(usage);

const stackOf = (files: readonly string[]): Stack => ({
  files: files.map((file) => ({ name: basename(file), text: readText(file) })),
  beside: folderBeside(dirname(files[0] ?? '')),
});

/** The name of the file, or that of its folder where the file is called like most. */
function nameOf(file: string): string {
  const own = basename(file).replace(/\.ya?ml$/, '');
  const name = /^(docker-)?(compose|stack)/.test(own) ? basename(dirname(resolve(file))) : own;
  return stackName(name);
}

/** The lines of an env file. */
const pairsIn = (text: string): [string, string][] =>
  [...text.matchAll(/^\s*(?:export\s+)?(\w+)=(.*?)\s*$/gm)].map(([, name = '', value = '']) => [
    name,
    value.replace(/^(["'])(.*)\1$/, '$2'),
  ]);

const hosts = wholeOf('hosts', values.hosts, 1, 100);
const rehearsal = await rehearse({
  name: values.name ?? nameOf(first),
  stack: stackOf(positionals),
  ...(values.before.length > 0 ? { before: stackOf(values.before) } : {}),
  ...(values.swarm === undefined ? {} : { swarm: readText(values.swarm) }),
  variables: {
    ...(process.env as Record<string, string>),
    ...Object.fromEntries(values['env-file'].flatMap((file) => pairsIn(readText(file)))),
  },
  onlyChanges: values.changes,
  showValues: values['show-values'],
  assumptions: {
    hosts,
    managers: wholeOf('managers', values.managers ?? String(Math.min(3, hosts)), 1, Math.min(7, hosts)),
    cpus: wholeOf('cpus', values.cpus, 1, 1000),
    memory: wholeOf('memory', values.memory, 1, 1000),
    startsIn: secondsOf('starts-in', values['starts-in']),
  },
  onTrial: (trial) => {
    if (process.stderr.isTTY) process.stderr.write(`\r\u001b[KTrying: ${trial} …`);
  },
}).catch((error: unknown) => {
  if (error instanceof TwinError) return fail(`${values.swarm ?? ''}: ${error.message}`);
  throw error;
});
if (process.stderr.isTTY) process.stderr.write('\r\u001b[K');
process.stdout.write(values.json ? `${JSON.stringify(rehearsal)}\n` : reportOf(rehearsal));
if (rehearsal.findings.some(({ weight }) => weight === 'serious')) process.exitCode = 1;
