import { useEffect, useState } from 'preact/hooks';
import type { View } from '../../../lab/index.ts';
import { useStage } from '../context.tsx';
import type { TaskRow } from './model/tasks.ts';

/**
 * The lab's time, for folding past tasks. A quiet cluster sends no views, so this also renders the component again when
 * the next of these tasks is due to fold.
 */
export function useFoldClock(view: View, tasks: readonly Pick<TaskRow, 'foldsAt'>[]): number {
  const stage = useStage();
  const [reached, setReached] = useState<{ view: View; now: number }>();
  const now = reached?.view === view ? reached.now : view.clock.now;
  const next = Math.min(...tasks.map(({ foldsAt }) => (foldsAt > now ? foldsAt : Infinity)));
  useEffect(() => {
    if (next === Infinity) return undefined;
    return stage.clock.subscribe((clock) => {
      if (clock && clock.now >= next && stage.isReady) setReached({ view, now: clock.now });
    });
  }, [stage, view, next]);
  return now;
}
