import type { JSX } from 'preact';
import { parseText } from '../../../lessons/formats/exercise/markup.ts';
import type { Locale } from '../../words/index.ts';
import { Prose } from '../text/Prose.tsx';
import * as css from './goal.module.css';

/** Leaving an embed's page would end its lab. */
const link = () => ({ target: '_blank', rel: 'noopener noreferrer' });

/** The text of a hint, with its paragraphs, lists and code blocks. Commands that name no host run on `host`. */
export function HintText({ text, host, locale }: { text: string; host: string; locale: Locale }): JSX.Element {
  return (
    <div class={css.hintText}>
      <Prose nodes={parseText(text)} scope={{ locale, host, link }} />
    </div>
  );
}
