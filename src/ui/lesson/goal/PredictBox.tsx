import { useContext } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Locale } from '../../words/index.ts';
import { commonWords } from '../../words/sections/common.ts';
import { Icon } from '../../controls/icons.tsx';
import { richText } from '../../controls/RichText.tsx';
import { island, LabContext } from '../../lab/context.tsx';
import { Options } from './Options.tsx';
import { predictionState } from './prediction-state.ts';
import * as boxCss from '../../controls/box.module.css';
import * as css from './goal.module.css';
import * as proseCss from '../text/prose.module.css';

interface Props {
  locale: Locale;
  step: string;
  id: string;
  question: string;
  options: readonly { id: string; text: string }[];
}

/** An optional question before a command. Once the goal is met it marks the answer, and `Verdict` gives the reason. */
export function PredictBox({ locale, step, id, question, options }: Props): JSX.Element {
  const t = commonWords[locale];
  const page = useContext(LabContext);
  const { picked, isTested, answer } = predictionState(page, step, id);
  const state = isTested ? '' : picked === undefined ? `${proseCss.untested} ${proseCss.open}` : proseCss.untested;
  return (
    <section class={`${boxCss.box} ${css.quiz} ${state}`} data-prediction={`${step}/${id}`} aria-label={t.predict}>
      <header>
        <Icon name="eye" />
        <span>{t.predict}</span>
        <span class="grow" />
        <span class={boxCss.aside}>{answer === undefined && t.predictAnswer}</span>
      </header>
      <div class={boxCss.inside}>
        <p class={css.q}>{richText(question)}</p>
        <Options
          name={`${step}/${id}`}
          label={question.replaceAll('`', '')}
          options={options}
          picked={picked}
          pickedWord={t.myGuess}
          grade={answer === undefined ? undefined : picked === answer}
          marked={answer}
          markedWord={t.answer}
          onPick={(option) => page?.lesson?.progress.predict(step, id, option)}
        />
      </div>
    </section>
  );
}

export default island(PredictBox);
