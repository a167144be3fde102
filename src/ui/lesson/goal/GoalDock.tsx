import type { JSX } from 'preact';
import { useContext, useEffect, useRef, useState } from 'preact/hooks';
import type { LessonRunner } from '../../../client/lesson-runner.ts';
import { hasDrills } from '../../../lessons/model/drills.ts';
import { DrillButton, isTesting } from '../../project/DrillButton.tsx';
import { stalenessOf } from '../../project/stale-results.ts';
import { Icon } from '../../controls/icons.tsx';
import { richText } from '../../controls/RichText.tsx';
import { island, LabContext } from '../../lab/context.tsx';
import { keepFocus } from '../../lab/accessibility/keep-focus.ts';
import { fill, type Locale, type Messages } from '../../words/index.ts';
import { commonWords } from '../../words/sections/common.ts';
import { inBrief, nextToMeet, statusOf } from './check-rows.ts';
import { Checks, checksOf } from './Checks.tsx';
import { useExplanationInView } from '../steps/explanation.ts';
import { ForwardButton } from '../steps/ForwardButton.tsx';
import { nextLessonLink } from '../steps/next-lesson-link.ts';
import { showQuestion, useQuestionInView } from '../steps/questions.ts';
import { solvedStatus } from './solved-status.ts';
import { StepHelp } from './StepHelp.tsx';
import { goBack, goForward } from '../steps/steps.ts';
import { isNextClosed, useWayForward } from '../steps/way-forward.ts';
import { SkippedNotice } from '../steps/SkippedNotice.tsx';
import * as css from './dock.module.css';

interface Props {
  locale: Locale;
  /** The checks of each step in words, by the step's ID. */
  checks: Readonly<Record<string, readonly string[]>>;
  /** Shown until the page has its lesson. */
  firstGoal: string;
  /** That of the goals, which may not be the interface's. */
  language: string;
}

const mostListed = 3;

/**
 * The bar below a lesson's text, with the goal and its checks. A long list, or one in a small window, is folded to the
 * first check that fails. Once the goal is met, it has the way forward instead.
 */
export function GoalDock({ locale, checks, firstGoal, language }: Props): JSX.Element {
  const t = commonWords[locale];
  const page = useContext(LabContext);
  const runner = page?.lesson;
  const step = runner?.shownStep ?? '';
  for (const [id, words] of Object.entries(checks)) page?.checkTexts.set(id, words);
  const shown = runner?.lesson.steps[runner.indexOf(step)];
  // Where the author has written no goal, it's the title. A single check says more, and isn't listed.
  const onlyCheck =
    shown?.checks.length === 1 && shown.goal[locale] === shown.title[locale] ? checks[step]?.[0] : undefined;
  const goal = <bdi lang={language}>{richText(onlyCheck ?? shown?.goal[locale] ?? firstGoal)}</bdi>;
  const rows = checksOf(page, step, checks[step]);
  const hasGoal = (checks[step] ?? Object.values(checks)[0]!).length > 0;
  const failing = nextToMeet(rows);
  const onward = useWayForward();
  // A test of a step that is already solved needs its Stop too.
  const way = isTesting(runner, step) ? undefined : onward;
  useExplanationInView();
  const status = way && solvedStatus(page!, way);
  const canTest = !way && hasDrills(shown);
  const staleness = canTest && stalenessOf(page!, runner!.resultsOf(step)?.verdicts ?? []);
  const toDo = staleness ? t.drill[staleness] : failing && statusOf(failing, t).replace(/\.$/, '');
  const isListed = !way && !canTest && rows.length > 1 && rows.length <= mostListed && !failing?.isQuestion;
  useQuestionInView(failing?.isQuestion === true);
  const [openAt, setOpenAt] = useState<string>();
  const isOpen = openAt === step && failing !== undefined;
  const problem = runner?.progress.store.problem.value;
  const dock = useRef<HTMLElement>(null);
  useEffect(() => keepFocus(dock.current!), []);
  return (
    <section ref={dock} class={`${css.dock} ${way && hasGoal && !failing ? css.met : ''}`} aria-label={t.stepProgress}>
      {problem && <p class={css.dockNote}>{problem === 'full' ? t.storageFull : t.progressLost}</p>}
      {runner && <SkippedNotice />}
      <div class={`${css.dockBar} ${status ? '' : css.withGoal} ${canTest ? css.withTest : ''}`}>
        <div class={css.dockText}>
          <b>{status?.title ?? goal}</b>
          {isListed && <Checks rows={rows.map((row) => inBrief(row, row === failing))} t={t} />}
          <small>
            <span>{status ? status.detail : toDo && richText(toDo)}</span>
            {failing && !canTest && (!status || status.detail) && ' · '}
            {failing?.isQuestion && !isOpen ? (
              <button type="button" class={css.link} onClick={showQuestion}>
                {t.toQuestion}
              </button>
            ) : (
              failing && (
                <button
                  type="button"
                  class={css.link}
                  aria-expanded={isOpen}
                  onKeyDown={({ key }) => key === 'Escape' && setOpenAt(undefined)}
                  onClick={() => setOpenAt(isOpen ? undefined : step)}
                >
                  {isOpen ? t.hideChecks : checksLabel(rows.length, t)}
                </button>
              )
            )}
          </small>
        </div>
        <StepHelp step={step} t={t} isCompact={way !== undefined} hasGoal={hasGoal}>
          {/* The short list only says what is wrong with the first check that fails. */}
          {isListed && failing && (
            <button type="button" class="btn quiet" onClick={() => setOpenAt(isOpen ? undefined : step)}>
              <Icon name="flag" size={14} />
              {isOpen ? t.hideChecks : checksLabel(rows.length, t)}
            </button>
          )}
          {runner && <OtherSteps runner={runner} t={t} />}
        </StepHelp>
        {canTest && <DrillButton step={step} />}
        {way && <ForwardButton way={way} t={t} />}
      </div>
      {isOpen && (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It may scroll, so the keyboard must reach it.
        <div class={css.dockChecks} role="group" aria-label={t.checks} tabIndex={0}>
          <p>{goal}</p>
          <Checks rows={rows} t={t} />
        </div>
      )}
    </section>
  );
}

export default island(GoalDock);

const checksLabel = (n: number, t: Messages): string =>
  n === 1 ? t.wholeGoal : n === 2 ? t.bothChecks : fill(t.allChecks, { n });

/** The menu's ways out of a step: back, and onward without finishing it. */
function OtherSteps({ runner, t }: { runner: LessonRunner; t: Messages }): JSX.Element {
  const at = runner.indexOf(runner.shownStep);
  const isLast = at === runner.lesson.steps.length - 1;
  const link = isLast ? nextLessonLink() : undefined;
  return (
    <>
      {at > 0 && (
        <button type="button" class="btn quiet" onClick={() => goBack(runner)}>
          <Icon name="back" size={14} />
          {t.back}
        </button>
      )}
      {link ? (
        <a class="btn quiet" href={link.href}>
          <Icon name="next" size={14} />
          {link.label}
        </a>
      ) : isNextClosed(runner) ? (
        <p>{t.stepClosed}</p>
      ) : (
        !isLast && (
          <button type="button" class="btn quiet" onClick={() => goForward(runner)}>
            <Icon name="next" size={14} />
            {t.skip}
          </button>
        )
      )}
    </>
  );
}
