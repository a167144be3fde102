import { TwinError, type TwinFault } from '../twin/index.ts';
import { combinedSuggestion } from './suggestions.ts';
import { rehearse } from './rehearse.ts';
import type { Assumptions, Cure, Rehearsal, StackFile, TrialName } from './types.ts';

/* A worker that rehearses stack files, for pages. It gets one task and ends with its answer. */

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

/** A rehearsal, and the cures of all its findings as one. */
export interface Result {
  readonly rehearsal: Rehearsal;
  readonly cure: Cure;
}

/** What the worker tells: each trial when it begins, and at last a result, or why the swarm's description is none. */
export type Answer = { readonly trial: TrialName } | { readonly fault: TwinFault } | Result;

const answer = (message: Answer): void => postMessage(message);

addEventListener('message', ({ data }: MessageEvent<Task>) => {
  const { files, before, ...input } = data;
  rehearse({
    ...input,
    stack: { files },
    ...(before ? { before: { files: before } } : {}),
    onTrial: (trial) => answer({ trial }),
  }).then(
    (rehearsal) => answer({ rehearsal, cure: combinedSuggestion(rehearsal.findings) }),
    (error: unknown) => {
      if (error instanceof TwinError) answer({ fault: error.fault });
      // The page gets it as an error of the worker.
      else reportError(error);
    },
  );
});
