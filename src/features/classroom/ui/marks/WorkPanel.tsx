import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { commonWords } from '../../../../ui/words/sections/common.ts';
import type { Assignment } from '../../model/marks/assignments.ts';
import { classWords, markWords } from '../../words/index.ts';
import type { BoardState } from '../state/board.ts';
import { useLearnerWork, type LearnerWork } from './use-learner-work.ts';
import { WorkChecks } from './WorkChecks.tsx';
import type { OpenedWork } from './WorkLab.tsx';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as css from './marks.module.css';

interface Props {
  readonly locale: Locale;
  readonly board: BoardState;
  readonly learner: string;
  readonly assignment: Assignment;
  readonly onOpen: (work: OpenedWork) => void;
}

function statusOf(work: LearnerWork, testsNow: boolean, locale: Locale): string {
  const w = markWords[locale].work;
  if (work.is === 'loading') return commonWords[locale].loading;
  if (work.is === 'tooLarge') return classWords[locale].tooLarge;
  if (work.is !== 'checked') return w[work.is];
  const { steps } = work.lesson;
  const { step, reached, isTest, needsTest, verdicts } = work.checks;
  const place = (text: string, id: string): string | false => {
    const n = steps.findIndex((each) => each.id === id) + 1;
    return n > 0 && fill(text, { n, all: steps.length, title: steps[n - 1]!.title[locale] });
  };
  const count = { n: verdicts.filter(({ met }) => met).length, all: verdicts.length };
  return [
    place(w.reached, reached),
    reached !== step.id && place(w.earlierTest, step.id),
    isTest && fill(testsNow && !needsTest ? w.testedNow : w.tested, count),
    isTest && needsTest && w.workedSince,
  ]
    .filter(Boolean)
    .join(' ');
}

/** What a replay of a learner's lab says about one assignment, and the way into that lab. */
export function WorkPanel({ locale, board, learner, assignment: { item, title }, onOpen }: Props): JSX.Element {
  const w = markWords[locale].work;
  const [testsNow, setTestsNow] = useState(false);
  const work = useLearnerWork(board, learner, item, testsNow);
  const { lab, lesson } = work;
  return (
    <section class={css.learnerWork} aria-label={`${w.show}: ${title[locale]}`}>
      <div class={`row ${formsCss.wrapping}`}>
        <p role="status">{statusOf(work, testsNow, locale)}</p>
        {(testsNow || (work.is === 'checked' && work.checks.needsTest)) && (
          <button type="button" class="btn s" aria-pressed={testsNow} onClick={() => setTestsNow(!testsNow)}>
            {w.testNow}
          </button>
        )}
        {lab && (
          <button type="button" class="btn s" onClick={() => onOpen({ lab, folder: lesson?.project?.folder })}>
            {w.open}
          </button>
        )}
      </div>
      {work.is === 'checked' && <WorkChecks locale={locale} checks={work.checks} />}
    </section>
  );
}
