import type { JSX } from 'preact';
import type { ExperimentNode } from '../../lessons/model/document.ts';
import { Icon } from '../controls/icons.tsx';
import type { Locale } from '../words/index.ts';
import { experimentWords } from '../words/sections/experiment.ts';
import { Paragraphs } from './Paragraphs.tsx';
import { ResultTable, type TabledExperiment } from './ResultTable.tsx';
import * as boxCss from '../controls/box.module.css';
import * as css from './card.module.css';

/** What a text needs of a recorded experiment, in one language. */
export interface CardData {
  /** The address of its frame. */
  readonly href: string;
  readonly table: TabledExperiment;
  /** See `stillOf`. */
  readonly still?: string;
}

interface Props {
  node: ExperimentNode;
  /** Absent in a draft. */
  data: CardData | undefined;
  locale: Locale;
  /** Whether the page has a lab, over which the experiment opens. */
  hasLab: boolean;
}

/** An experiment in a lesson's text. `open-experiments.ts` opens it. */
export function ExperimentCard({ node, data, locale, hasLab }: Props): JSX.Element {
  const w = experimentWords[locale];
  const { title, question, answer, choices } = node;
  const html = { __html: data?.still ?? '' };
  return (
    <div class={`${boxCss.box} ${css.experimentCard}`}>
      <header>
        <Icon name="chart" />
        <span>
          {choices.length > 0 && `${w.kind}: `}
          {title}
        </span>
      </header>
      <div class={boxCss.inside}>
        <Paragraphs text={question} />
        {data ? (
          <p class={`${css.experimentStart} needs-js`}>
            <a class="btn primary" href={data.href} target="_blank" data-experiment={title} data-close={w.backToLab}>
              <Icon name="play" size={14} />
              {choices.length > 0 ? w.open : w.openFigure}
            </a>
            {hasLab && <small>{w.about}</small>}
          </p>
        ) : (
          <p class="mute">{w.notBuilt}</p>
        )}
        {data && (
          <div class={css.still} data-still>
            {/* Beside a lab, a second cluster in the document would get in the way of the lab's own. */}
            {hasLab ? <noscript dangerouslySetInnerHTML={html} /> : <div dangerouslySetInnerHTML={html} />}
            <ResultTable experiment={data.table} locale={locale} />
          </div>
        )}
        <ExperimentAnswer {...{ answer, locale }} />
      </div>
    </div>
  );
}

export const ExperimentAnswer = ({
  answer,
  locale,
}: {
  answer: string | undefined;
  locale: Locale;
}): JSX.Element | null =>
  answer ? (
    <details class={css.experimentAnswer}>
      <summary>{experimentWords[locale].answer}</summary>
      <Paragraphs text={answer} />
    </details>
  ) : null;
