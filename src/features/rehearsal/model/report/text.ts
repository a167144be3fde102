import type { Rehearsal } from '../types.ts';
import { terminalText } from '../../../../text/escape.ts';
import { Outliner, type ChangesSection, type FindingsSection, type ReportOptions, type Table } from './outline.ts';
import { reportWords } from './words.ts';

/* The report for terminals and logs. It is in English, like the rest of the command line. */

const w = reportWords.en;

export interface TextOptions extends Pick<ReportOptions, 'paths' | 'all'> {
  /** Lines about what to do next, for the end of the report. */
  readonly hints?: readonly string[];
  /** Set if `changesText` has been printed already. The verdict then comes last, where it stays on the screen. */
  readonly afterChanges?: boolean;
}

/** Rows with their columns aligned. */
function aligned(rows: readonly (readonly string[])[]): string[] {
  const cells = rows.map((row) => row.map(terminalText));
  const widths = (cells[0] ?? []).map((_, i) => Math.max(...cells.map((row) => row[i]?.length ?? 0)));
  return cells.map((row) =>
    row
      .flatMap((cell, i) => (widths[i] ? cell.padEnd(widths[i]) : []))
      .join('   ')
      .trimEnd(),
  );
}

const indented = (lines: readonly string[], by = 2): string[] => lines.map((line) => ' '.repeat(by) + line);

const section = (title: string, lines: readonly string[]): string[] =>
  lines.length === 0 ? [] : [title, ...indented(lines)];

const located = (location: string, text: string): string => (location === '' ? text : `${location}: ${text}`);

function changeLines({ title, services, refusal }: ChangesSection): string[] {
  const lines = services.flatMap(({ service, sign, text, fields }) => [
    `${sign} ${service}: ${text}`,
    ...indented(aligned(fields.map((each) => [each.field, each.difference, each.effect, each.location])), 4),
  ]);
  return section(title, [
    ...(lines.length > 0 ? lines : [w.nothingDeployed]),
    ...section(`${w.refusal}:`, refusal?.split('\n').map((line) => `| ${line}`) ?? []),
  ]);
}

const findingLines = ({ title, entries, isRated }: FindingsSection): string[] =>
  section(
    title,
    entries.flatMap(({ finding: { severity, kind, lesson }, location, text, details, commands }) => [
      located(location, isRated ? `${severity}: ${text}` : text) +
        ` [${kind}${isRated && lesson !== undefined ? `, lesson ${lesson}` : ''}]`,
      ...indented([...details, ...commands.map((command) => `$ ${command}`)], 4),
    ]),
  );

const tableLines = ({ title, columns, rows }: Table): string[] =>
  section(title, rows.length > 0 ? aligned([columns.map((name) => name.toUpperCase()), ...rows]) : []);

/** Escapes every line, and separates the paragraphs with an empty one. */
const printed = (paragraphs: readonly (readonly string[])[]): string =>
  paragraphs
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.map((line) => `${terminalText(line)}\n`).join(''))
    .join('\n');

/** Only the section "What changes", which a terminal shows while the trials run. */
export const changesText = (known: Pick<Rehearsal, 'name' | 'changes' | 'refusal'>, options: TextOptions): string =>
  printed([changeLines(new Outliner(options).changes(known))]);

export function textOf(rehearsal: Rehearsal, options: TextOptions = {}): string {
  const outliner = new Outliner(options);
  const body = outliner.sections(rehearsal).map((each) => {
    if ('items' in each)
      return section(
        each.title,
        each.items.map((item) => `- ${item}`),
      );
    return 'rows' in each ? tableLines(each) : findingLines(each);
  });
  const end = [
    ...(options.hints ?? []),
    ...(options.all ? [] : ['Add --all for every finding, the what-if table and the assumptions.']),
    ...(rehearsal.valuesHidden ? [`${w.valuesHidden} Use --show-values to see them.`] : []),
  ];
  const [verdict, changes] = [[rehearsal.verdict.text.en], changeLines(outliner.changes(rehearsal))];
  const guesses = section(w.guesses, rehearsal.guesses?.map(({ en }) => `- ${en}`) ?? []);
  return printed(options.afterChanges ? [...body, end, guesses, verdict] : [verdict, guesses, changes, ...body, end]);
}
