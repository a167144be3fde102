import type { JSX } from 'preact';
import type { Locale } from '../../words/index.ts';
import type { Usage } from './taught-commands.ts';
import { CommandWords } from '../../controls/CommandWords.tsx';
import { richText } from '../../controls/RichText.tsx';
import * as css from './commands.module.css';

/** Commands, each with its meaning beside it. */
export function Usages({ usages, locale }: { usages: readonly Usage[]; locale: Locale }): JSX.Element {
  return (
    <dl class={css.usages}>
      {usages.map(({ usage, means }) => (
        <div key={usage}>
          <dt>
            <code>
              <CommandWords line={usage} />
            </code>
          </dt>
          <dd>{richText(means[locale])}</dd>
        </div>
      ))}
    </dl>
  );
}
