import { useEffect, useRef } from 'preact/hooks';
import { useLab } from '../lab/context.tsx';
import { drillToPlay, type Requirement } from './requirements.ts';

interface Listeners {
  /** Gets the drill that is worth watching, as soon as it has its result. A mere repeat of the last test has none. */
  readonly onDrill: (requirement: Requirement) => void;
  readonly onEnd: () => void;
}

/**
 * Follows a test that the learner has just asked for, as opposed to one in a replay of their lab.
 * @param reported if a test is over, the length of the script when it was asked for
 * @param isCurrent whether a test is over, and nothing has changed since
 * @returns the results that the latest finished test had at its end
 */
export function useTest(
  step: string,
  rows: readonly Requirement[],
  reported: number | undefined,
  isCurrent: boolean,
  { onDrill, onEnd }: Listeners,
): readonly Requirement[] {
  const { lab, lesson: runner } = useLab();
  const awaited = useRef<{ lines: number; isRepeat: boolean; isPlayed?: true }>();
  const wasCurrent = useRef(isCurrent);
  wasCurrent.current = isCurrent;
  const last = useRef<{ reported?: number; rows: readonly Requirement[] }>({ rows: [] });
  useEffect(
    () =>
      lab.eachRun((run) =>
        run.on('line', ({ input }) => {
          if (input.type === 'drill.request' && lab.phase.is === 'live')
            awaited.current = { lines: run.lines.length, isRepeat: wasCurrent.current };
        }),
      ),
    [lab],
  );
  useEffect(() => {
    const test = runner!.shownStep === step ? awaited.current : undefined;
    const drill = drillToPlay(rows, last.current.rows);
    if (test && !test.isPlayed && drill?.run?.report.start.lines === test.lines) {
      test.isPlayed = true;
      // Not every change is noticed, so another verdict is news even then.
      if (!test.isRepeat || drill.state !== last.current.rows[rows.indexOf(drill)]?.state) onDrill(drill);
    }
    if (reported === undefined) return;
    const isAsked = reported === awaited.current?.lines;
    if (isAsked || last.current.reported === undefined) last.current = { reported, rows };
    if (!isAsked) return;
    awaited.current = undefined;
    if (test) onEnd();
  });
  return last.current.rows;
}
