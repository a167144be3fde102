import { useEffect, useState } from 'preact/hooks';
import type { JSX } from 'preact';
import type { LearnerRow } from '../../model/protocol.ts';
import type { Question } from '../../../../lessons/model/question.ts';
import type { Step } from '../../../../lessons/model/schema.ts';
import { commonest, votesOn } from '../state/tally.ts';
import { useLessonContent } from './use-lesson-content.ts';
import { fill, type Locale } from '../../../../ui/words/index.ts';
import { agendaWords } from '../../../plans/words/index.ts';
import { classWords } from '../../words/index.ts';
import { Icon } from '../../../../ui/controls/icons.tsx';
import { richText } from '../../../../ui/controls/RichText.tsx';
import { LessonOptions, type LessonChoice } from '../teach/LessonOptions.tsx';
import { useFit } from '../../../plans/ui/slides/use-fit.ts';
import * as css from '../class.module.css';
import * as formsCss from '../../../../ui/controls/forms.module.css';
import * as projectorCss from '../../../plans/ui/slides/projector.module.css';

/* How many learners chose each answer to a prediction. No names are shown. */

interface Prediction {
  /** `STEP/PREDICTION` */
  readonly key: string;
  readonly step: Step;
  /** The number of the step, from 1. */
  readonly n: number;
  readonly question: Question;
  readonly votes: readonly string[];
}

/** The predictions of a lesson with their votes, and the last one that most of the class has reached. */
function usePredictions(
  id: string,
  learners: readonly LearnerRow[],
  planned?: readonly string[],
): { all: Prediction[]; reached: Prediction | undefined } {
  const steps = useLessonContent(id)?.steps ?? [];
  const all = steps
    .flatMap((step, i) =>
      Object.entries(step.predictions ?? {}).map(([name, question]) => {
        const key = `${step.id}/${name}`;
        return { key, step, n: i + 1, question, votes: votesOn(id, key, learners) };
      }),
    )
    .filter(({ step }) => planned?.includes(step.id) ?? true);
  const busiest = commonest(learners.map(({ standing }) => (standing?.lesson === id ? standing.step : undefined)));
  const n = steps.findIndex((step) => step.id === busiest) + 1;
  return { all, reached: all.find((each) => each.n === n) ?? all.findLast((each) => each.n < n) };
}

/** The votes on the teacher's board: those of the class's lesson, until the teacher chooses another. */
export function Guesses(props: {
  locale: Locale;
  lesson: LessonChoice;
  lessons: readonly LessonChoice[];
  learners: readonly LearnerRow[];
}): JSX.Element {
  const { locale, lesson, lessons, learners } = props;
  const w = classWords[locale];
  const [id, setId] = useState(lesson.id);
  const [chosen, setChosen] = useState('');
  useEffect(() => setId(lesson.id), [lesson.id]);
  const { all, reached } = usePredictions(id, learners);
  const step = all.find((each) => each.step.id === chosen)?.step ?? (reached ?? all[0])?.step;
  return (
    <div>
      <div class={`row ${formsCss.toolsRow}`}>
        <select aria-label={w.lesson} value={id} onChange={(event) => setId(event.currentTarget.value)}>
          <LessonOptions w={w} lessons={lessons.filter((each) => each.id === each.folder)} />
        </select>
        {step && (
          <select aria-label={w.guessesOf} value={step.id} onChange={(event) => setChosen(event.currentTarget.value)}>
            {[...new Set(all.map((each) => each.step))].map((each) => (
              <option key={each.id} value={each.id}>
                {each.title[locale]}
              </option>
            ))}
          </select>
        )}
      </div>
      {all
        .filter((each) => each.step === step)
        .map((prediction) => (
          <Votes key={prediction.key} {...{ locale, prediction }} hasResults />
        ))}
      {!step && <p class="mute">{w.noGuesses}</p>}
    </div>
  );
}

/** A prediction on the projector. Counts and answer stay hidden until the teacher shows them, so that nobody is swayed. */
export function Poll(props: {
  locale: Locale;
  id: string;
  planned: readonly string[] | undefined;
  learners: readonly LearnerRow[];
}): JSX.Element | null {
  const { locale, id, planned, learners } = props;
  const w = agendaWords[locale];
  const [chosen, setChosen] = useState<{ key: string; hasResults: boolean }>();
  const { all, reached } = usePredictions(id, learners, planned);
  const prediction = all.find(({ key }) => key === chosen?.key) ?? reached;
  const card = useFit();
  if (!prediction) return null;
  const hasResults = chosen?.hasResults ?? false;
  const next = all[(all.indexOf(prediction) + 1) % all.length]!;
  return (
    <section class={`${projectorCss.card} ${projectorCss.poll}`} ref={card}>
      <h2>
        {fill(w.prediction, { n: prediction.n })}{' '}
        <span class="num">{fill(w.voted, { n: prediction.votes.length, all: learners.length })}</span>
      </h2>
      <Votes {...{ locale, prediction, hasResults }} />
      <p class={projectorCss.reason}>{hasResults ? richText(prediction.question.reason[locale]) : w.vote}</p>
      <div class="row">
        <button type="button" class="btn s" onClick={() => setChosen({ key: prediction.key, hasResults: !hasResults })}>
          {hasResults ? w.hideResults : w.showResults}
        </button>
        {next !== prediction && (
          <button type="button" class="btn s" onClick={() => setChosen({ key: next.key, hasResults: false })}>
            {w.nextQuestion}
          </button>
        )}
      </div>
    </section>
  );
}

function Votes(props: { locale: Locale; prediction: Prediction; hasResults: boolean }): JSX.Element {
  const { locale, prediction, hasResults } = props;
  const { votes, question } = prediction;
  return (
    <>
      <p class={projectorCss.asks}>{richText(question.question[locale])}</p>
      <ul class={`${projectorCss.votes} ${hasResults ? '' : projectorCss.open}`}>
        {Object.entries(question.options).map(([option, words]) => {
          const n = votes.filter((vote) => vote === option).length;
          // An answer that depends on each learner's lab is a function, and marks no option.
          const isAnswer = hasResults && question.answer === option;
          return (
            <li key={option} class={isAnswer ? css.right : ''}>
              <span>
                {richText(words[locale])}{' '}
                {isAnswer && (
                  <b class={css.answerMark}>
                    <Icon name="check" /> {agendaWords[locale].answer}
                  </b>
                )}
              </span>
              {hasResults && <b class="num">{n}</b>}
              {hasResults && (
                <span class={css.portion} style={{ '--share': `${(100 * n) / Math.max(1, votes.length)}%` }} />
              )}
            </li>
          );
        })}
      </ul>
    </>
  );
}
