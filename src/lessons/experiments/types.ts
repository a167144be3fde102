import type { Micros } from '../../lab/time.ts';
import type { DiagramName, Focus, OwnRegistries, Script, Topology } from '../../lab/index.ts';
import type { RunRecording } from '../../lab/recording/types.ts';
import type { CheckCall } from '../checks/call.ts';
import type { Compared } from '../checks/predicate.ts';
import type { ActionData } from '../formats/data.ts';
import type { Command } from '../model/schema.ts';

/* An experiment is plain data, without words: those are in its `ExperimentNode`. */

export const experimentLimits = { choices: 3, combinations: 48, results: 2, length: 600_000_000 };

export interface ExperimentChoice {
  readonly id: string;
  readonly options: readonly string[];
}

/** An action, or some time without one. */
export type ExperimentEvent = ActionData | { readonly wait: Micros };

/** How a result is found. */
export type Measure =
  | { readonly kind: 'failures' }
  /** The time from which a check holds until the end. */
  | { readonly kind: 'time'; readonly check: CheckCall }
  | { readonly kind: 'holds'; readonly check: CheckCall }
  | { readonly kind: 'output'; readonly command: string | Command };

/** A result. A `time` is in whole seconds, and null if it never came. An `output` is the last line of a command's. */
export type Measurement =
  | { readonly kind: 'failures'; readonly value: number }
  | { readonly kind: 'time'; readonly value: number | null }
  | { readonly kind: 'holds'; readonly value: boolean }
  | { readonly kind: 'output'; readonly value: string; readonly isError?: true };

/** An action or event, and the index of the entry in `lab.yaml` that it comes from. */
export interface Sourced<T> {
  readonly action: T;
  readonly index: number;
}

/** An experiment with one option of each choice filled in. */
export interface Combination {
  readonly options: readonly string[];
  readonly start: Topology;
  readonly own?: OwnRegistries;
  /** The course's and the lesson's files. */
  readonly files: readonly ActionData[];
  readonly setup: readonly Sourced<ActionData>[];
  readonly events: readonly Sourced<ExperimentEvent>[];
  /** In the order of the experiment's `results`. */
  readonly measures: readonly Measure[];
}

/** What the author says about a result, in all combinations that have certain options. */
export interface ResultClaim {
  /** Of its entry in `expects`. */
  readonly index: number;
  readonly when: Readonly<Record<string, readonly string[]>>;
  readonly result: string;
  /** A string is part of an output, and null means never. */
  readonly expected: Compared | boolean | string | null;
  /** As the author wrote that. */
  readonly written: string;
}

export interface ExperimentSpec {
  readonly id: string;
  /** The ID of its lesson. */
  readonly lesson: string;
  readonly diagram: DiagramName;
  readonly focus?: Focus;
  /** From the first event to the end. */
  readonly length: Micros;
  readonly choices: readonly ExperimentChoice[];
  readonly results: readonly string[];
  /** In the order of the options. The last choice changes fastest. */
  readonly combinations: readonly Combination[];
  readonly claims: readonly ResultClaim[];
}

export interface EventOutcome {
  /** When it began, after the first event. */
  after: Micros;
  /** Absent unless it's a command that has ended. */
  exit?: number;
  /** The line in which a failed command says why. */
  error?: string;
}

/** What became of one combination. */
export interface CombinationRun {
  readonly recording: RunRecording;
  /** It leads to the same cluster as the recording shows. */
  readonly script: Script;
  /** When the first event took place. */
  readonly origin: Micros;
  readonly events: readonly EventOutcome[];
  readonly results: readonly Measurement[];
}

export const isWait = (event: ExperimentEvent): event is { readonly wait: Micros } =>
  typeof event === 'object' && 'wait' in event;
