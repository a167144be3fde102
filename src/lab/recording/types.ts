import type { Micros } from '../../emulator/sim/index.ts';
import type { DiagramName } from '../details/names.ts';
import type { Patch, View } from '../view/view.ts';

/*
 * A recording is a cache of what diagrams need to draw a stretch of a run. Only the build that made it reads it, so its
 * format can change freely.
 */

/** A command that was entered in a terminal. */
export interface RecordedCommand {
  readonly id: number;
  readonly terminal: string;
  readonly host: string;
  readonly at: Micros;
  readonly text: string;
  readonly exit?: number;
  readonly endedAt?: Micros;
}

export type RecordedDetails = Readonly<Partial<Record<DiagramName, object>>>;

/** What changed at one moment. */
export interface RecordedChange {
  readonly at: Micros;
  readonly view?: readonly Patch[];
  readonly details?: readonly Patch[];
  /** A command as it began, or as it ended. */
  readonly command?: RecordedCommand;
}

export interface RunRecording {
  readonly from: Micros;
  readonly until: Micros;
  /** Where its changes begin, if before `from`. That time is only there for History, and has fewer details. */
  readonly since?: Micros;
  /** The state before the first change. */
  readonly view: View;
  readonly details: RecordedDetails;
  readonly changes: readonly RecordedChange[];
}

/** What a recording goes on with. */
export type Continuation = Pick<RunRecording, 'until' | 'changes'>;

/** Nothing to play yet: the script is still being replayed. */
export interface Approach {
  /** How much of the time before the recording has passed, from 0 to 1. */
  readonly share: number;
}

/** A piece of a recording that is played while it's being made. The first after any `Approach` is a recording by itself. */
export interface RecordingPart {
  readonly content: Approach | RunRecording | Continuation;
  readonly isLast: boolean;
  /** Whether the script has led to another state than when it was written. */
  readonly hasDiverged: boolean;
}
