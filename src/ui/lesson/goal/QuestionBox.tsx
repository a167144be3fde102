import type { JSX } from 'preact';
import { fill, type Locale } from '../../words/index.ts';
import { commonWords } from '../../words/sections/common.ts';
import type { Question } from '../../../lessons/model/question.ts';
import { richText } from '../../controls/RichText.tsx';
import { useLesson } from '../../lab/context.tsx';
import { Options } from './Options.tsx';
import * as css from './goal.module.css';

/** A question about the lab's current state; answering it correctly is one of the step's conditions. */
export function QuestionBox(props: {
  question: Question;
  /** The question's number if the step has several. */
  number: number | undefined;
  locale: Locale;
}): JSX.Element {
  const { question, number, locale } = props;
  const t = commonWords[locale];
  const runner = useLesson();
  const given = runner?.progress.answerTo(question);
  // An author may have numbered the questions too.
  const text = question.question[locale].replace(new RegExp(`^${number}[.)] `), '');
  const reply = given?.right ? question.reason : given?.right === false && question.hint;
  return (
    <div class={given?.right ? `${css.ask} answered` : css.ask}>
      <p>
        {number !== undefined && <b>{fill(t.question, { n: number })}. </b>}
        {richText(text)}
      </p>
      <Options
        name={question.question.en}
        label={text.replaceAll('`', '')}
        options={Object.entries(question.options).map(([id, text]) => ({ id, text: text[locale] }))}
        picked={given?.option}
        pickedWord={given?.right === undefined ? t.answerIt : given.right ? t.right : t.wrong}
        grade={given?.right}
        onPick={(id) => runner?.answer(question, id)}
      />
      <p class={css.because} role="status">
        {reply && richText(reply[locale])}
      </p>
    </div>
  );
}
