import type { JSX } from 'preact';
import type { Question } from '../../../lessons/model/question.ts';
import { richText } from '../../../ui/controls/RichText.tsx';
import type { Locale } from '../../../ui/words/index.ts';
import * as proseCss from '../../../ui/lesson/text/prose.module.css';

/** A prediction or a question, with its answer folded. Where the answer depends on the swarm, only its reason is given. */
export function KitQuestion(props: { question: Question; locale: Locale }): JSX.Element {
  const { question, options, answer, reason } = props.question;
  const { locale } = props;
  return (
    <details class={proseCss.callout}>
      <summary>{richText(question[locale])}</summary>
      {typeof answer === 'string' && (
        <p>
          <b>{richText(options[answer]![locale])}</b>
        </p>
      )}
      <p>{richText(reason[locale])}</p>
    </details>
  );
}
