import type { JSX } from 'preact';
import type { LessonRunner } from '../../client/lesson-runner.ts';
import { Icon } from '../controls/icons.tsx';
import { useLab } from '../lab/context.tsx';
import { isAwaited } from './requirements.ts';

/** Whether a step's test is under way. */
export const isTesting = (runner: LessonRunner | undefined, step: string): boolean =>
  runner?.resultsOf(step)?.verdicts.some(isAwaited) ?? false;

/** Starts a step's drills. While they run, it counts the checks that are done, and stops the rest. */
export function DrillButton({ step, onStop }: { step: string; onStop?: () => void }): JSX.Element {
  const { lab, lesson: runner, announcer, t } = useLab();
  const results = runner?.resultsOf(step);
  const verdicts = results?.verdicts ?? [];
  const done = verdicts.filter((verdict) => !isAwaited(verdict)).length;
  const isRunning = isTesting(runner, step);
  const isRestoring = isRunning && runner!.drills.isRestoring;
  const isOff = results === undefined || lab.isReadOnly || isRestoring;
  const press = ({ detail: clicks }: MouseEvent): void => {
    // The second half of a double click would undo the first.
    if (isOff || clicks > 1) return;
    if (!isRunning) return void lab.send({ type: 'drill.request' });
    runner!.drills.stop();
    announcer.say(t.drill.stopped);
    onStop?.();
  };
  return (
    <button
      type="button"
      class={isRunning || results?.met ? 'btn' : 'btn primary'}
      aria-disabled={isOff}
      onClick={press}
    >
      {!isRestoring && <Icon name={isRunning ? 'stop' : 'play'} size={14} />}
      {isRestoring ? t.drill.restoring : isRunning ? t.drill.stop : t.drill.run}
      {isRunning && !isRestoring && verdicts.length > 1 && (
        <span class="num mute">
          <span class="vh">{t.drill.running} </span>
          {done}/{verdicts.length}
        </span>
      )}
    </button>
  );
}
