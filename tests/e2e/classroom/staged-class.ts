import type { Page } from '@playwright/test';
import type { BoardNews, LearnerProgress, LearnerRow } from '../../../src/features/classroom/model/protocol.ts';
import { readLesson } from '../../support/content.ts';

/* A class as the server would report it, for states that take minutes or weeks to come about. */

export const lesson = await readLesson('service-modes');
export const minute = 60_000;
export const now = Date.UTC(2030, 2, 4, 12);
export const command = 'docker service create --name myweb --replicas 2 --publish published=80,target=80 nginx:1.27';

export const learner = (
  name: string,
  more: Partial<LearnerRow> = {},
  progress: Partial<LearnerProgress> = {},
): LearnerRow => ({
  id: name,
  name,
  teacher: false,
  joined: 0,
  seen: now,
  hand: false,
  agreed: false,
  records: [],
  lab: 0,
  inputs: 0,
  heldSince: now - minute,
  standing: {
    lesson: lesson.id,
    step: lesson.steps[1]!.id,
    solved: [lesson.steps[0]!.id],
    hints: 0,
    command,
    unmet: {
      name: 'replicas',
      text: { en: '`myweb` has 2 replicas, not 4.', ko: '`myweb`의 레플리카가 4개가 아니라 2개예요.' },
    },
    ...progress,
  },
  ...more,
});

/** Answers a board's requests for news. Returns a function that changes what they report. */
export async function stageClass(page: Page, first: Partial<BoardNews>): Promise<(next: Partial<BoardNews>) => void> {
  const usual = { removed: [], doorOpen: true, settings: { keepDays: 7 }, term: { endsAt: now + 7 * 86_400_000 } };
  const news: BoardNews = { now, whole: true, rows: [], gone: [], lasting: [], ...usual, ...first };
  // Without its stream, the board polls.
  await page.route(/\/class\/board/, (route) =>
    route.request().method() === 'POST' ? route.fulfill({ json: news }) : route.fulfill({ status: 502 }),
  );
  return (next) => void Object.assign(news, next);
}
