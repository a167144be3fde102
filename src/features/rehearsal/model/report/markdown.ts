import type { Rehearsal } from '../types.ts';
import { markdownBlock as block, markdownText as text } from '../../../../text/escape.ts';
import { Outliner, type ChangesSection, type FindingsSection, type ReportOptions, type Table } from './outline.ts';
import type { ReportWords } from './words.ts';

/** A heading with its blocks, or nothing if there are none. */
const section = (title: string, blocks: readonly string[]): string[] =>
  blocks.length === 0 ? [] : [`### ${text(title)}`, ...blocks];

const list = (items: readonly string[]): string[] =>
  items.length === 0 ? [] : [items.map((item) => `- ${item.replace(/\n(?=.)/g, '\n  ')}`).join('\n')];

const inBrackets = (...parts: readonly string[]): string =>
  parts.some(Boolean) ? ` (${text(parts.filter(Boolean).join(', '))})` : '';

function changeBlocks({ title, services, refusal }: ChangesSection, w: ReportWords): string[] {
  const items = services.map(({ service, text: change, fields }) =>
    [
      `**${text(service)}**: ${text(change)}`,
      ...list(
        fields.map(
          ({ field, difference, effect, location }) => text(`${field}: ${difference}`) + inBrackets(effect, location),
        ),
      ),
    ].join('\n'),
  );
  return section(title, [
    ...(items.length > 0 ? list(items) : [w.nothingDeployed]),
    ...(refusal === undefined ? [] : [`${w.refusal}:`, block(refusal)]),
  ]);
}

function findingBlocks({ title, entries, isRated }: FindingsSection, w: ReportWords): string[] {
  const items = entries.map(({ finding: { severity, kind }, location, text: what, details, commands }) =>
    [
      (isRated ? `**${w.severity[severity]}**: ` : '') + text(what) + inBrackets(location, kind),
      ...list(details.map(text)),
      ...(commands.length > 0 ? [block(commands.join('\n'), 'sh')] : []),
    ].join('\n'),
  );
  return section(title, list(items));
}

function tableBlocks({ title, columns, rows }: Table): string[] {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  const lines = [columns.map(text), columns.map(() => '---'), ...rows.map((row) => row.map(text))].map(line);
  return section(title, rows.length > 0 ? [lines.join('\n')] : []);
}

/** The report as GitHub Flavored Markdown, for a pull request, a job summary or a ticket. */
export function markdownOf(rehearsal: Rehearsal, options: ReportOptions = {}): string {
  const outliner = new Outliner(options);
  const { words: w } = outliner;
  const { language = 'en' } = options;
  const blocks = [
    `## ${text(rehearsal.verdict.text[language])}`,
    ...section(w.guesses, list((rehearsal.guesses ?? []).map((guess) => text(guess[language])))),
    ...changeBlocks(outliner.changes(rehearsal), w),
    ...outliner.sections(rehearsal).flatMap((each) => {
      if ('items' in each) return section(each.title, list(each.items.map(text)));
      return 'rows' in each ? tableBlocks(each) : findingBlocks(each, w);
    }),
    ...(rehearsal.valuesHidden ? [w.valuesHidden] : []),
  ];
  return `${blocks.join('\n\n')}\n`;
}
