import type { JSX } from 'preact';
import type { Measurement } from '../../lessons/experiments/types.ts';
import { Icon } from '../controls/icons.tsx';
import { MoreMenu } from '../controls/MoreMenu.tsx';
import { richText } from '../controls/RichText.tsx';
import { fill } from '../words/index.ts';
import { experimentWords } from '../words/sections/experiment.ts';
import type { ExperimentState } from './experiment-state.ts';
import { ResultTable } from './ResultTable.tsx';
import { resultText, type ShownExperiment } from './shown-experiment.ts';
import * as css from './experiment.module.css';

const isBad = ({ kind, value }: Measurement): boolean => (kind === 'failures' ? value > 0 : value === null);

/** Whether it's a line of output or a phrase, which would be too wide in large type. */
const isLong = ({ kind, value }: Measurement): boolean => value === null || (kind === 'output' && !/^\d+$/.test(value));

/** Each result's column, in characters. It suits the longest value, so that it holds still while the values change. */
const widthsOf = ({ results, combinations }: ShownExperiment): number[] =>
  results.map((_, i) =>
    Math.min(36, Math.max(20, ...combinations.map((each) => String(each.results[i]!.value).length))),
  );

/** The chosen combination's results beside the previous ones, and a table of all that the reader has tried. */
export function Results({ state }: { state: ExperimentState }): JSX.Element {
  const { experiment, combination, locale } = state;
  const w = experimentWords[locale];
  const previous = state.previous.value;
  const textOf = (result: Measurement): string => resultText(result, experiment.length, locale);
  const comparison = (now: Measurement, before: Measurement): string =>
    textOf(before) === textOf(now) ? w.same : fill(w.was, { value: textOf(before) });
  const tried = experiment.combinations.filter((_, i) => state.tried.value.has(i));
  const count = { n: tried.length, all: experiment.combinations.length };
  const content = (
    <>
      <Icon name="table" size={14} />
      <span class="num" style={{ minWidth: `${2 * String(count.all).length + 1}ch` }}>{`${count.n}/${count.all}`}</span>
    </>
  );
  const widths = widthsOf(experiment);
  return (
    <div class={css.experimentResults} style={{ flexBasis: `${widths.reduce((sum, each) => sum + each, 10)}ch` }}>
      <div role="status" aria-label={w.results} style={{ gridTemplateColumns: `${widths.join('fr ')}fr` }}>
        {combination.results.map((result, i) => {
          const before = previous?.results[i];
          return (
            <p key={i}>
              <span class={css.resultName}>{richText(experiment.results[i]!)}</span>{' '}
              <b class={isBad(result) ? css.bad : undefined} data-long={isLong(result) ? result.kind : undefined}>
                {textOf(result)}
              </b>{' '}
              {count.all > 1 && <small>{before && comparison(result, before)}</small>}
            </p>
          );
        })}
      </div>
      {count.all > 2 && (
        <MoreMenu id="tried" label={fill(w.tried, count)} button={{ class: 'btn s', content }}>
          <b>{fill(w.tried, count)}</b>
          <ResultTable experiment={{ ...experiment, combinations: tried }} locale={locale} />
        </MoreMenu>
      )}
    </div>
  );
}
