import type { ComponentChildren, JSX } from 'preact';
import { useId } from 'preact/hooks';
import { Icon } from '../../../ui/controls/icons.tsx';
import { richText } from '../../../ui/controls/RichText.tsx';
import { fill, type Locale } from '../../../ui/words/index.ts';
import type { Task } from '../model/plan.ts';
import { reviewWords } from '../words/index.ts';
import * as css from './practice.module.css';

interface Props {
  locale: Locale;
  task: Task;
  /** Whether it's the first that is left. */
  isNext: boolean;
  title: string;
  /** What kind of task it is, in words. */
  sort: string;
  /** Its address, or what starts it in place. Undefined once it has started there. */
  start: string | (() => void) | undefined;
  children?: ComponentChildren;
}

export function TaskRow({ locale, task, isNext, title, sort, start, children }: Props): JSX.Element {
  const w = reviewWords[locale];
  const id = useId();
  const button = { class: isNext ? 'btn primary' : 'btn', 'aria-describedby': id };
  return (
    <li>
      <div class={css.task}>
        <div>
          <span id={id} dir="auto">
            {richText(title)}
          </span>
          <small>
            {sort} · {fill(w.minutes, { n: task.minutes })}
          </small>
        </div>
        {task.isDone && start ? (
          <span class={css.done}>
            <Icon name="check" size={14} />
            {w.done}
          </span>
        ) : typeof start === 'string' ? (
          <a {...button} href={start}>
            {w.start}
          </a>
        ) : (
          start && (
            <button type="button" {...button} onClick={start}>
              {w.start}
            </button>
          )
        )}
      </div>
      {children}
    </li>
  );
}
