import { compare, type Comparison } from './convert/compare/index.ts';
import type { EngineChoice } from '../../../lab/index.ts';
import { webThread, workerCount } from '../../../threads/browser.ts';
import { TwinError, type TwinFault } from '../../../twin/index.ts';
import { LimitError } from './limits.ts';
import { convertProject, type ConvertAnswer, type ConvertTask } from './project/convert-project.ts';
import { givenBeside, type GivenFiles, type ReadBlob } from './project/given-files.ts';
import { runRehearsal } from './rehearse.ts';
import { besideOf } from './supply/index.ts';
import type { TrialThreads } from './trials/runner.ts';
import { runTrial, type Trial } from './trials/trial.ts';
import type { Progress, Rehearsal, RehearsalInput, ServiceChange, StackFile, Text } from './types.ts';

/* A worker that converts or compares a project, or rehearses stack files, for pages. It gets one task and ends with its answer.
 * Further copies of it run the trials of large swarms. */

/** What a page asks for. */
export interface Task extends Omit<RehearsalInput, 'stack' | 'before' | 'showValues' | `on${Capitalize<string>}`> {
  readonly files: readonly StackFile[];
  /** The other files in the stack file's folder, by their paths from there: `.env`, `conf/site.conf`, `../shared.env`. */
  readonly beside?: Readonly<Record<string, string>>;
  /** More of them, which are only read when needed. */
  readonly opened?: GivenFiles['opened'];
  readonly before?: readonly StackFile[];
  /** The same for the running version. What it lacks is taken from `beside`. */
  readonly beforeBeside?: Readonly<Record<string, string>>;
}

/** One rehearsal with its values, for the user's own screen, and without them, for whatever leaves the page. */
export interface Reports {
  readonly rehearsal: Rehearsal;
  readonly hidden: Rehearsal;
}

/** The worker sends the changes, each trial when it begins, and then a result, or why there is none. */
export type Answer =
  | { readonly changes: readonly ServiceChange[] }
  | Progress
  | { readonly fault: TwinFault }
  | { readonly limit: Text }
  | Reports;

/** Compares a project with a version of its stack file. */
export interface CompareTask extends Pick<ConvertTask, 'project'> {
  readonly engine: EngineChoice;
  readonly compared: string;
}

export type AnyTask = Task | ConvertTask | CompareTask;
export type AnyAnswer = Answer | ConvertAnswer | Comparison;

/** Workers have it, but pages don't. */
declare const FileReaderSync: new () => { readAsArrayBuffer(blob: Blob): ArrayBuffer };

const readBlob: ReadBlob = (blob) => new Uint8Array(new FileReaderSync().readAsArrayBuffer(blob));

const answer = (message: AnyAnswer): void => postMessage(message);

async function compareProject({ compared: stack, project, engine }: CompareTask): Promise<void> {
  const { answer: converted, folder, options } = convertProject({ project, base: '', edited: '' }, readBlob);
  if (!converted.result.ok) throw new Error(converted.result.message.en);
  answer(await compare(folder, options, converted.result, { engine, stack }));
}

addEventListener('message', ({ data }: MessageEvent<AnyTask | { readonly run: Trial }>) => {
  if ('run' in data) return void runTrial(data.run).then((result) => postMessage(result), reportError);
  if ('compared' in data) return void compareProject(data).catch(reportError);
  if ('project' in data) return answer(convertProject(data, readBlob).answer);
  const { files, beside = {}, opened, before, beforeBeside = {}, ...input } = data;
  const stacks = {
    stack: { files, beside: givenBeside({ texts: beside, opened }, readBlob) },
    ...(before && { before: { files: before, beside: besideOf(beforeBeside) } }),
  };
  const onChanges = (changes: readonly ServiceChange[]): void => answer({ changes });
  const threads: TrialThreads = { count: workerCount(), start: () => webThread(location.href) };
  runRehearsal({ ...input, ...stacks, showValues: true, onChanges, onProgress: answer }, threads)
    .then((reportOf) => answer({ rehearsal: reportOf(true), hidden: reportOf(false) }))
    .catch((error: unknown) => {
      if (error instanceof TwinError) answer({ fault: error.fault });
      else if (error instanceof LimitError) answer({ limit: error.text });
      // The page gets it as an error of the worker.
      else reportError(error);
    });
});
