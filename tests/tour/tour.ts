import { expect, test } from '@playwright/test';
import { languages } from '../e2e/host-terminal.ts';
import { watchErrors } from './faults.ts';
import { playable, playLesson } from './play-lesson.ts';
import { stops } from './stops.ts';
import { Visit } from './visit.ts';

const lessons = playable.map((lesson) => [lesson.id, (visit: Visit) => playLesson(visit, lesson)] as const);

for (const language of languages)
  test.describe(() => {
    test.use({ locale: language });

    for (const [i, [name, stop]] of [...Object.entries(stops), ...lessons].entries())
      test(`${name}: ${language}`, async ({ page }) => {
        const errors = watchErrors(page);
        const visit = new Visit(page, language, i + 1);
        try {
          await stop(visit);
        } catch (error) {
          await visit.shootFailure(name);
          throw error;
        } finally {
          expect.soft(errors, `${name}, ${language}: ${page.url()}`).toEqual([]);
          for (const cleanUp of visit.cleanUps) cleanUp();
        }
      });
  });
