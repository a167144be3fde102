import type { JSX } from 'preact';
import { useEffect, useRef } from 'preact/hooks';
import type { Mistake } from '../../../../course/mistakes.ts';
import { Progress } from '../../../../ui/controls/Progress.tsx';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { lessonEditorWords, type LessonEditorWords } from '../../words/index.ts';
import { kindOf } from './draft.ts';
import type { JobResult } from './protocol.ts';
import type { Session } from './session.ts';
import * as css from '../workshop.module.css';

/** More would only be consequences of the first ones, and slow the page down. */
const mostListed = 50;

/** What the proof has found or, without a finished proof, the parser. */
function resultOf({ proof, reading }: Session): JobResult | undefined {
  const proved = typeof proof.value === 'object' && proof.value.failure === undefined ? proof.value : undefined;
  return proved ?? reading.value;
}

export const mistakesOf = (session: Session): readonly Mistake[] => resultOf(session)?.mistakes ?? [];

function summaryOf({ proof: { value: proof }, reading: { value: reading } }: Session, w: LessonEditorWords): string {
  const describe = ({ failure, mistakes }: JobResult, success: string): string => {
    if (failure !== undefined) return failure === '' ? w.notLoaded : fill(w.crashed, { reason: failure });
    return mistakes.length > 0 ? fill(w.mistakes, { n: mistakes.length }) : success;
  };
  if (proof === 'running') return w.proving;
  if (proof) return describe(proof, w.proved);
  return reading ? describe(reading, w.noMistakes) : w.reading;
}

/** Says whether the lesson has mistakes, and lists them and its warnings as buttons that lead to their lines. */
export function Findings(props: {
  session: Session;
  locale: Locale;
  w: LessonEditorWords;
  onPick: (mistake: Mistake) => void;
}): JSX.Element {
  const { session, locale, w, onPick } = props;
  const mistakes = mistakesOf(session);
  const findings = [...mistakes, ...(resultOf(session)?.warnings ?? [])];
  const summary = summaryOf(session, w);
  const language = kindOf(session.draft.value) === 'exercise' ? locale : 'en';
  const element = useRef<HTMLDivElement>(null);
  const isProving = session.proof.value === 'running';
  useEffect(() => {
    if (isProving) element.current!.scrollIntoView({ block: 'center' });
  }, [isProving]);
  return (
    <div class={css.findings} ref={element}>
      <div class="row">
        <p role="status" class={summary === w.proved ? css.passed : mistakes.length > 0 ? css.mistake : undefined}>
          {summary}
        </p>
        {isProving && <Progress locale={locale} label={w.proving} onCancel={() => session.cancelProof()} />}
        {session.reading.value?.failure === '' && (
          <button type="button" class="btn s" onClick={() => session.read()}>
            {w.retry}
          </button>
        )}
      </div>
      {findings.length > 0 && (
        // A lesson's messages are the same as on the command line, in English.
        <ul lang={language}>
          {findings.slice(0, mostListed).map((mistake, i) => (
            <li key={JSON.stringify(mistake)} class={i < mistakes.length ? undefined : css.onlyWarning}>
              <button type="button" onClick={() => onPick(mistake)}>
                <span class="mono">{`${mistake.file}:${mistake.line}`}</span>{' '}
                {i >= mistakes.length && `${lessonEditorWords[language].warning}: `}
                {mistake.message}
              </button>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}
