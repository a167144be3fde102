import type { Warning } from './checks.ts';
import type { BuildStep } from './plan.ts';

/** A status line of a task, such as `sha256:… 12.58MB / 28.23MB`. */
export interface Line {
  /** Sets how many bytes have arrived. */
  grow: (current: number) => void;
  end: () => void;
}

/** One part of a build, with its own status in the progress. */
export interface Task {
  start: () => void;
  /** Adds a status line, which `end` marks as complete. */
  line: (id: string, bytes?: { readonly current: number; readonly total?: number }) => Line;
  /** Adds a line of the command's output. */
  print: (line: string) => void;
  done: (how?: { readonly cached?: boolean; readonly error?: string; readonly id?: string }) => void;
}

/** Receives the progress of a build. */
export interface Reporter {
  /** Starts a task of the builder itself, or one that concerns a base image. */
  task: (title: string) => Task;
  /**
   * Called before the first step, with all steps that will change files, such as `[2/3] RUN …`.
   * @param all the number of instructions, including FROM and ARG
   */
  expect: (steps: readonly { readonly step: BuildStep; readonly label: string }[], all: number) => void;
  /** Called when a stage starts, with the ID of its base image. */
  stage: (original: string, id: string) => void;
  step: (step: BuildStep) => Task;
  warn: (warnings: readonly Warning[]) => void;
  /** Called with the ID of the finished image. */
  made: (id: string) => void;
}
