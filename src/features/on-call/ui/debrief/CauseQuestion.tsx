import type { JSX } from 'preact';
import { useState } from 'preact/hooks';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { richText } from '../../../../ui/controls/RichText.tsx';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import type { Incident } from '../../model/incident.ts';
import { incidentDebriefWords } from '../../words/index.ts';
import type { Answer } from './use-answer.ts';
import * as boxCss from '../../../../ui/controls/box.module.css';
import * as css from './incident-review.module.css';

interface Props {
  incident: Incident;
  locale: Locale;
}

/** Asks what the cause was, before the debrief tells. */
export function CauseQuestion({
  incident,
  locale,
  onAnswer,
}: Props & { onAnswer: (answer: Answer) => void }): JSX.Element {
  const w = incidentDebriefWords[locale].question;
  const n = incident.faults.length;
  const [chosen, setChosen] = useState<Answer>([]);
  const toggle = (cause: string): void =>
    setChosen(chosen.includes(cause) ? chosen.filter((each) => each !== cause) : [...(n > 1 ? chosen : []), cause]);
  return (
    <div class={css.causeQuestion}>
      <h1 id="_top">{w.title}</h1>
      <fieldset>
        <legend>{n > 1 ? fill(w.chooseSeveral, { n }) : w.chooseOne}</legend>
        {incident.suspects.map(({ cause, title }) => (
          <label key={cause} class={boxCss.box}>
            <input
              type={n > 1 ? 'checkbox' : 'radio'}
              name="cause"
              checked={chosen.includes(cause)}
              onChange={() => toggle(cause)}
            />
            <span>{richText(title[locale])}</span>
          </label>
        ))}
      </fieldset>
      <p class="row">
        <button type="button" class="btn primary" disabled={chosen.length === 0} onClick={() => onAnswer(chosen)}>
          {w.answer}
        </button>
        <button type="button" class="btn quiet" onClick={() => onAnswer([])}>
          {w.unsure}
        </button>
      </p>
    </div>
  );
}

/** Says whether the answer was right, and repeats the wrong parts of it. */
export function AnswerVerdict({
  incident: { faults, suspects },
  locale,
  answer,
}: Props & { answer: Answer }): JSX.Element {
  const w = incidentDebriefWords[locale].question;
  const named = suspects.filter(({ cause }) => answer.includes(cause));
  const wrong = named.filter(({ cause }) => !faults.some((fault) => fault.cause === cause));
  const n = named.length - wrong.length;
  const isRight = n === faults.length && wrong.length === 0;
  const sentences = [
    ...(isRight ? [w.right] : faults.length > 1 ? [fill(w.partly, { n, all: faults.length })] : []),
    ...wrong.map(({ title }) => fill(w.wrong, { title: title[locale] })),
  ];
  return (
    <p class={isRight ? `${css.answerVerdict} ${css.right}` : css.answerVerdict}>
      <Icon name={isRight ? 'check' : 'cross'} size={14} />
      <span>{richText(sentences.join(' '))}</span>
    </p>
  );
}
