import type { JSX } from 'preact';
import { mayChangeResults } from '../../lab/script/effective-input.ts';
import { drillOf } from '../../lessons/model/drills.ts';
import { Icon } from '../controls/icons.tsx';
import { useLab } from '../lab/context.tsx';

/** Starts a step's drills, and counts those that are done. */
export function DrillButton({ step }: { step: string }): JSX.Element {
  const { lab, lesson: runner, t } = useLab();
  const results = runner?.resultsOf(step);
  const checks = runner?.lesson.steps[runner.indexOf(step)]?.checks ?? [];
  const drills = results?.verdicts.filter((_, i) => drillOf(checks[i]!)) ?? [];
  const done = drills.filter(({ result }) => result?.drill).length;
  // After a change, a new test may take the place of the one that is under way.
  const isUnchanged = lab.lines.findLast(({ input }) => mayChangeResults(input))?.input.type === 'drill.request';
  const isRunning = isUnchanged && drills.some(({ result }) => result && !result.drill);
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
