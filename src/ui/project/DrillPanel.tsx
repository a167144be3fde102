import type { JSX } from 'preact';
import { useEffect, useRef, useState } from 'preact/hooks';
import type { Step } from '../../lessons/model/schema.ts';
import { useLab } from '../lab/context.tsx';
import { prefersStill } from '../lab/motion.ts';
import { reveal } from '../lesson/steps/reading.ts';
import { fill } from '../words/index.ts';
import { projectWords } from '../words/sections.ts';
import { DrillButton } from './DrillButton.tsx';
import { showReplay, type Recordings, type ReplayParts } from './DrillReplay.tsx';
import { RequirementRow, type LinkTo } from './RequirementRow.tsx';
import { drillToPlay, isAwaited, requirementsOf, type Requirement } from './requirements.ts';

interface Props extends ReplayParts {
  step: Step;
  /** Its checks in words. */
  words: readonly string[];
  linkTo?: LinkTo;
}

/** What a step requires, the button that tests it, and the results. */
export function DrillPanel({ step, words, linkTo = () => undefined, ...parts }: Props): JSX.Element {
  const page = useLab();
  const { lab, lesson: runner, editor, announcer, layout, locale } = page;
  const w = projectWords[locale];
  const verdicts =
    runner!.resultsOf(step.id)?.verdicts ??
    step.checks.map(() => ({ met: runner!.progress.isSolved(step.id), result: undefined }));
  const rows = requirementsOf(step, words, verdicts, locale);
  const [recordings] = useState((): Recordings => new WeakMap());
  const watch = (requirement: Requirement | undefined) =>
    requirement && showReplay({ ...parts, own: page, requirement, step, recordings });
  const [isTested, isUnderWay] = [verdicts.some(({ result }) => result?.drill), verdicts.some(isAwaited)];
  const reported = isUnderWay ? undefined : verdicts.find(({ result }) => result?.drill)?.result?.drill?.start.lines;
  const isSavedSince = lab.lines.slice(reported ?? Infinity).some(({ input }) => input.type === 'file.write');
  const warning = editor.unsaved.value.size > 0 ? w.unsaved : isSavedSince && w.savedSince;
  const wasTested = useRef(false);
  const panel = useRef<HTMLElement>(null);
  useOnTested(
    step.id,
    () => {
      const n = rows.filter(({ state }) => state === 'met').length;
      announcer.say(fill(w.tested, { n, all: rows.length }));
      layout.showView('text');
      requestAnimationFrame(() => {
        reveal(panel.current!);
        if (!prefersStill()) watch(drillToPlay(rows, !wasTested.current));
        wasTested.current = true;
      });
    },
    reported,
  );
  const [own, kept] = [rows.filter(({ promisedIn }) => !promisedIn), rows.filter(({ promisedIn }) => promisedIn)];
  // An answer takes a replay, which would hold up the other drills. The first failure often explains the rest.
  const explained = isUnderWay ? undefined : rows.find(({ inquiry }) => inquiry);
  const list = (part: readonly Requirement[]): JSX.Element => (
    <ul class="checks">
      {part.map((row, i) => (
        <RequirementRow key={i} {...{ row, linkTo }} isExplained={row === explained} onWatch={() => watch(row)} />
      ))}
    </ul>
  );
  return (
    <section ref={panel} class="box drills" aria-label={w.title}>
      <header>{w.title}</header>
      <div class="in">
        {own.length > 0 && list(own)}
        {kept.length > 0 && (
          <details class="promises" open={own.length === 0 || kept.some(({ state }) => state === 'failed')}>
            <summary>
              {isTested
                ? fill(w.promisesKept, { n: kept.filter(({ state }) => state === 'met').length, all: kept.length })
                : fill(w.promises, { n: kept.length })}
            </summary>
            {list(kept)}
          </details>
        )}
        <p class="drill-start">
          <DrillButton step={step.id} />
          <small>{warning ? <b>{warning}</b> : w.about}</small>
        </p>
      </div>
    </section>
  );
}

/**
 * Calls back when the results of a test arrive that the learner has just asked for, as opposed to one in a replay.
 * @param reported the length of the script when the test with the present results was asked for
 */
function useOnTested(step: string, onTested: () => void, reported: number | undefined): void {
  const { lab, lesson: runner } = useLab();
  const awaited = useRef<number>();
  useEffect(
    () =>
      lab.eachRun((run) =>
        run.on('line', ({ input }) => {
          if (input.type === 'drill.request' && lab.phase.is === 'live') awaited.current = run.lines.length;
        }),
      ),
    [lab],
  );
  useEffect(() => {
    if (reported === undefined || reported !== awaited.current) return;
    awaited.current = undefined;
    if (runner!.shownStep === step) onTested();
  });
}
