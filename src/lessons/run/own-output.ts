import { isSwarmWide, runsSimilar } from '../../shell/same-command.ts';
import { asCommand } from '../model/actions.ts';
import type { Lesson } from '../model/schema.ts';
import { isHeader } from '../model/table.ts';
import { formatOutput, textOfLine, type ShownLine } from './shown.ts';

/* Recognizes a lesson's sample output among what a learner's own commands have printed. */

/** What a sample shows, as JSON. */
export interface OutputPattern {
  readonly line: string;
  /** Undefined if other hosts may print the same. */
  readonly host: string | undefined;
  readonly keep: string | undefined;
  readonly mark: string | undefined;
  readonly columns: readonly string[] | undefined;
  /** Whether the sample begins with a table. Lines above the learner's table are then from another command. */
  readonly isTable: boolean;
  /** The sample's headings, and the states in the lines that it points at. */
  readonly words: readonly string[];
  /** The least number of such lines. */
  readonly count: number;
  /** The least and the most lines that `keep` may select. */
  readonly length: readonly [least: number, most?: number];
}

/** A learner's output that can take a sample's place. */
export interface OwnOutput {
  readonly host: string;
  readonly lines: readonly string[];
  /** The indexes of the lines that the text points at. */
  readonly marked: readonly number[];
  /** Shortened like the sample. */
  readonly quote: readonly ShownLine[];
}

/** States that last, unlike `Starting`, and counts of replicas. */
const states = /\b(?:Running|Complete|Failed|Rejected|Pending|Down|Leader|Reachable|Unreachable)\b|(?<= )\d+\/\d+\b/g;
const failure = /^(?:error|no such|unknown|(?:-?bash|curl|docker|wget):|.*: no such file or directory$)/i;

/** Describes the output `name` of a step, of which `sample` is the recording. */
export function patternOf(lesson: Lesson, step: string, name: string, sample: readonly ShownLine[]): OutputPattern {
  const { run, at, keep, mark, columns } = lesson.steps.find(({ id }) => id === step)!.outputs![name]!;
  const { host, line } = asCommand(lesson, run)!;
  const header = sample.map(textOfLine).find(isHeader);
  const pointedAt = sample
    .filter(({ marked }) => marked || !mark)
    .map(textOfLine)
    .filter((text) => text !== header && text !== '…' && text !== '');
  const shownStates: readonly string[] = pointedAt.join('\n').match(states) ?? [];
  // The other tasks of a service that keeps failing, and the length of a log, depend on how long the learner has waited.
  const isFailing = mark !== undefined && shownStates.includes('Failed');
  const varies = isFailing || (mark !== undefined && at === 'start');
  const { length } = sample.filter((each) => textOfLine(each) !== '…');
  const isWholeTable = !mark && length === sample.length;
  return {
    line,
    host: host.startsWith('@') || isSwarmWide(line) ? undefined : host,
    keep: keep?.source,
    mark: mark?.source,
    columns,
    isTable: header !== undefined && header === textOfLine(sample[0]!),
    words: [...new Set([...(header?.match(/[A-Z]+/g) ?? []), ...(isFailing ? ['Failed'] : shownStates)])],
    count: varies ? 1 : pointedAt.length,
    length: varies || header === undefined ? [0] : isWholeTable ? [length, length] : [length],
  };
}

/** A command's output, if that shows what the sample does. */
export function asOwnOutput(
  pattern: OutputPattern,
  { host, command, output }: { readonly host: string; readonly command: string; readonly output: string },
): OwnOutput | undefined {
  if (host !== (pattern.host ?? host) || !runsSimilar(command, pattern.line)) return undefined;
  const [keep, mark] = [pattern.keep, pattern.mark].map((source) => (source ? new RegExp(source) : undefined));
  const lines = output.split('\n').map((line) => line.trimEnd());
  if (!keep && !mark && lines.some((line) => failure.test(line))) return undefined;
  const header = lines.findIndex(isHeader);
  const start = pattern.isTable ? Math.max(header, 0) : 0;
  const own = lines.slice(start);
  const isKept = (line: string): boolean => !keep || matches(keep, line);
  const isMarked = (line: string): boolean => line !== '' && isKept(line) && (!mark || matches(mark, line));
  const rows = [...lines.keys()].filter((i) => i !== header && i >= start && isMarked(lines[i]!));
  const text = [header, ...rows].map((i) => lines[i]).join('\n');
  if (rows.length < pattern.count || !pattern.words.every((word) => text.includes(word))) return undefined;
  const [least, most = Infinity] = pattern.length;
  const { length } = own.filter(isKept);
  if (length < least || length > most || (rows.length === 0 && header < 0)) return undefined;

  const quoteOf = (test: (line: string) => boolean): readonly ShownLine[] =>
    formatOutput(
      { stdout: own.join('\n'), stderr: '' },
      { keep: { test }, mark: mark && { test: isMarked }, columns: pattern.columns },
    );
  const quote = quoteOf(isKept);
  const isCutShort = mark && quote.filter(({ marked }) => marked).length < rows.length;
  return {
    host,
    lines,
    marked: rows.length > 0 ? rows : [header],
    quote: isCutShort ? quoteOf((line) => isHeader(line) || isMarked(line)) : quote,
  };
}

/** A terminal has turned the tabs that an author's expression may look for into spaces. */
const matches = (expression: RegExp, line: string): boolean =>
  expression.test(line) || expression.test(line.replace(/(?<=\S) {2,}|(?<=:) /g, '\t'));
