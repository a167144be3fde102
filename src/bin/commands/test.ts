import { fail, readOptions, secondsOf } from '../../cli/options.ts';
import { ProgressLine } from '../../cli/progress-line.ts';
import { uninterrupted } from '../../cli/uninterrupted.ts';
import { formatOptions, formatUsage, printReport, readFormat } from '../../cli/report-format.ts';
import { terminalText } from '../../text/escape.ts';
import { AttributeError } from '../../blocks/cluster.ts';
import { readHostFiles } from '../../features/runnable-docs/cli/host-files.ts';
import { ignoredBlocks } from '../../features/runnable-docs/cli/ignored-blocks.ts';
import { PageFile } from '../../features/runnable-docs/cli/page-file.ts';
import { annotationsOf, jsonOf, markdownOf, textOf } from '../../features/runnable-docs/cli/report.ts';
import { hasPassed, testPages } from '../../features/runnable-docs/cli/test-pages.ts';
import { second } from '../../lab/time.ts';

const usage = `usage: swarmbox test [OPTIONS] PAGE.md …
  Runs the shell blocks of Markdown pages in order on one emulated swarm, and reports each command that fails or hangs.
  See docs/guides/testing-docs.md.
  --outputs          also compare the sample output, apart from IDs, times and placement
  --update           rewrite the samples that are outdated
  --hosts LIST       the hosts, as in "manager1=192.168.99.100 worker1" (default: those that the pages name)
  --swarm yes|no     whether they form a swarm at the start (default: when a command needs one)
  --engine N         the version of Docker on the hosts, 28 or 29 (default: the page's choice, or 28)
  --files DIR        copy a folder's files into the first host's home directory
  --exclude PATH     leave this file or folder out of that copy (repeatable)
  --set NAME=VALUE   fill in a placeholder, such as <version> (repeatable)
  --strict           also fail if a command has a warning or isn't tested
  --timeout N        virtual seconds after which a command counts as hanging (default: 600)
${formatUsage}
  Exit status: 0 if the pages pass, 1 if they fail or nothing was tested, 2 if an option is wrong or a file
  can't be read.`;

const { values, positionals } = readOptions(usage, {
  allowPositionals: true,
  options: {
    outputs: { type: 'boolean', default: false },
    update: { type: 'boolean', default: false },
    hosts: { type: 'string' },
    swarm: { type: 'string' },
    engine: { type: 'string' },
    files: { type: 'string' },
    exclude: { type: 'string', multiple: true, default: [] },
    set: { type: 'string', multiple: true, default: [] },
    strict: { type: 'boolean', default: false },
    timeout: { type: 'string', default: '600' },
    ...formatOptions,
  },
});
if (positionals.length === 0) fail(usage);
const format = readFormat(values);
const timeout = secondsOf('timeout', values.timeout);
if (timeout < 1 || timeout > 3600) fail(`--timeout must be from 1 to 3600 seconds, not ${timeout}`);
const placeholders = values.set.map((text): [string, string] => {
  const [, name, value] = /^([^=]+)=(.*)$/.exec(text) ?? fail(terminalText(`--set needs NAME=VALUE, not "${text}"`));
  return [name!, value!];
});

/** Ends the program if a file can't be read or written. */
function withFile<T>(path: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    return fail(terminalText(`${path}: ${(error as Error).message}`));
  }
}

const files = positionals.map((path) => withFile(path, () => new PageFile(path)));
const { hosts, swarm, engine, files: folder } = values;
const progress = new ProgressLine();
const entries = await testPages(files, {
  cluster: {
    ...(hosts !== undefined && { hosts }),
    ...(swarm !== undefined && { swarm }),
    ...(engine !== undefined && { engine }),
  },
  samples: values.update ? 'update' : values.outputs ? 'compare' : 'ignore',
  timeout: timeout * second,
  values: new Map(placeholders),
  isStrict: values.strict,
  onProgress: (count) => progress.show('Running the blocks', count),
  ...(folder !== undefined && { files: withFile(folder, () => readHostFiles(folder, values.exclude)) }),
}).catch((error: unknown) =>
  // Status 1, which Node would use, means that a page fails.
  fail(
    error instanceof AttributeError ? terminalText(error.message) : `The test crashed: ${(error as Error).stack ?? ''}`,
  ),
);
progress.clear();
await uninterrupted(() => files.forEach((file) => withFile(file.path, () => file.save())));

const ignored = files.flatMap(ignoredBlocks);
printReport(format, {
  text: () => textOf(entries, ignored),
  markdown: () => markdownOf(entries, ignored),
  github: () => textOf(entries, ignored) + annotationsOf(entries, ignored),
  json: () => jsonOf(entries, ignored),
});
if (!hasPassed(entries)) process.exitCode = 1;
