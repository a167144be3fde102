import type { ComponentChildren, JSX } from 'preact';
import { fill } from '../../../../../ui/words/index.ts';
import type { ClassWords } from '../../../words/index.ts';
import type { LessonChoice } from '../../teach/LessonOptions.tsx';
import * as resultsTableCss from '../../../../../ui/controls/results-table.module.css';

/** The learners of one lesson, with a column for each step. The board names the last column. */
export function LessonTable(props: {
  w: ClassWords;
  /** Absent: a free lab. */
  lesson: LessonChoice | undefined;
  last: string;
  children: ComponentChildren;
}): JSX.Element {
  const { w, lesson, last, children } = props;
  return (
    <div class={resultsTableCss.scroll}>
      <table class={resultsTableCss.board}>
        <caption>{lesson?.title ?? w.freeLab}</caption>
        <thead>
          <tr>
            <th scope="col">{w.learner}</th>
            {lesson?.steps.map(({ id, title }, i) => (
              <th scope="col" key={id} title={title}>
                <span class="vh">{fill(w.step, { n: i + 1 })}</span>
                <span aria-hidden="true">{i + 1}</span>
              </th>
            ))}
            <th scope="col">{last}</th>
          </tr>
        </thead>
        <tbody>{children}</tbody>
      </table>
    </div>
  );
}
