// @module-tag slow
import { afterAll, expect, test } from 'vitest';
import { readExercise, type Exercise } from '../../../src/lessons/formats/exercise/index.ts';
import { eventually, Page, stopEmulator } from '../../support/lesson-page/page.ts';

afterAll(stopEmulator);

test('a page reads what was printed for a caption, although the goal needs nothing like it', async () => {
  const step = {
    title: 'Look',
    conditions: { listed: { printed: 'Leader', by: 'docker node ls' } },
    captions: { listed: 'One node leads.' },
  };
  const page = new Page((readExercise(JSON.stringify({ steps: [step] })) as Exercise).lesson);
  await page.reaches('step-1');
  expect(page.runner.results?.caption).toBeUndefined();
  await page.types('docker node ls', 'Leader');
  await eventually(() => expect(page.runner.results?.caption?.id).toBe('listed'));
});
