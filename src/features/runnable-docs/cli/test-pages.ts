import { readOptions, type Block } from '../../../blocks/page.ts';
import type { Micros } from '../../../emulator/sim/index.ts';
import { clusterOf, type ClusterAttributes } from '../../../blocks/cluster.ts';
import { commandsOf, opensEditor } from '../../../blocks/commands.ts';
import { readPage } from '../../../blocks/machines.ts';
import { isMistake, type Outcome } from '../../../blocks/outcome.ts';
import { isDiscouraged } from '../../../blocks/prose.ts';
import type { Result } from '../model/runner.ts';
import { runsDocker } from '../../../shell/invocations.ts';
import { fenceProblem, optionProblem } from './block-problems.ts';
import { emptyStackWarning, listsEmptyStack } from './empty-stacks.ts';
import type { HostFile } from './host-files.ts';
import { missedFiles } from '../model/missed-files.ts';
import { failedToWrite, fileOnDisk, includedFile, mayDependOn, unsetVariable } from './depends.ts';
import type { MarkdownBlock } from '../../../blocks/markdown/find-blocks.ts';
import type { PageFile } from './page-file.ts';
import { pastingProblem, repairsFor } from './repairs.ts';
import { withValues } from './values.ts';
import { runPages } from './run-pages.ts';
import { differenceOf, isComparable, isShortened, showsProblem } from './samples.ts';
import { SavedFiles } from './saved-files.ts';

export type Status = 'passed' | 'failed' | 'hung' | 'outdated' | 'updated' | 'not tested' | 'skipped';

/** What became of one command, file or skipped block. */
export interface Entry {
  readonly file: string;
  readonly line: number;
  readonly status: Status;
  /** As the page has it. */
  readonly command: string;
  /** A sentence about anything but a plain success. */
  readonly reason?: string | undefined;
  /** What had to be repaired for it, what went wrong with its services afterwards, or why it had no effect. */
  readonly warning?: string | undefined;
  /** Present if samples are compared, but its own can't be. */
  readonly sampleCompared?: false;
  readonly host?: string;
  readonly exitCode?: number | undefined;
  readonly output?: string;
}

export interface TestOptions {
  /** These take the place of the attributes on the pages. */
  readonly cluster: Partial<ClusterAttributes>;
  readonly samples: 'ignore' | 'compare' | 'update';
  readonly timeout: Micros;
  /** Whether a warning, or a command that isn't tested, counts as a failure. */
  readonly isStrict?: boolean;
  /** By the name of their placeholder. */
  readonly values?: ReadonlyMap<string, string>;
  /** For the first host. */
  readonly files?: readonly HostFile[];
  /** Called again and again with the number of blocks that have run. */
  readonly onProgress?: (count: { done: number; total: number }) => void;
}

export const isFailure = ({ status }: Entry): boolean => /^(?:failed|hung|outdated)$/.test(status);

/** A test that has run nothing proves nothing. */
export const hasPassed = (entries: readonly Entry[]): boolean =>
  !entries.some(isFailure) && entries.some(({ status }) => status === 'passed' || status === 'updated');

const meanings: Readonly<Record<Outcome, readonly [Status, string?]>> = {
  passed: ['passed'],
  'failed as expected': ['passed', 'It failed, as the page expects.'],
  'not needed': ['passed', 'What it creates exists already, which the page allows for.'],
  failed: ['failed'],
  stopped: ['failed', 'It was interrupted.'],
  hung: ['hung'],
  incomplete: ['failed', 'The shell waits for more. Is a quotation mark or a closing word missing?'],
  'not emulated': ['not tested', "Swarmbox doesn't emulate this."],
  asks: ['not tested', 'It waits for the reader to type something.'],
  'has placeholder': [
    'not tested',
    'It has a placeholder that only the reader can fill in. To test it, add --set NAME=VALUE.',
  ],
  'no terminal': ['not tested', 'Its host is switched off, or its terminal is still busy.'],
  'not in container': ['not tested', "It's for a shell in a container, and none is open."],
};

interface Placed {
  readonly result: Result;
  /** The file and the line. */
  readonly place: string;
}

/** Turns the results of blocks into entries, in the order of the pages. */
class Entries {
  readonly all: Entry[] = [];
  readonly #options: TestOptions;
  readonly #hosts: readonly string[];
  /** The text of all commands. */
  readonly #script: string;
  /** The commands that weren't carried out. */
  readonly #untested: Placed[] = [];
  /** Those that failed. From the first on, the cluster isn't the one that the page describes. */
  readonly #failures: Placed[] = [];
  readonly #results: Result[] = [];
  readonly #saved = new SavedFiles();

