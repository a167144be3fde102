import type { Verdict } from '../compare.ts';
import type { RecordedStep } from './transcript.ts';

type Outcome = Pick<Verdict, 'loose' | 'difference'> & { step: { i: number; host: string; cmd?: string } };

export interface Difference {
  step: Outcome['step'];
  /** The number of seeds with which the step differs. */
  seeds: number;
  /** How it differs with the first of them. */
  lines: string[];
}

const shownLines = 20;

/** The steps that differ in at least one replay, in their order. */
export function collectDifferences(replays: readonly (readonly Outcome[])[]): Difference[] {
  const found = new Map<number, Difference>();
  for (const { step, difference } of replays.flat().filter(({ loose }) => !loose)) {
    const known = found.get(step.i) ?? { step, seeds: 0, lines: difference };
    found.set(step.i, { ...known, seeds: known.seeds + 1 });
  }
  return [...found.values()].sort((a, b) => a.step.i - b.step.i);
}

export function describeDifferences(differences: readonly Difference[], seeds: number, steps: number): string[] {
  const always = differences.filter((difference) => difference.seeds === seeds);
  const sometimes = differences.filter((difference) => difference.seeds < seeds);
  const section = (heading: string, list: readonly Difference[]): string[] =>
    list.length === 0 ? [] : [`${heading} (- real swarm, + emulator):`, ...list.flatMap(describe)];
  const describe = ({ step, seeds: count, lines }: Difference): string[] => [
    `  [${step.i}] ${step.host}$ ${step.cmd ?? ''}${count < seeds ? `  (${count} of ${seeds} seeds)` : ''}`,
    ...lines.slice(0, shownLines).map((line) => `      ${line}`),
    ...(lines.length > shownLines ? [`      … and ${lines.length - shownLines} more`] : []),
  ];
  return [
    ...section('Different with every seed', always),
    ...section('Different with some seeds', sometimes),
    `Steps compared: ${steps}. Different with every seed: ${always.length}. Different with some seeds: ${sometimes.length}.`,
  ];
}

/** Points out steps that usually mean that the scenario didn't go as its author planned. */
export const warningsAbout = (steps: readonly RecordedStep[]): string[] =>
  steps.flatMap(({ i, cmd = '', cut_short, met, value }) => {
    if (cut_short) return `Warning: step ${i} was cut short: ${cmd}`;
    if (met === false) return `Warning: step ${i} timed out waiting for: ${cmd}`;
    return value === '' ? `Warning: step ${i} captured nothing: ${cmd}` : [];
  });
