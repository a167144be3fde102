import { dirname, isAbsolute, resolve } from 'node:path';
import { variablesIn } from '../../features/rehearsal/model/env-file.ts';
import { failsOn, rehearse, type RehearsalInput } from '../../features/rehearsal/model/index.ts';
import { LimitError } from '../../features/rehearsal/model/limits.ts';
import { dataOf } from '../../features/rehearsal/model/parse.ts';
import { annotationsOf } from '../../features/rehearsal/model/report/annotations.ts';
import { terminalText } from '../../text/escape.ts';
import { jsonOf } from '../../features/rehearsal/model/report/json.ts';
import { markdownOf } from '../../features/rehearsal/model/report/markdown.ts';
import { selectionOf } from '../../features/rehearsal/model/report/selection.ts';
import { textOf } from '../../features/rehearsal/model/report/text.ts';
import { TwinError, saveTwinLine } from '../../twin/index.ts';
import { choiceOf, fail, readOptions, secondsOf, wholeOf } from '../../cli/options.ts';
import { uninterrupted } from '../../cli/uninterrupted.ts';
import { formatOptions, formatUsage, printReport, readFormat } from '../../cli/report-format.ts';
import { nameOf, readInput, readRunningStack, readStack } from '../../features/rehearsal/cli/files.ts';
import { writePatch } from '../../features/rehearsal/cli/patch.ts';
import { ProgressDisplay } from '../../features/rehearsal/cli/progress.ts';
import { trialThreads } from '../../features/rehearsal/cli/trial-threads.ts';
import { engineOf } from '../shared/engine-option.ts';

const usage = `usage: swarmbox rehearse [OPTIONS] STACK.yml …
  A dry run of \`docker stack deploy\` on an emulated swarm: what changes, what that causes, and what a broken image or
  a failed node would cost. Several files are merged, as with \`-c\`. See docs/guides/rehearsal.md.
  --before OLD.yml   the version that is running now
  --swarm FILE       a description of your real swarm; without it, the swarm is empty
  --line             print the command that writes this description on a manager
  --name NAME        the stack's name (default: the file's name)
  --env-file FILE    variables to add to those of this shell
  --prune            remove services that are no longer in the files
  --release SERVICE  a service that the release after a first deployment updates; repeat it, or use commas
                     (default: those with your own images)
  --engine N         Docker Engine 29 (default) or 28; --swarm uses the swarm's own version
  --all              show every finding, the what-if table and the assumptions
  --changes          only deploy: skip broken images, failed nodes, and a first deployment's next release
  --fail-on LEVEL    error (default), warning, or any to include serious existing risks
${formatUsage}
  --patch FILE       write the rehearsed fixes to FILE, for \`git apply\`
  --show-values      show environment values, commands, labels and file contents, which may contain passwords
  --hosts N          hosts in the empty swarm (default: 3)
  --managers N       how many of them are managers (default: 3)
  --cpus N           CPUs per host (default: 8)
  --memory N         gigabytes of memory per host (default: 16)
  --starts-in N      seconds that your own images take to start (default: 2)
  A default is a guess, and a guess never fails a deployment. In a pipeline, give --name, --hosts and your variables.
  Exit status: 0 if the deployment passes, 1 if it fails, 2 if it isn't checked: an env file, config or secret is
  missing, a guess makes Docker refuse it, an option is wrong, or the stack is too large.`;

const { values, positionals } = readOptions(usage, {
  allowPositionals: true,
  options: {
    swarm: { type: 'string' },
    line: { type: 'boolean', default: false },
    before: { type: 'string', multiple: true, default: [] },
    name: { type: 'string' },
    'env-file': { type: 'string', multiple: true, default: [] },
    prune: { type: 'boolean', default: false },
    release: { type: 'string', multiple: true, default: [] },
    engine: { type: 'string', default: '29' },
    all: { type: 'boolean', default: false },
    changes: { type: 'boolean', default: false },
    'fail-on': { type: 'string', default: 'error' },
    ...formatOptions,
    patch: { type: 'string' },
    'show-values': { type: 'boolean', default: false },
    hosts: { type: 'string' },
    managers: { type: 'string' },
    cpus: { type: 'string' },
    memory: { type: 'string' },
    'starts-in': { type: 'string' },
  },
});
if (values.line) {
  process.stdout.write(`${saveTwinLine}\n`);
  process.exit(0);
}
const [first] = positionals;
if (first === undefined) fail(usage);

const level = choiceOf('fail-on', values['fail-on'], ['error', 'warning', 'any']);
const format = readFormat(values);
const inputs = [...positionals, ...values.before, ...values['env-file'], values.swarm ?? first].map((file) =>
  resolve(file),
);
if (values.patch !== undefined && (inputs.includes(resolve(values.patch)) || /\.ya?ml$/.test(values.patch)))
  fail(terminalText(`--patch would overwrite ${values.patch}. Give it a file of its own, such as fix.patch.`));
