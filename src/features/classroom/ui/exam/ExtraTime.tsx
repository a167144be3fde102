import { useState } from 'preact/hooks';
import type { JSX } from 'preact';
import { fill } from '../../../../ui/words/index.ts';
import { maxExamMinutes } from '../../model/exam.ts';
import { classWords, examWords } from '../../words/index.ts';
import type { TabProps } from '../board/tab-props.ts';
import { useRequest } from '../state/use-request.ts';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as marksCss from '../marks/marks.module.css';

/** Gives individual learners more time than an exam's limit. */
export function ExtraTime({ locale, board }: TabProps): JSX.Element {
  const w = examWords[locale];
  const [learner, setLearner] = useState('');
  const [minutes, setMinutes] = useState('15');
  const { problem, run } = useRequest(locale);
  const learners = board.rows.value
    .filter(({ teacher }) => !teacher)
    .sort((a, b) => a.name.localeCompare(b.name, locale));
  const set = (id: string, extra: number): void =>
    run(() => board.request('extra-time', { learner: id, minutes: extra }));
  return (
    <section class={formsCss.fields}>
      <h2>{w.extra}</h2>
      <p>{w.extraHelp}</p>
      <form
        class={`row ${formsCss.wrapping} ${marksCss.inputs}`}
        onSubmit={(event) => {
          event.preventDefault();
          set(learner, Number(minutes));
        }}
      >
        <label>
          <span>{classWords[locale].learner}</span>
          <select required value={learner} onChange={(event) => setLearner(event.currentTarget.value)}>
            <option value="">{w.choose}</option>
            {learners.map(({ id, name }) => (
              <option key={id} value={id}>
                {name}
              </option>
            ))}
          </select>
        </label>
        <label>
          <span>{w.extraMinutes}</span>
          <input
            type="number"
            required
            min={0}
            max={maxExamMinutes}
            value={minutes}
            onInput={(event) => setMinutes(event.currentTarget.value)}
          />
        </label>
        <button class="btn">{w.give}</button>
      </form>
      {problem && <p role="alert">{problem}</p>}
      <ul class={marksCss.assignments} aria-live="polite">
        {learners.map(
          ({ id, name, extraMinutes }) =>
            extraMinutes && (
              <li key={id}>
                {fill(w.hasExtra, { name, n: extraMinutes })}
                <button
                  type="button"
                  class="btn s quiet"
                  aria-label={fill(w.takeFrom, { name })}
                  onClick={() => set(id, 0)}
                >
                  {w.take}
                </button>
              </li>
            ),
        )}
      </ul>
    </section>
  );
}
