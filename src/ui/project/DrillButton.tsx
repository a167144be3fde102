import type { JSX } from 'preact';
import { drillOf } from '../../lessons/model/drills.ts';
import { Icon } from '../controls/icons.tsx';
import { useLab } from '../lab/context.tsx';
import { isTesting } from './stale-results.ts';

/** Starts a step's drills, and counts those that are done. */
export function DrillButton({ step }: { step: string }): JSX.Element {
  const page = useLab();
  const { lab, lesson: runner, t } = page;
  const results = runner?.resultsOf(step);
  const checks = runner?.lesson.steps[runner.indexOf(step)]?.checks ?? [];
  const drills = results?.verdicts.filter((_, i) => drillOf(checks[i]!)) ?? [];
  const done = drills.filter(({ result }) => result?.drill).length;
  const isRunning = isTesting(page, results?.verdicts ?? []);
  const canRun = results !== undefined && !isRunning;
  return (
    <button
      type="button"
      class={results?.met ? 'btn' : 'btn primary'}
      aria-disabled={!canRun}
      onClick={() => canRun && lab.send({ type: 'drill.request' })}
    >
      <Icon name="play" size={14} />
      {isRunning ? t.drill.running : t.drill.run}
      {isRunning && drills.length > 1 && ` ${done}/${drills.length}`}
    </button>
  );
}
