import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { LearnerRow } from '../../../classroom/protocol.ts';
import type { Lesson, Step } from '../../../lessons/schema.ts';
import type { Locale } from '../../words/index.ts';
import type { ClassWords } from '../../words/sections.ts';
import { richText } from '../RichText.tsx';
import { loadLesson } from '../../state/load-lesson.ts';

interface Props {
  readonly w: ClassWords;
  readonly locale: Locale;
  readonly learners: readonly LearnerRow[];
}

/** What most have, of those who have any. */
function commonest(all: readonly (string | undefined)[]): string | undefined {
  const count = (one: string | undefined): number => all.filter((other) => other === one).length;
  return all.filter((one) => one !== undefined).sort((a, b) => count(b) - count(a))[0];
}

/**
 * How many learners expect what, before the cluster answers. It begins with the step that most are at, and shows no
 * names, so that it can be projected.
 */
export function Guesses({ w, locale, learners }: Props): JSX.Element | null {
  const id = commonest(learners.map(({ standing }) => standing?.lesson));
  const [lesson, setLesson] = useState<Lesson>();
  const [chosen, setChosen] = useState('');
  useEffect(() => void loadLesson(id ?? '').then(setLesson), [id]);
  const rows = learners.filter(({ standing }) => standing?.lesson === id);
  const asking = lesson?.steps.filter(({ predictions }) => predictions) ?? [];
  const present = commonest(rows.map(({ standing }) => standing?.step));
  const step = asking.find((each) => each.id === (chosen || present)) ?? asking[0];
  if (lesson?.id !== id || !step) return null;
  return (
    <details class="guesses">
      <summary>{w.guesses}</summary>
      <label class="row">
        <span class="vh">{w.guessesOf}</span>
        <select value={step.id} onChange={(event) => setChosen(event.currentTarget.value)}>
          {asking.map((each) => (
            <option key={each.id} value={each.id}>
              {each.title[locale]}
            </option>
          ))}
        </select>
      </label>
      {Object.keys(step.predictions ?? {}).map((question) => (
        <Answers key={question} {...{ step, question, locale, rows }} />
      ))}
    </details>
  );
}

function Answers(props: { step: Step; question: string; locale: Locale; rows: readonly LearnerRow[] }): JSX.Element {
  const { step, question, locale, rows } = props;
  const { question: text, options } = step.predictions![question]!;
  const given = rows.flatMap(({ standing }) => standing?.guesses?.[`${step.id}/${question}`] ?? []);
  return (
    <>
      <p class="q">{richText(text[locale])}</p>
      <ul>
        {Object.entries(options).map(([option, words]) => {
          const n = given.filter((one) => one === option).length;
          return (
            <li key={option}>
              <span>{richText(words[locale])}</span>
              <meter min={0} max={Math.max(1, given.length)} value={n} aria-hidden="true" />
              <b class="num">{n}</b>
            </li>
          );
        })}
      </ul>
    </>
  );
}
