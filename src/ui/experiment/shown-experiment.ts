import type { Micros } from '../../client/phase.ts';
import type { DiagramName, Focus } from '../../lab/index.ts';
import { second } from '../../lab/time.ts';
import type { Measurement } from '../../lessons/experiments/types.ts';
import { fill, type Locale } from '../words/index.ts';
import { experimentWords } from '../words/sections/experiment.ts';

export interface ShownChoice {
  readonly id: string;
  readonly label: string;
  readonly options: readonly { readonly id: string; readonly label: string }[];
}

/** A command, or a fault or a pause in words. */
export interface ShownAction {
  /** Every second piece, from the second on, depends on the choices. */
  readonly pieces: readonly string[];
  readonly isCommand: boolean;
  /** It's a line of the file that the action before it saves. */
  readonly isInFile?: true;
  /** Absent for the first host. */
  readonly host?: string;
  /** When it begins, after the first event. Absent in the set-up. */
  readonly after?: Micros;
  /** Why a command failed. */
  readonly error?: string;
}

export interface ShownCombination {
  readonly options: readonly string[];
  readonly results: readonly Measurement[];
  readonly actions: readonly ShownAction[];
}

/** An experiment in one language, with its results but without its recordings. */
export interface ShownExperiment {
  readonly title: string;
  readonly question: string;
  readonly answer?: string | undefined;
  readonly diagram: DiagramName;
  readonly focus?: Focus | undefined;
  readonly length: Micros;
  readonly choices: readonly ShownChoice[];
  /** Their labels. */
  readonly results: readonly string[];
  readonly combinations: readonly ShownCombination[];
}

/** @param length that of the experiment */
export function resultText({ kind, value }: Measurement, length: Micros, locale: Locale): string {
  const w = experimentWords[locale];
  if (kind === 'time') return value === null ? fill(w.never, { n: length / second }) : fill(w.seconds, { n: value });
  if (kind === 'holds') return value ? w.yes : w.no;
  return String(value) || w.nothing;
}

/** Each choice with its chosen option. */
export const optionsText = (choices: readonly ShownChoice[], options: readonly string[]): string =>
  choices
    .map((choice, i) => `${choice.label}: ${choice.options.find(({ id }) => id === options[i])!.label}`)
    .join(' · ')
    .replaceAll('`', '');
