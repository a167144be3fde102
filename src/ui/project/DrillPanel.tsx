import type { JSX } from 'preact';
import { useRef, useState } from 'preact/hooks';
import type { Judgement } from '../../lessons/checks/predicate.ts';
import { drillOf } from '../../lessons/model/drills.ts';
import type { Step } from '../../lessons/model/schema.ts';
import { isTyping } from '../controls/is-typing.ts';
import { useLab } from '../lab/context.tsx';
import { prefersStill } from '../lab/motion.ts';
import { reveal } from '../lesson/steps/reading.ts';
import { fill } from '../words/index.ts';
import { projectWords } from '../words/sections/project.ts';
import { DrillButton } from './DrillButton.tsx';
import { showReplay, type Recordings, type ReplayParts } from './DrillReplay.tsx';
import { PassedFiles } from './PassedFiles.tsx';
import { ReportButton } from './ReportButton.tsx';
import { RequirementRow, type LinkTo } from './RequirementRow.tsx';
import { isAwaited, obstacleIn, requirementsOf, untested, type Requirement } from './requirements.ts';
import { sharedTest } from './shared-test.ts';
import { changeSince, stalenessOf } from './stale-results.ts';
import { useScores } from './use-scores.ts';
import { useTest } from './use-test.ts';
import * as boxCss from '../controls/box.module.css';
import * as goalCss from '../lesson/goal/goal.module.css';
import * as css from './project.module.css';

interface Props extends ReplayParts {
  step: Step;
  /** Its checks in words. */
  words: readonly string[];
  linkTo?: LinkTo;
}

const isBroken = ({ state, promisedIn }: Requirement): boolean => state === 'failed' && promisedIn !== undefined;

const deploys = ({ checks }: Step): boolean =>
  checks.some((check) => drillOf(check)?.before.some(({ isDeployment }) => isDeployment));

/** What a step requires, the button that tests it, and the results. */
export function DrillPanel({ step, words, linkTo = () => undefined, ...parts }: Props): JSX.Element {
  const page = useLab();
  const { lesson: runner, announcer, layout, locale } = page;
  const w = projectWords[locale];
  const verdicts: readonly Judgement[] =
    runner!.resultsOf(step.id)?.verdicts ??
    step.checks.map(() => ({ met: runner!.progress.isSolved(step.id), result: undefined }));
  const rows = requirementsOf(step, words, verdicts, locale);
  const [recordings] = useState((): Recordings => new WeakMap());
  const watch = (requirement: Requirement, isNews = false): void =>
    showReplay({ ...parts, own: page, requirement, step, recordings, isNews });
  const isUnderWay = verdicts.some(isAwaited);
  const reported = isUnderWay ? undefined : verdicts.find(({ result }) => result?.drill)?.result?.drill?.start.lines;
  const staleness = stalenessOf(page, verdicts);
  const isStale = changeSince(page, verdicts) !== undefined;
  const isUndeployed = verdicts.every(({ met }) => met) && verdicts.some((each) => each.isUndeployed);
  const warning = staleness ? w[staleness] : isUndeployed && w.undeployed;
  const panel = useRef<HTMLElement>(null);
  const isOver = reported !== undefined;
  const former = useTest(step.id, rows, reported, isOver && !isStale, {
    onDrill: (requirement) => prefersStill() || isTyping() || watch(requirement, true),
    onEnd: () => {
      announcer.say(fill(w.tested, { n: rows.filter(({ state }) => state === 'met').length, all: rows.length }));
      if (!isTyping()) layout.showView('text');
      requestAnimationFrame(() => reveal(panel.current!));
    },
  });
  const scores = useScores(step, rows);
  const [own, kept] = [rows.filter(({ promisedIn }) => !promisedIn), rows.filter(({ promisedIn }) => promisedIn)];
  // An answer takes a replay, which would hold up the other drills. The first failure often explains the rest.
  const explained = isUnderWay ? undefined : rows.find(({ inquiry }) => inquiry);
  const obstacle = obstacleIn(rows);
  const list = (part: readonly Requirement[]): JSX.Element => (
    <ul class={goalCss.checks}>
      {rows.map(
        (row, i) =>
          part.includes(row) && (
            <RequirementRow
              key={i}
              row={row === obstacle ? untested(row) : row}
              linkTo={linkTo}
              former={isOver || isUnderWay ? undefined : former[i]}
              score={scores[i]}
              isExplained={row === explained && row !== obstacle}
              onWatch={() => watch(row)}
            />
          ),
      )}
    </ul>
  );
  return (
    <section ref={panel} class={`${boxCss.box} ${css.drills} ${isStale ? css.stale : ''}`} aria-label={w.title}>
      <header>
        <span class="grow">{w.title}</span>
        {isOver && !obstacle && kept.length > 0 && !isStale && (
          <ReportButton
            {...parts}
            read={() => sharedTest(page, step, rows, linkTo)}
            isPrimary={own.length === 0 && kept.every(({ state }) => state === 'met')}
          />
        )}
      </header>
      <div class={boxCss.inside}>
        {obstacle && (
          <ul class={`${goalCss.checks} ${css.obstacle}`}>
            <RequirementRow
              row={{ ...obstacle, words: w.notStarted, promisedIn: undefined }}
              {...{ linkTo, former: undefined, score: undefined }}
              isExplained={obstacle === explained}
              onWatch={() => watch(obstacle)}
            />
          </ul>
        )}
        {own.length > 0 && list(own)}
        {kept.length > 0 && (
          <details class={css.promises} open={own.length === 0 || (!obstacle && [...kept, ...former].some(isBroken))}>
            <summary>
              {isOver && !obstacle
                ? fill(w.promisesKept, { n: kept.filter(({ state }) => state === 'met').length, all: kept.length })
                : fill(w.promises, { n: kept.length })}
            </summary>
            {list(kept)}
          </details>
        )}
        <p class={css.drillStart}>
          <DrillButton step={step.id} />
          <small>{warning ? <b>{warning}</b> : deploys(step) ? w.aboutDeployed : w.about}</small>
        </p>
        <PassedFiles isPassing={runner!.resultsOf(step.id)?.met !== false} />
      </div>
    </section>
  );
}
