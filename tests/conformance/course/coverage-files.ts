import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { LessonCoverage, StepCoverage } from 'virtual:emulated';
import type { Lesson } from '../../../src/lessons/index.ts';
import { coverageOf } from './coverage.ts';
import { differences } from './differences.ts';
import { plans } from './plan.ts';
import { isRecorded } from './recordings.ts';

/* The two files that list the checked steps: coverage.json, which the site shows, and a part of docs/contributing/checked-steps.md. */

const jsonPath = new URL('coverage.json', import.meta.url);
const docPath = new URL('../../../docs/contributing/checked-steps.md', import.meta.url);

/** The part of the page that is generated. */
const generated = /(?<=<!-- course:start -->\n)[\s\S]*(?=<!-- course:end -->)/;

const statusWords = { partly: 'partly checked', unchecked: 'not checked', pending: 'not recorded yet' };

const code = (items: readonly { id: string }[]): string => items.map(({ id }) => `\`${id}\``).join(', ');

/** The steps that were not fully checked. Those with the same status and reasons share a line. */
function otherSteps(steps: readonly StepCoverage[]): string {
  const groups = new Map<string, StepCoverage[]>();
  for (const step of steps) {
    if (step.status === 'checked') continue;
    const words = [`${statusWords[step.status]}.`, ...step.reasons.map(({ en }) => en)].join(' ');
    groups.set(words, [...(groups.get(words) ?? []), step]);
  }
  return [...groups].map(([words, own]) => `${code(own)}: ${words}`).join('<br>');
}

function section(course: readonly Lesson[], covered: readonly LessonCoverage[]): string {
  const steps = covered.flatMap((lesson) => lesson.steps);
  const count = (status: StepCoverage['status']): number => steps.filter((step) => step.status === status).length;
  const others = course.filter(({ id }) => !covered.some((lesson) => lesson.id === id));
  const row = ({ id, steps: own }: LessonCoverage): string =>
    `| \`${id}\` | ${code(own.filter(({ status }) => status === 'checked'))} | ${otherSteps(own)} |`;
  return [
    '',
    `Of the ${steps.length} steps below, ${count('checked')} were checked on a real swarm, ${count('partly')} were partly checked, ${count('unchecked')} cannot be checked with the recorder, and ${count('pending')} are not recorded yet.`,
    '',
    '<!-- prettier-ignore -->',
    '| Lesson, guide or challenge | Checked steps | Other steps |',
    '| --- | --- | --- |',
    ...covered.map(row),
    '',
    ...(others.length > 0 ? [`These lessons are not recorded yet: ${code(others)}.`, ''] : []),
    '',
  ].join('\n');
}

/** The content that each file should have. */
function contents(course: readonly Lesson[]): [URL, string][] {
  const covered = course
    .filter(({ id }) => id in plans || isRecorded(id))
    .map((lesson) => coverageOf(lesson, plans[lesson.id] ?? {}, differences[lesson.id] ?? [], isRecorded(lesson.id)));
  const doc = readFileSync(docPath, 'utf8');
  if (!generated.test(doc))
    throw new Error('docs/contributing/checked-steps.md has lost its course:start or course:end comment');
  return [
    [jsonPath, `${JSON.stringify(covered, null, 2)}\n`],
    [docPath, doc.replace(generated, () => section(course, covered))],
  ];
}

export const isCoverageCurrent = (course: readonly Lesson[]): boolean =>
  contents(course).every(([path, content]) => existsSync(path) && readFileSync(path, 'utf8') === content);

export function writeCoverage(course: readonly Lesson[]): void {
  for (const [path, content] of contents(course)) writeFileSync(path, content);
}
