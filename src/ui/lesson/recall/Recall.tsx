import type { JSX } from 'preact';
import { CommandWords } from '../../controls/CommandWords.tsx';
import { Icon } from '../../controls/icons.tsx';
import { RichText } from '../../controls/RichText.tsx';
import type { Locale } from '../../words/index.ts';
import { recallWords } from '../../words/sections/recall.ts';
import type { Usage } from './taught-commands.ts';
import * as css from './recall.module.css';

/** Asks the learner for a command by its effect, with any values. A click reveals it. */
export function Recall({ usage: { usage, means }, locale }: { usage: Usage; locale: Locale }): JSX.Element {
  const w = recallWords[locale];
  return (
    <details class={css.recall} data-usage={usage}>
      <summary>
        <span class={css.askToType}>
          {w.fromMemory}
          <b class={css.recalled} hidden>
            <Icon name="check" size={12} />
            {w.done}
          </b>
        </span>
        <span class={css.does}>
          <RichText text={means[locale]} />
        </span>
        <span class={css.show}>{w.show}</span>
      </summary>
      <pre>
        <code>
          <CommandWords line={usage} />
        </code>
      </pre>
    </details>
  );
}
