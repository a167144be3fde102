import { appendFileSync } from 'node:fs';
import { choiceOf, fail } from './options.ts';

/* The formats of the commands that report to a CI job. */

const formats = ['text', 'markdown', 'github', 'json'] as const;

export type Format = (typeof formats)[number];

export const formatOptions = { format: { type: 'string' }, json: { type: 'boolean', default: false } } as const;

export const formatUsage = `  --format FORMAT    text (default), markdown, github (text with annotations) or json
  --json             the same as --format json`;

/** The format that the options choose. A wrong one ends the program. */
export function readFormat({ format: name, json }: { format?: string | undefined; json: boolean }): Format {
  const format = choiceOf('format', name ?? (json ? 'json' : 'text'), formats);
  return json && format !== 'json' ? fail(`--json can't be combined with --format ${format}`) : format;
}

/** Prints a report. In GitHub Actions, its Markdown is also added to the job's summary. */
export function printReport(format: Format, reports: Readonly<Record<Format, () => string>>): void {
  process.stdout.write(reports[format]());
  const { GITHUB_STEP_SUMMARY: summary } = process.env;
  if (format === 'github' && summary) appendFileSync(summary, reports.markdown());
}
