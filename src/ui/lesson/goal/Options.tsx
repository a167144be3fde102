import type { JSX } from 'preact';
import { useEffect, useLayoutEffect, useRef } from 'preact/hooks';
import { richText } from '../../controls/RichText.tsx';
import * as badgeCss from '../../controls/badge.module.css';
import * as css from './goal.module.css';

/** Answers as radio buttons. Words, not only colours, mark the chosen answer and whether it is right. */
export function Options(props: {
  name: string;
  label: string;
  options: readonly { id: string; text: string }[];
  picked: string | undefined;
  pickedWord: string;
  /** Whether the chosen answer is right; undefined where answers are not judged. */
  grade?: boolean | undefined;
  /** The correct answer, to mark whether it was chosen or not. The choice can then no longer be changed. */
  marked?: string | undefined;
  markedWord?: string;
  onPick: (id: string) => void;
}): JSX.Element {
  const { picked, grade, onPick } = props;
  const tone = grade === undefined ? '' : grade ? css.ok : css.bad;
  const badge = grade === undefined ? badgeCss.info : grade ? badgeCss.ok : badgeCss.bad;
  const list = useRef<HTMLDivElement>(null);
  // On a slow connection, an answer can be chosen before this script runs. It is kept until the lesson has taken it.
  const early = useRef<string>();
  useLayoutEffect(() => {
    early.current = list.current?.querySelector<HTMLInputElement>('input:checked')?.value;
  }, []);
  useEffect(() => {
    if (picked !== undefined) early.current = undefined;
    else if (early.current !== undefined) onPick(early.current);
  }, [picked, onPick]);
  return (
    <div ref={list} class={css.opts} role="radiogroup" aria-label={props.label}>
      {props.options.map(({ id, text }) => (
        <label key={id} class={`${picked === id ? `${css.on} ${tone}` : ''} ${props.marked === id ? css.answer : ''}`}>
          <input
            class="vh"
            type="radio"
            name={props.name}
            value={id}
            checked={picked === id}
            disabled={props.marked !== undefined}
            onChange={() => props.onPick(id)}
          />
          <span class={css.rd} />
          <span>{richText(text)}</span>
          <span class="row">
            {picked === id && <span class={`${badgeCss.badge} ${badge}`}>{props.pickedWord}</span>}
            {props.marked === id && <span class={`${badgeCss.badge} ${badgeCss.ok}`}>{props.markedWord}</span>}
          </span>
        </label>
      ))}
    </div>
  );
}
