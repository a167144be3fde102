import type { ComponentChildren, JSX } from 'preact';
import type { ExplainNode } from '../../../lessons/model/document.ts';
import { Icon } from '../../controls/icons.tsx';
import { richText } from '../../controls/RichText.tsx';
import type { Messages } from '../../words/index.ts';
import * as boxCss from '../../controls/box.module.css';
import * as css from './explain.module.css';
import * as goalCss from '../goal/goal.module.css';

interface Props {
  node: ExplainNode;
  step: string;
  t: Messages;
  /** The explanation. */
  children?: ComponentChildren;
}

/** Asks why, and then explains. It needs no script: `explain.module.css` follows the state of its controls, and `explain-answers.ts` saves it. */
export function Explain({ node: { id, question, options, answer }, step, t, children }: Props): JSX.Element {
  const right = options.find((option) => option.id === answer)!;
  return (
    <div class={css.explain}>
      <div class={boxCss.box}>
        <header>
          <Icon name="bulb" />
          {t.explain.title}
        </header>
        <div class={boxCss.inside}>
          <p>{richText(question)}</p>
          <div class={goalCss.opts} role="radiogroup" aria-label={question.replaceAll('`', '')}>
            {options.map((option) => (
              <div key={option.id} data-right={option === right ? '' : undefined}>
                <label>
                  <input class="vh" type="radio" name={`explain/${step}/${id}`} value={option.id} />
                  <span class={goalCss.rd} />
                  <span>{richText(option.text)}</span>
                </label>
                <div aria-live="polite">
                  <p class={css.reply}>
                    <b>{option === right ? t.explain.right : t.explain.wrong}</b> {richText(option.reply)}
                  </p>
                </div>
              </div>
            ))}
          </div>
          <details class={css.tell}>
            <summary>{t.explain.tell}</summary>
            <p>
              <b>{richText(right.text)}</b>
            </p>
            <p>{richText(right.reply)}</p>
          </details>
        </div>
      </div>
      <div class={`${css.explained} prose`}>{children}</div>
    </div>
  );
}
