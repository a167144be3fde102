import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { table } from '../../scripts/generate/markdown.ts';
import { seedCount } from './gate.ts';
import { knownDifferences, type Cause } from './known-differences.ts';

/* Writes the results into two pages of docs/contributing, and the score that the site shows into score.json. */

/** The share of all steps, in percent, that must match with the first seed alone. */
export const singleSeedMinimum = 95;

export interface Totals {
  recordings: number;
  steps: number;
  /** The steps that are not known differences. */
  matching: number;
}

const score = ({ steps, matching }: Totals): number => Math.floor((1000 * matching) / steps) / 10;
const count = (n: number): string => n.toLocaleString('en');

export const summary = (totals: Totals): string =>
  `${count(totals.matching)} of the ${count(totals.steps)} steps in ${totals.recordings} recordings (${score(totals).toFixed(1)} %) match loosely with at least one of ${seedCount} seeds.`;

/** The formatter must leave the table alone, or the page would never equal this text. */
const figures = (totals: Totals): string =>
  `<!-- prettier-ignore -->\n${table(
    [`Of ${count(totals.steps)} steps in ${totals.recordings} recordings`, 'Steps'],
    [
      [
        `match loosely with at least one of ${seedCount} seeds`,
        `**${count(totals.matching)} (${score(totals).toFixed(1)} %)**`,
      ],
      ['match loosely with the first seed', `at least ${singleSeedMinimum} %`],
      ['are [known differences](known-differences.md)', count(totals.steps - totals.matching)],
    ],
  )}`;

const headings: Readonly<Record<Cause, string>> = {
  'not emulated': 'Not emulated',
  installation: 'Specific to the recording machine',
  chance: 'Chance',
  timing: 'Timing',
};

function differences(): string {
  const sections = Object.entries(headings).flatMap(([cause, heading]) => {
    const items = knownDifferences
      .filter((entry) => entry.cause === cause)
      .map(({ steps, reason }) => {
        const places = Object.entries(steps).map(([recording, numbers]) => `${recording}: ${numbers.join(', ')}`);
        return `- ${reason} (${places.sort().join('; ')})`;
      });
    return items.length > 0 ? [`### ${heading}\n\n${items.join('\n')}`] : [];
  });
  return sections.join('\n\n');
}

/** A page of docs/contributing, with new text between a pair of marker comments. */
function filled(file: string, name: string, text: string): { path: string; content: string } {
  const path = join(import.meta.dirname, '../../docs/contributing', file);
  const page = readFileSync(path, 'utf8');
  const [start, end] = [`<!-- generated: ${name} -->`, `<!-- end of ${name} -->`];
  const [from, to] = [page.indexOf(start), page.indexOf(end)];
  if (from < 0 || to < from) throw new Error(`${path} needs the markers ${start} and ${end}`);
  return { path, content: `${page.slice(0, from)}${start}\n\n${text}\n\n${page.slice(to)}` };
}

/** The files that don't show these results yet, with the content that they should have. */
export function outdatedFiles(totals: Totals): { path: string; content: string }[] {
  return [
    filled('conformance.md', 'figures', figures(totals)),
    filled('known-differences.md', 'differences', differences()),
    { path: join(import.meta.dirname, 'score.json'), content: `{ "loose": ${score(totals)} }\n` },
  ].filter(({ path, content }) => readFileSync(path, 'utf8') !== content);
}
