import { afterEach, expect, test } from 'vitest';
import { LessonProgress } from '../../../src/client/lesson-progress.ts';
import type { LabStore } from '../../../src/client/storage/lab-store.ts';
import { ProgressStore } from '../../../src/client/storage/progress-store.ts';
import { exportWork, importWork } from '../../../src/client/storage/work-file.ts';
import { newProgress, parseProgress } from '../../../src/lessons/model/progress.ts';
import { readLesson } from '../../support/content.ts';
import { newBrowser, restoreBrowser } from './browser-storage.ts';

afterEach(restoreBrowser);

const lesson = await readLesson('secrets');
const open = ({ values }: LabStore): LessonProgress => new LessonProgress(lesson, new ProgressStore(values));

test('the first answer to an <Explain> is kept, and later ones change nothing', () => {
  const browser = newBrowser();
  const progress = open(browser);
  progress.explain('inside', 'nine-bytes', 'encrypted');
  progress.explain('inside', 'nine-bytes', 'newline');
  expect(open(browser).current.explains).toEqual({ 'inside/nine-bytes': 'encrypted' });
});

test('answers are exported, and merged with those of the browser that imports them', async () => {
  const laptop = newBrowser();
  open(laptop).explain('inside', 'nine-bytes', 'encrypted');
  const { text } = await exportWork(laptop);
  const phone = newBrowser();
  open(phone).explain('rotate', 'refusal', 'used');
  await importWork(phone, text);
  expect(open(phone).current.explains).toEqual({ 'inside/nine-bytes': 'encrypted', 'rotate/refusal': 'used' });
});

test('damaged answers, and those of unknown steps, are dropped', () => {
  const explains = { 'inside/nine-bytes': 'newline', 'inside/other': 7, 'gone/why': 'a' };
  expect(parseProgress(JSON.stringify({ ...newProgress('secrets'), explains }), lesson).explains).toEqual({
    'inside/nine-bytes': 'newline',
  });
});
