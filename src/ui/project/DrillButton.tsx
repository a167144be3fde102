import type { JSX } from 'preact';
import { Icon } from '../controls/icons.tsx';
import { useLab } from '../lab/context.tsx';

/** Starts a step's drills. */
export function DrillButton({ step }: { step: string }): JSX.Element {
  const { lab, lesson: runner, t } = useLab();
  const results = runner?.resultsOf(step);
  const isRunning = results?.verdicts.some(({ result }) => result && !result.drill);
  const canRun = isRunning === false;
  return (
    <button
      type="button"
      class={results?.met ? 'btn' : 'btn primary'}
      aria-disabled={!canRun}
      onClick={() => canRun && lab.send({ type: 'drill.request' })}
    >
      <Icon name="play" size={14} />
      {isRunning ? t.drill.running : t.drill.run}
    </button>
  );
}