  constructor(options: TestOptions, hosts: readonly string[], script: string) {
    this.#script = script;
    this.#options = options;
    this.#hosts = hosts;
  }

  add(file: PageFile, source: MarkdownBlock, block: Block | undefined, results: readonly Result[]): void {
    const whole = { file: file.path, line: source.start + 1, command: source.text.split('\n')[0]! };
    const problem = optionProblem(source, this.#hosts);
    if (problem !== undefined) return void this.all.push({ ...whole, status: 'failed', reason: problem });
    if (readOptions(source.options).skip !== undefined) return void this.all.push({ ...whole, status: 'skipped' });
    const fence = fenceProblem(source);
    if (fence !== undefined) this.all.push({ ...whole, status: 'not tested', reason: fence });
    if (block && isDiscouraged(block))
      return void this.all.push({
        ...whole,
        status: 'skipped',
        reason: "The page says not to run it. If that's right, give it the option skip.",
      });
    this.#results.push(...results);
    const fails = block?.options.fails !== undefined;
    const warningOf = (result: Result): string | undefined =>
      result.warning ?? this.#missingStack(result, block!) ?? this.#emptyVariable(result);
    const entries = results.map((result): Entry => ({
      ...this.#entryOf(file, source, result),
      warning: fails ? undefined : [...repairsFor(result), warningOf(result)].join(' ').trim() || undefined,
    }));
    const last = entries.at(-1);
    if (last && fails && results.every((result) => result.outcome === 'passed' && !warningOf(result)))
      entries[entries.length - 1] = {
        ...last,
        status: 'failed',
        reason: 'The page expects this to fail, but it works.',
      };
    this.all.push(...entries);
  }

  #entryOf(file: PageFile, source: MarkdownBlock, result: Result): Entry {
    const { command, host, outcome, exit, output } = result;
    const line = source.start + (command?.line ?? 0) + 1;
    const [status, reason = this.#describe(result)] = meanings[outcome];
    const text = command?.written ?? command?.text ?? `(save ${result.typed})`;
    const entry = { file: file.path, line, status, command: text, reason, host, exitCode: exit, output };
    const problem = command && pastingProblem(command, source);
    if (problem !== undefined) return { ...entry, status: 'failed', output: '', reason: problem };
    if (outcome === 'passed') this.#saved.add(result, file.path, source);
    const cause = (isMistake(outcome) || listsEmptyStack(result)) && this.#missingFor(result, file);
    if (cause || status === 'not tested') this.#untested.push({ result, place: `${file.path}:${line}` });
    if (cause) return { ...entry, status: 'not tested', reason: cause };
    if (isFailure(entry)) {
      const earlier =
        this.#failures.findLast((each) => failedToWrite(each.result, result)) ??
        this.#failures.find((each) => mayDependOn(result, each.result));
      this.#failures.push({ result, place: `${file.path}:${line}` });
      if (earlier) return { ...entry, reason: `${reason ?? ''} It may be a consequence of ${earlier.place}.` };
    }
    return status === 'passed' ? { ...entry, ...this.#checkSample(file, source, result) } : entry;
  }

  #missingStack(result: Result, block: Block): string | undefined {
    if (this.#untested.some((each) => each.result === result)) return undefined;
    return emptyStackWarning(result, block, this.#results, () =>
      [...this.#untested, ...this.#failures].some((each) => mayDependOn(result, each.result)),
    );
  }

  /** Docker takes an empty password or setting without complaint. A script that the page loads may set anything. */
  #emptyVariable(result: Result): string | undefined {
    const mayBeSet = /(?:^|[;&] *)(?:source|eval|\.|export \$\S*) /m.test(this.#script);
    if (result.outcome !== 'passed' || mayBeSet || !runsDocker(result.typed)) return undefined;
    const variable = unsetVariable(result, this.#script);
    return variable && `It uses $${variable}, which the page doesn't set, so it ran with an empty value.`;
  }

  /** Says what the test lacks for a command that has failed; undefined if the failure is the page's. */
  #missingFor(result: Result, { path, text }: PageFile): string | undefined {
    if (/^(?:docker: unknown command|unknown flag)/m.test(result.output)) return undefined;
    if (this.#failures.some((each) => failedToWrite(each.result, result))) return undefined;
    const onDisk = this.#options.files ? undefined : fileOnDisk(result, path);
    if (onDisk) return `It needs your ${onDisk.file}. To test it, add "--files ${onDisk.folder}".`;
    const included = includedFile(result, text);
    if (included !== undefined)
      return `Your site generator includes ${included}, but the test doesn't. Name its folder with --files.`;
    const variable = unsetVariable(result, this.#script);
    if (variable !== undefined) return `It uses $${variable}, which the page doesn't set.`;
    const cause = this.#untested.findLast((each) => mayDependOn(result, each.result));
    return cause && `It seems to need ${cause.place}, which wasn't tested.`;
  }

  #describe(result: Result): string | undefined {
    const { outcome, exit, elsewhere } = result;
    if (outcome === 'passed' && elsewhere)
      return `Its sample shows ${elsewhere.service}, which runs on ${elsewhere.hosts.join(', ')} here.`;
    if (outcome === 'hung') return `It was still running after ${this.#options.timeout / 1e6} seconds.`;
    if (outcome !== 'failed') return undefined;
    const [missed] = missedFiles(result);
    const advice = 'Create it on the page, or name the folder that has it with --files.';
    if (missed !== undefined) return `${missed} is missing. ${this.#saved.similarTo(missed) ?? advice}`;
    const ending = exit
      ? `It exited with status ${exit}.`
      : 'A part of it failed, although the exit status hides that.';
    return [ending, ...this.#saved.locateError(result)].join(' ');
  }

  #checkSample(file: PageFile, source: MarkdownBlock, result: Result): Partial<Entry> | undefined {
    const { command, typed, outcome, exit } = result;
    const output = result.stableOutput ?? result.output;
    const { samples } = this.#options;
    const hasSample =
      command && command.sample.join('').trim() !== '' && exit !== undefined && outcome !== 'not needed';
    if (samples === 'ignore' || !hasSample) return undefined;
    if (!isComparable(typed)) return { sampleCompared: false };
    const difference = differenceOf(command.sample, output, typed, this.#hosts);
    if (!difference) return undefined;
    const edit = this.#untested.findLast((each) => opensEditor(each.result.typed));
    if (edit)
      return { status: 'not tested', reason: `Its sample differs, but that may need the edit at ${edit.place}.` };
    const { inSample, inOutput } = difference;
    const reason = [
      inSample === undefined ? [] : `The sample has "${inSample}", but the output doesn't.`,
      inOutput === undefined ? [] : `The output has "${inOutput}", but the sample doesn't.`,
    ]
      .flat()
      .join(' ');
    if (samples === 'compare') return { status: 'outdated', reason };
    const [failure] = this.#failures;
    if (failure)
      return { status: 'outdated', reason: `${reason} It wasn't updated, because ${failure.place} failed before it.` };
    if (showsProblem(output, command.sample))
      return { status: 'outdated', reason: `${reason} It wasn't updated, because the output shows a problem.` };
    if (isShortened(command.sample) || !file.replaceSample(source, command, output === '' ? [] : output.split('\n')))
      return { status: 'outdated', reason: `${reason} Update this sample by hand.` };
    return { status: 'updated', reason };
  }
}

/**
 * Runs the blocks of some pages in order on one lab. New samples are given to the files, which the caller saves.
 * @throws AttributeError
 */
export async function testPages(files: readonly PageFile[], options: TestOptions): Promise<readonly Entry[]> {
  const blocks = withValues(
    files.map(({ markdown }) => readPage(markdown.blocks)),
    options.values ?? new Map(),
  );
  const attributes = files.find(({ markdown }) => markdown.attributes)?.markdown.attributes;
  const [hosts = '', swarm = '', engine = ''] = ['hosts', 'swarm', 'engine'].map((name) => attributes?.get(name));
  const cluster = clusterOf(
    { hosts, swarm, engine, ...options.cluster },
    blocks.flat(),
    files.map(({ text }) => text).join('\n'),
  );
  const results = await runPages(blocks.flat(), cluster, options.timeout, options.files ?? [], options.onProgress);
  const entries = new Entries(
    options,
    cluster.header.topology.hosts.map(({ name }) => name),
    commandsOf(blocks.flat())
      .map(({ text }) => text)
      .join('\n'),
  );
  for (const [f, file] of files.entries())
    for (const [b, source] of file.markdown.blocks.entries()) {
      const block = blocks[f]![b];
      entries.add(file, source, block, (block && results.get(block)) ?? []);
    }
  const isDoubtful = ({ status, warning }: Entry): boolean =>
    status === 'not tested' || (status === 'passed' && warning !== undefined);
  return entries.all.map((entry) => (options.isStrict && isDoubtful(entry) ? { ...entry, status: 'failed' } : entry));
}
