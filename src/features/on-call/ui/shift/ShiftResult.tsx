import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { clockText, gradeText, isSettled, scoreOf } from '../../model/shift/marks.ts';
import type { Incident } from '../../model/incident.ts';
import { withQuality } from '../../model/repair-quality.ts';
import type { IncidentGrade } from '../../model/shift/verdict.ts';
import type { ShiftSetting } from './current-shift.ts';
import { openLab } from '../../../../lab/worker/open.ts';
import type { ShiftProgress } from './shift-progress.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { shiftWords } from '../../words/index.ts';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { OnCallPage, useFocusOnChange } from '../OnCallPage.tsx';
import { HandInForm } from './HandInForm.tsx';
import { ShiftHeading } from './ShiftHeading.tsx';
import type { LabStore } from '../../../../client/storage/lab-store.ts';
import { ShiftDebrief } from './ShiftDebrief.tsx';
import * as onCallCss from '../on-call.module.css';
import * as resultsTableCss from '../../../../ui/controls/results-table.module.css';
import * as css from './shift.module.css';

interface Props {
  locale: Locale;
  store: LabStore;
  progress: ShiftProgress;
  incidents: readonly Incident[];
  /** By the lesson's ID. */
  lessonTitles: Readonly<Record<string, string>>;
  setting: ShiftSetting | undefined;
  areReviewsHeld: boolean;
}

/** Grades the hand-in as a teacher's grader would, so that the learner sees the same marks. */
function useGrades(progress: ShiftProgress): readonly (IncidentGrade | null)[] {
  const [grades, setGrades] = useState<readonly (IncidentGrade | null)[]>(() => progress.sections.map(() => null));
  const { finished } = progress;
  useEffect(() => {
    let isShown = true;
    const gradeAll = async (): Promise<void> => {
      for (const [i, section] of progress.sections.entries()) {
        if (!isShown) return;
        const grade = await import('../../model/shift/grader.ts')
          .then(({ gradeIncident }) => gradeIncident(progress.shift, i, section, openLab))
          .catch((): IncidentGrade => ({ verdict: 'failed' }));
        setGrades((known) => known.with(i, grade));
      }
    };
    void gradeAll();
    return () => void (isShown = false);
  }, [progress, finished]);
  return grades;
}

/** The end of a shift: marks and times, the debriefs, the hand-in file, and what it proves. */
export function ShiftResult({
  locale,
  store,
  progress,
  incidents,
  lessonTitles,
  setting,
  areReviewsHeld,
}: Props): JSX.Element {
  const w = shiftWords[locale];
  const grades = useGrades(progress);
  const [debriefed, setDebriefed] = useState<number>();
  useFocusOnChange(debriefed);
  if (debriefed !== undefined && !areReviewsHeld)
    return (
      <ShiftDebrief
        {...{ locale, store, lessonTitles }}
        incident={incidents[debriefed]!}
        lab={progress.finished[debriefed]!.lab}
        onBack={() => setDebriefed(undefined)}
      />
    );
  return (
    <OnCallPage>
      <div class={`${onCallCss.onCallNotice} ${css.shift}`}>
        <ShiftHeading {...{ locale, progress }} />
        {!progress.isOver && <p role="alert">{setting === 'timeUp' ? w.timeUp : w.examEnded}</p>}
        <p class={css.score} role="status">
          {grades.includes(null)
            ? w.checking
            : fill(w.score, { marks: isSettled({ grades }) ? scoreOf({ grades }) : '?', n: grades.length })}
        </p>
        <table class={resultsTableCss.board}>
          <caption class="vh">{w.result}</caption>
          <thead>
            <tr>
              {[w.incident, w.outcome, w.time, w.review].map((heading) => (
                <th scope="col" key={heading}>
                  {heading}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {grades.map((grade, i) => (
              <tr key={i}>
                <th scope="row">{`${i + 1}. ${incidents[i]!.title[locale]}`}</th>
                <td class={grade?.verdict === 'resolved' ? resultsTableCss.solved : ''}>
                  {grade?.verdict === 'resolved' && <Icon name="check" size={14} />}{' '}
                  {grade ? withQuality(gradeText(grade, locale), grade.sideEffects, locale) : '…'}
                </td>
                <td class="num">{progress.finished[i] && clockText(progress.finished[i].seconds)}</td>
                <td>
                  {progress.finished[i] && (
                    <button
                      aria-disabled={areReviewsHeld}
                      type="button"
                      class="btn s"
                      aria-label={fill(w.reviewOf, { i: i + 1 })}
                      onClick={() => areReviewsHeld || setDebriefed(i)}
                    >
                      {w.review}
                    </button>
                  )}
                </td>
              </tr>
            ))}
          </tbody>
        </table>
        <p role="status">{areReviewsHeld && w.reviewsHeld}</p>
        {setting ? (
          <>
            <p>{w.automatic}</p>
            <details open={setting === 'timeUp' || setting === 'ended'}>
              <summary>{w.saveAnyway}</summary>
              <HandInForm {...{ locale, progress }} />
            </details>
          </>
        ) : (
          <>
            <h2>{w.handIn}</h2>
            <HandInForm {...{ locale, progress }} />
            <h2>{w.proves}</h2>
            <p>{w.provesText}</p>
            <h2>{w.provesNot}</h2>
            <ul>
              {Object.values(w.limits).map((limit) => (
                <li key={limit}>{limit}</li>
              ))}
            </ul>
            <p>{w.supervise}</p>
          </>
        )}
        <a class="btn" href={location.pathname}>
          {w.toOnCall}
        </a>
      </div>
    </OnCallPage>
  );
}
