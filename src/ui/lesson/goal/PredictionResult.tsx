import type { JSX } from 'preact';
import type { Question } from '../../../lessons/model/question.ts';
import { Icon } from '../../controls/icons.tsx';
import { useLab } from '../../lab/context.tsx';
import { richText } from '../../controls/RichText.tsx';
import { Glyph } from '../../controls/status.tsx';
import { predictionState } from './prediction-state.ts';
import * as css from './goal.module.css';

/** How a prediction turned out, and why. A learner who skipped it gets the answer and the reason. */
export function Verdict({ step, id, question }: { step: string; id: string; question: Question }): JSX.Element | null {
  const page = useLab();
  const { locale, t } = page;
  const { picked, answer } = predictionState(page, step, id);
  if (answer === undefined) return null;
  const isRight = picked === answer;
  const option = (key: string): JSX.Element => richText(question.options[key]?.[locale] ?? key);
  return (
    <div class={css.verdict}>
      {picked !== undefined && <p class={isRight ? css.right : css.wrong}>{t.verdict[isRight ? 'right' : 'wrong']}</p>}
      <p>
        <b>{richText(question.question[locale])}</b>
      </p>
      <dl>
        {picked !== undefined && !isRight && (
          <>
            <dt class={css.wrong}>
              <Glyph name="failed" />
              {t.verdict.said}
            </dt>
            <dd>{option(picked)}</dd>
          </>
        )}
        <dt class={css.right}>
          <Icon name="check" size={12} />
          {t.verdict.answer}
        </dt>
        <dd>{option(answer)}</dd>
      </dl>
      <p class={css.because}>{richText(question.reason[locale])}</p>
    </div>
  );
}
