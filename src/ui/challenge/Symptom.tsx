import type { JSX } from 'preact';
import { richText } from '../controls/RichText.tsx';
import * as css from './challenge-text.module.css';

/** A colleague's report about a broken swarm. */
export const Symptom = ({ by, text }: { by: string; text: string }): JSX.Element => (
  <figure class={css.symptom}>
    <figcaption>{by}</figcaption>
    <blockquote>
      <p>{richText(text)}</p>
    </blockquote>
  </figure>
);
