import { TwinError, type TwinFault } from '../../../twin/index.ts';
import { rehearse } from './rehearse.ts';
import { runTrial, type Trial } from './trials/trial.ts';
import { webThreads } from './trials/web-threads.ts';
import type { Assumptions, Progress, Rehearsal, ServiceChange, StackFile } from './types.ts';

/* A worker that rehearses stack files, for pages. It gets one task and ends with its answer. Further copies of it run
 * the trials of large swarms. */

/** What a page asks for. See `RehearsalInput`. */
export interface Task {
  readonly name: string;
  readonly files: readonly StackFile[];
  readonly before?: readonly StackFile[];
  readonly swarm?: string;
  readonly prune?: boolean;
  readonly variables?: Readonly<Record<string, string>>;
  readonly assumptions?: Partial<Assumptions>;
}

/** The worker sends the changes, each trial when it begins, and then a result, or why it can't read the swarm. */
export type Answer =
  | { readonly changes: readonly ServiceChange[]; readonly refusal?: string }
  | Progress
  | { readonly fault: TwinFault }
  | { readonly rehearsal: Rehearsal };

const answer = (message: Answer): void => postMessage(message);

addEventListener('message', ({ data }: MessageEvent<Task | { readonly run: Trial }>) => {
  if ('run' in data) return void runTrial(data.run).then((result) => postMessage(result), reportError);
  const { files, before, ...input } = data;
  rehearse(
    {
      ...input,
      stack: { files },
      ...(before ? { before: { files: before } } : {}),
      onChanges: (changes, refusal) => answer({ changes, ...(refusal === undefined ? {} : { refusal }) }),
      onProgress: answer,
    },
    webThreads(location.href),
  ).then(
    (rehearsal) => answer({ rehearsal }),
    (error: unknown) => {
      if (error instanceof TwinError) answer({ fault: error.fault });
      // The page gets it as an error of the worker.
      else reportError(error);
    },
  );
});
