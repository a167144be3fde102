import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Lesson } from '../../../src/lessons/index.ts';
import { coverageOf } from './coverage.ts';
import { differences } from './differences.ts';
import { plans } from './plan.ts';
import { isRecorded } from './recordings.ts';

/* coverage.json lists the checked steps, which the site shows. */

const path = new URL('coverage.json', import.meta.url);

function content(course: readonly Lesson[]): string {
  const covered = course
    .filter(({ id }) => id in plans || isRecorded(id))
    .map((lesson) => coverageOf(lesson, plans[lesson.id] ?? {}, differences[lesson.id] ?? [], isRecorded(lesson.id)));
  return `${JSON.stringify(covered, null, 2)}\n`;
}

export const isCoverageCurrent = (course: readonly Lesson[]): boolean =>
  existsSync(path) && readFileSync(path, 'utf8') === content(course);

export const writeCoverage = (course: readonly Lesson[]): void => writeFileSync(path, content(course));