const hosts = wholeOf('hosts', values.hosts ?? '3', 1, 100);
const name = values.name ?? nameOf(first);
const { stack, paths: given } = readStack(positionals);
// Absolute paths are too long to repeat on every line, so reports show only the names of those files.
const paths = new Map([...given].filter(([, path]) => !isAbsolute(path)));
const release = values.release.flatMap((list) => list.split(',')).map((service) => service.trim());
const services = release.length > 0 ? stack.files.flatMap(({ text }) => Object.keys(dataOf(text).services ?? {})) : [];
const unknown = release.find((service) => services.length > 0 && !services.includes(service));
if (unknown !== undefined) fail(terminalText(`--release must be one of ${services.join(', ')}, not "${unknown}"`));
if (release.length > 0 && (values.before.length > 0 || values.changes))
  fail('--release has no effect with --before or --changes, which only rehearse this deployment.');

const input: RehearsalInput = {
  name,
  isNameStated: values.name !== undefined,
  stack,
  ...(values.before.length > 0 ? { before: readRunningStack(values.before) } : {}),
  ...(values.swarm === undefined ? {} : { swarm: readInput(values.swarm, 'swarm description') }),
  variables: {
    ...(process.env as Record<string, string>),
    ...Object.fromEntries(
      values['env-file'].flatMap((file) => Object.entries(variablesIn(readInput(file, 'env file')))),
    ),
  },
  engine: engineOf(values.engine),
  ...(release.length > 0 && { release }),
  prune: values.prune,
  onlyChanges: values.changes,
  showValues: values['show-values'],
  assumptions: {
    ...(values.hosts !== undefined && { hosts }),
    ...(values.managers !== undefined && { managers: wholeOf('managers', values.managers, 1, Math.min(7, hosts)) }),
    ...(values.cpus !== undefined && { cpus: wholeOf('cpus', values.cpus, 1, 1000) }),
    ...(values.memory !== undefined && { memory: wholeOf('memory', values.memory, 1, 1000) }),
    ...(values['starts-in'] !== undefined && { startsIn: secondsOf('starts-in', values['starts-in']) }),
  },
};
const progress = new ProgressDisplay(process, { name, paths, isText: format === 'text', isLong: !values.changes });
const rehearsal = await rehearse({ ...input, ...progress.callbacks }, trialThreads).catch((error: unknown) => {
  progress.clear();
  if (error instanceof LimitError) return fail(terminalText(error.message));
  if (error instanceof TwinError) return fail(terminalText(`${values.swarm ?? ''}: ${error.message}`));
  // Status 1, which Node would use, means that the deployment fails.
  const isAboutFile = error instanceof Error && 'path' in error;
  return fail(isAboutFile ? terminalText(error.message) : `The rehearsal crashed: ${(error as Error).stack ?? ''}`);
});
progress.clear();

const failing = new Set(rehearsal.findings.flatMap((finding) => (failsOn(finding, level) ? finding.kind : [])));
const isUnchecked = rehearsal.verdict.outcome === 'unchecked';
const hasFailed = failing.size > 0 && !isUnchecked;
const shown = selectionOf(rehearsal).shown.flat();
// A run must not fail for a reason that its report leaves out.
const all = values.all || (hasFailed && shown.length === 0);
const hints: string[] = [];
const sharesFolder = values.before.some((file) => dirname(resolve(file)) === dirname(resolve(first)));
if (sharesFolder && stack.files.some(({ text }) => /[ {](env_)?file:/.test(text)))
  hints.push('Both versions read the same config and env files. To compare those, put --before in its own checkout.');
const { patch } = values;
if (patch !== undefined) hints.push(...(await uninterrupted(() => writePatch(patch, rehearsal, given))));
else if (all ? rehearsal.fix : shown.some(({ fix }) => fix))
  hints.push('Add --patch FILE to save the rehearsed fixes as a patch.');
if (hasFailed && rehearsal.verdict.outcome !== 'fails')
  hints.push(`This run fails because of --fail-on ${level}. Fix or accept: ${[...failing].join(', ')}.`);

printReport(format, {
  text: () => textOf(rehearsal, { paths, all, hints, afterChanges: progress.hasPrintedChanges }),
  markdown: () => markdownOf(rehearsal, { paths, all }),
  github: () => textOf(rehearsal, { paths, all, hints }) + annotationsOf(rehearsal, { paths: given, all }),
  json: () => jsonOf(rehearsal),
});
// Only the text report has the hints.
if (values.patch !== undefined && (format === 'markdown' || format === 'json'))
  process.stderr.write(hints.map((hint) => `${terminalText(hint)}\n`).join(''));
process.exitCode = isUnchecked ? 2 : Number(hasFailed);
