import type { JSX } from 'preact';
import { richText } from '../controls/RichText.tsx';
import type { Locale } from '../words/index.ts';
import { resultText, type ShownExperiment } from './shown-experiment.ts';
import * as lessonTextCss from '../lesson/text/lesson-text.module.css';

export type TabledExperiment = Pick<ShownExperiment, 'choices' | 'results' | 'length'> & {
  readonly combinations: readonly Pick<ShownExperiment['combinations'][number], 'options' | 'results'>[];
};

/** The results of all combinations, where nothing can be chosen. */
export function ResultTable({
  experiment,
  locale,
}: {
  experiment: TabledExperiment;
  locale: Locale;
}): JSX.Element | null {
  const { choices, results, combinations, length } = experiment;
  if (results.length === 0) return null;
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- It may scroll, so the keyboard must reach it.
    <div class={lessonTextCss.tableFrame} role="group" tabIndex={0}>
      <table>
        <thead>
          <tr>
            {[...choices.map(({ label }) => label), ...results].map((label, i) => (
              <th key={i}>{richText(label)}</th>
            ))}
          </tr>
        </thead>
        <tbody>
          {combinations.map((each, row) => (
            <tr key={row}>
              {choices.map(({ id, options }, i) => (
                <td key={id}>{richText(options.find((option) => option.id === each.options[i])!.label)}</td>
              ))}
              {each.results.map((result, i) => (
                <td key={i}>{resultText(result, length, locale)}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
    </div>
  );
}
