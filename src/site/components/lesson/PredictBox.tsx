import { useContext, useRef } from 'preact/hooks';
import type { JSX } from 'preact';
import type { Locale } from '../../words/index.ts';
import { commonWords } from '../../words/sections.ts';
import { rightAnswer } from '../../../lessons/answers.ts';
import { Icon } from '../icons.tsx';
import { richText } from '../RichText.tsx';
import { hostAt } from '../../../lessons/places.ts';
import type { LabPage } from '../../state/lab-page.ts';
import { island, LabContext } from '../lab/context.tsx';
import { Options } from './Options.tsx';

interface Props {
  locale: Locale;
  step: string;
  id: string;
  question: string;
  options: readonly { id: string; text: string }[];
}

/**
 * A question before a command, which is optional and not graded. It shows the answer, and why, as soon as the step's goal
 * is met; learners who have not answered can still do so until that command has run.
 */
export function PredictBox({ locale, step, id, question, options }: Props): JSX.Element {
  const t = commonWords[locale];
  const page = useContext(LabContext);
  const runner = page?.lesson;
  const picked = runner?.progress.current.predictions[`${step}/${id}`];
  const own = runner?.lesson.steps.find((each) => each.id === step)?.predictions?.[id];
  const box = useRef<HTMLElement>(null);
  const isMet = runner?.resultsOf(step)?.met === true;
  const isOpen = isMet && picked === undefined && page && !commandHasRun(page, box.current);
  const over = runner?.progress.isSolved(step) && !isOpen;
  const view = page?.lab.run?.view;
  const right = over && own && view ? rightAnswer(own, view) : undefined;
  return (
    <section ref={box} class={`box quiz ${picked === undefined && !over ? 'open' : ''}`} aria-label={t.predict}>
      <header>
        <Icon name="eye" />
        <span>{t.predict}</span>
        <span class="grow" />
        <span class="aside">{right === undefined && t.predictAnswer}</span>
      </header>
      <div class="in">
        <p class="q">{richText(question)}</p>
        <Options
          name={`${step}/${id}`}
          label={question.replaceAll('`', '')}
          options={options}
          picked={picked}
          pickedWord={t.myGuess}
          marked={right}
          markedWord={t.answer}
          onPick={(option) => runner?.progress.predict(step, id, option)}
        />
        {right !== undefined && own && <p class="because">{richText(own.reason[locale])}</p>}
      </div>
    </section>
  );
}

export default island(PredictBox);

/**
 * Whether the command below the prediction has run since the step began. There are several ways to a result, so a
 * command of the same kind counts too.
 */
function commandHasRun({ lab, transcript }: LabPage, box: HTMLElement | null): boolean {
  if (!box) return false;
  const command = (box.closest('astro-island') ?? box).nextElementSibling?.querySelector<HTMLElement>('[data-run]');
  const { run, host } = command?.dataset ?? {};
  if (run === undefined || host === undefined) return true;
  const on = lab.run?.view && hostAt(host, lab.run.view);
  return transcript.commandsOfStep.some(
    (ran) => (on === undefined || ran.host === on) && kindOf(ran.command) === kindOf(run),
  );
}

const kindOf = (line: string): string =>
  /(?:^|[|;&] *)docker (\w+ (?:ls|ps|inspect|logs)\b|\w+)/.exec(line)?.[1] ?? 'another program';
