import { annotationText, markdownBlock, markdownText, terminalText } from '../../../text/escape.ts';
import { joined } from '../../../blocks/commands.ts';
import type { IgnoredBlock } from './ignored-blocks.ts';
import { hasPassed, isFailure, type Entry, type Status } from './test-pages.ts';

/* The report of `swarmbox test`, in each of its formats. */

const statuses: readonly Status[] = ['passed', 'failed', 'hung', 'outdated', 'updated', 'not tested', 'skipped'];

const countOf = (entries: readonly Entry[], wanted: Status): number =>
  entries.filter(({ status }) => status === wanted).length;

function summaryOf(entries: readonly Entry[], ignored: readonly IgnoredBlock[]): string {
  if (entries.length === 0) return 'Failed: no commands were found.';
  const counts = statuses
    .filter((status) => countOf(entries, status) > 0)
    .map((each) => `${countOf(entries, each)} ${each}`);
  const warnings = entries.filter(({ warning }) => warning).length;
  if (warnings > 0) counts.push(warnings === 1 ? '1 warning' : `${warnings} warnings`);
  const samples = entries.filter(({ sampleCompared }) => sampleCompared === false).length;
  if (samples > 0) counts.push(`${samples} ${samples === 1 ? 'sample' : 'samples'} not compared`);
  if (ignored.length > 0) counts.push(`${ignored.length} ${ignored.length === 1 ? 'block' : 'blocks'} ignored`);
  const list = counts.join(', ');
  if (entries.some(isFailure)) return `Failed: ${list}.`;
  if (!hasPassed(entries)) return `Failed, because nothing was tested: ${list}.`;
  return warnings > 0 ? `Check the warnings: ${list}. To make warnings fail the test, add --strict.` : `OK: ${list}.`;
}

const labelOf = ({ status, warning }: Entry): string => (status === 'passed' && warning ? 'warning' : status);

/** A block that was skipped because of its sentence is among them, since the test may have misread that. */
const notable = (entries: readonly Entry[]): Entry[] =>
  entries.filter((entry) => (entry.status === 'skipped' ? entry.reason !== undefined : labelOf(entry) !== 'passed'));

const shortCommand = ({ command }: Entry): string => joined(command).replace(/\n[^]*/, ' …');

const shownLines = 6;

/** The part of the output that explains an entry. Docker follows some errors with its usage, which doesn't. */
function excerptOf({ status, output = '' }: Entry): string[] {
  if (/^(?:passed|outdated|updated)$/.test(status)) return [];
  const lines = output.replace(/\nUsage: [^]*/, '').split('\n');
  return lines.filter((line) => line !== '').slice(-shownLines);
}

const explanationOf = ({ host, reason, warning }: Entry): string =>
  [reason, warning, host && `(${host})`].filter(Boolean).join(' ');

export function textOf(entries: readonly Entry[], ignored: readonly IgnoredBlock[] = []): string {
  const blocks = ignored.flatMap(({ file, line, text, reason }) => [
    `${file}:${line}: ignored: ${text}`,
    `  ${reason}`,
    '',
  ]);
  const details = notable(entries).flatMap((entry) => [
    `${entry.file}:${entry.line}: ${labelOf(entry)}: ${shortCommand(entry)}`,
    `  ${explanationOf(entry)}`,
    ...excerptOf(entry).map((line) => `  | ${line.replaceAll('\t', ' ')}`),
    '',
  ]);
  return [...blocks, ...details, summaryOf(entries, ignored)].map((line) => `${terminalText(line)}\n`).join('');
}

export function markdownOf(entries: readonly Entry[], ignored: readonly IgnoredBlock[]): string {
  const details = notable(entries).flatMap((entry) => [
    `### ${labelOf(entry).replace(/^./, (first) => first.toUpperCase())}: ${markdownText(`${entry.file}:${entry.line}`)}`,
    markdownText(explanationOf(entry)),
    markdownBlock([`$ ${shortCommand(entry)}`, ...excerptOf(entry)].join('\n'), 'console'),
  ]);
  const blocks = ignored.map(({ file, line, reason }) => `- ${markdownText(`${file}:${line}: ${reason}`)}`);
  if (blocks.length > 0) details.push('### Ignored blocks', blocks.join('\n'));
  return `${[`## ${summaryOf(entries, ignored)}`, ...details].join('\n\n')}\n`;
}

/** Workflow commands that make GitHub Actions show the entries on the lines of a pull request. */
export function annotationsOf(entries: readonly Entry[], ignored: readonly IgnoredBlock[]): string {
  const annotation = (level: string, { file, line }: Entry | IgnoredBlock, title: string, message: string): string =>
    `::${level} file=${annotationText(file, 'property')},line=${line},title=${title}::${annotationText(message, 'message')}\n`;
  const ofEntries = notable(entries).map((entry) => {
    const level = isFailure(entry) ? 'error' : entry.warning ? 'warning' : 'notice';
    return annotation(level, entry, labelOf(entry), [explanationOf(entry), ...excerptOf(entry).slice(-1)].join(' '));
  });
  return [...ofEntries, ...ignored.map((block) => annotation('notice', block, 'ignored', block.reason))].join('');
}

export function jsonOf(entries: readonly Entry[], ignored: readonly IgnoredBlock[]): string {
  const counts = Object.fromEntries(statuses.map((status) => [status, countOf(entries, status)]));
  return `${JSON.stringify({ passed: hasPassed(entries), counts, commands: entries, ignored })}\n`;
}
