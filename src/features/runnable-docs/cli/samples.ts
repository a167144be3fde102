import { omission } from '../../../blocks/page.ts';
import { leadingDocker } from '../../../shell/invocations.ts';

/* Compares the output that a page shows with what a command has printed. */

/**
 * Whether a command's output is the same on any swarm. That of the others comes from inside an image, which we only imitate,
 * or describes the machine.
 */
export const isComparable = (text: string): boolean =>
  /^(?:echo|printf|cat [^/]|hostname$)/.test(text) ||
  /^(?:swarm|node|service(?! logs)|stack|secret|config|network (?:create|rm)|volume (?:create|rm)|ps)\b/.test(
    leadingDocker(text)?.name ?? '',
  );

/** Lines that depend on the moment at which the author copied them. */
const progress =
  /^(?:overall progress:|\d+\/\d+:|verify:|job progress:|active tasks:|[\da-z]{12}: \w+ +\[|Since --detach|In a future release)/;

/** What differs from one run to the next, and what takes its place. */
const variableParts: readonly (readonly [RegExp, string])[] = [
  [/SWM(?:TKN|KEY)-\S+/g, 'TOKEN'],
  [/@sha256:[\da-f]+/g, ''],
  [/\d{4}-\d\d-\d\d[T ]\d\d:\d\d:[\d.]+(?:Z| ?\+[\d:]+(?: utc)?)?/gi, 'TIME'],
  [/(?:less than a|about an?|\d+) (?:second|minute|hour|day|week|month|year)s?(?: ago)?/gi, 'TIME'],
  [/\b(?:(?=[a-z]*\d)[\da-z]{12}|[\da-z]{25}|[\da-f]{64})\b/g, 'ID'],
  [/\b\d{1,3}(?:\.\d{1,3}){3}\b/g, 'ADDRESS'],
  [/(?<="Index": )\d+/g, 'N'],
];

function comparableLines(lines: readonly string[], text: string, hosts: readonly string[]): string[] {
  const command = leadingDocker(text)?.name ?? '';
  const hasPlacement = /^(?:service|stack|node) ps\b/.test(command);
  const all = lines
    .join('\n')
    .replace(/\\\n/g, '')
    .split('\n')
    .map((line) => line.trim().replace(/\s+/g, ' '))
    .filter((line) => line !== '' && !progress.test(line))
    // An ID of twelve characters may happen to have no digit, but its column tells.
    .map((line) => (/^\w+ (?:ls|ps|services)$/.test(command) ? line.replace(/^[\da-z]{12}(?= )/, 'ID') : line))
    .map((line) => variableParts.reduce((rest, [pattern, name]) => rest.replace(pattern, name), line))
    .map((line) => (command === 'node ls' ? line.replace(/ \d+\.\d+\.\d+\S*$/, '') : line))
    .map((line) => line.replace(/\S+/g, (word) => (hasPlacement && hosts.includes(word) ? 'NODE' : word)));
  // Which containers a node has is a matter of placement, so only the columns can be compared.
  return /^(?:ps|container ls|node ps)\b/.test(command)
    ? all.filter((line) => /^(?:CONTAINER ID|ID NAME) /.test(line))
    : all;
}

export interface Difference {
  /** A line that only the sample has, and one that only the output has. Variable parts are replaced by their names. */
  readonly inSample: string | undefined;
  readonly inOutput: string | undefined;
}

export const isShortened = (sample: readonly string[]): boolean => sample.some((line) => omission.test(line));

/**
 * How a sample differs from a command's output, apart from IDs, times, placement and the order of lines; undefined if it
 * doesn't. A sample with `...` may leave lines out.
 */
export function differenceOf(
  sample: readonly string[],
  output: string,
  text: string,
  hosts: readonly string[],
): Difference | undefined {
  const unmatched = comparableLines(output.split('\n'), text, hosts);
  const shown = comparableLines(sample, text, hosts).filter((line) => !omission.test(line));
  const [inSample] = shown.filter((line) => {
    const at = unmatched.indexOf(line);
    if (at >= 0) unmatched.splice(at, 1);
    return at < 0;
  });
  const inOutput = isShortened(sample) ? undefined : unmatched[0];
  return inSample === undefined && inOutput === undefined ? undefined : { inSample, inOutput };
}

/** A service without tasks, a task that can't start, or a node that is lost. */
const trouble = /(?<![\d/])0\/[1-9]\d*(?![\d/])|\b(?:Rejected|Failed|Pending|Unknown|Down|Unreachable)\b/;

/** No output, a missing value, or a table without rows. */
const nothing = /^(?:|null|\[\]|<no value>|(?:ID|NAME) [A-Z ]+)$/;

/** Whether an output is more likely to be wrong than the sample that it would replace. */
export const showsProblem = (output: string, sample: readonly string[]): boolean =>
  [trouble, nothing].some((pattern) => pattern.test(output) && !pattern.test(sample.join('\n')));
