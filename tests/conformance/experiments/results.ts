import type { ExperimentSpec, Measure, Measurement } from '../../../src/lessons/experiments/types.ts';
import type { AnsweredStep } from '../comparer/scenario.ts';
import { combinationOf, resultStep, scriptOf } from './generate.ts';
import type { Trial } from './plan.ts';
import { parseSamples } from './samples.ts';

/** Reads a result as `src/lessons/experiments/measure.ts` does. */
export function measurementOf(
  kind: Measure['kind'],
  { stdout = '', stderr = '', exit }: Pick<AnsweredStep, 'stdout' | 'stderr' | 'exit'>,
): Measurement {
  if (kind === 'holds') return { kind, value: exit === 0 };
  if (kind === 'output') return { kind, value: (stdout.trim() || stderr.trim()).split('\n').at(-1)!.trim() };
  const samples = parseSamples(stdout);
  // Otherwise, a loop that never worked would pass for "never", or for failed requests.
  if (kind === 'failures' && !samples.findLast(({ at }) => at <= 0)?.ok)
    throw new Error('Requests already failed before the first event.');
  const later = samples.filter(({ at }) => at > 0);
  if (later.length === 0) throw new Error('There are no samples after the first event.');
  if (kind === 'failures') return { kind, value: later.filter(({ ok }) => !ok).length };
  const since = later[later.findLastIndex(({ ok }) => !ok) + 1];
  return { kind, value: since ? Math.round(since.at) : null };
}

/** The results that were measured, by ID. The recording has to be up to date. */
export function resultsOf(
  spec: ExperimentSpec,
  trial: Trial,
  steps: readonly AnsweredStep[],
): Map<string, Measurement> {
  const { entries } = scriptOf(spec, trial);
  const { measures } = combinationOf(spec, trial);
  return new Map(
    spec.results.flatMap((id, i) => {
      const step = steps[entries.findLastIndex((entry) => entry.step === resultStep(id))];
      return step ? [[id, measurementOf(measures[i]!.kind, step)] as const] : [];
    }),
  );
}
