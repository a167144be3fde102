import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import type { Lesson } from '../../../src/lessons/index.ts';
import { drift } from './check.ts';
import { coverageOf } from './coverage.ts';
import { differences } from './differences.ts';
import { scriptsOf } from './generate.ts';
import { plans } from './plan.ts';
import { isRecorded, readRecording } from './recordings.ts';

/* coverage.json lists the checked steps, which the site shows. */

const path = new URL('coverage.json', import.meta.url);

const isRecordedAsItIs = (lesson: Lesson): boolean =>
  isRecorded(lesson.id) &&
  scriptsOf(lesson, plans[lesson.id] ?? {}).every((script) => {
    const recording = readRecording(script.name);
    return recording !== undefined && drift(script, recording) === undefined;
  });

function content(course: readonly Lesson[]): string {
  const covered = course
    .filter(({ id }) => id in plans || isRecorded(id))
    .map((lesson) =>
      coverageOf(lesson, plans[lesson.id] ?? {}, differences[lesson.id] ?? [], isRecordedAsItIs(lesson)),
    );
  return `${JSON.stringify(covered, null, 2)}\n`;
}

export const isCoverageCurrent = (course: readonly Lesson[]): boolean =>
  existsSync(path) && readFileSync(path, 'utf8') === content(course);

export const writeCoverage = (course: readonly Lesson[]): void => writeFileSync(path, content(course));
