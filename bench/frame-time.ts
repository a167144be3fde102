import type { Page } from '@playwright/test';

/** The mean time between two frames during `period`, both in milliseconds. */
export const frameTime = (page: Page, period: number): Promise<number> =>
  page.evaluate(
    (limit) =>
      new Promise<number>((resolve) => {
        let frames = 0;
        let began = 0;
        const next = (now: number): void => {
          began ||= now;
          if (now - began >= limit) resolve((now - began) / frames);
          else requestAnimationFrame(next);
          frames++;
        };
        requestAnimationFrame(next);
      }),
    period,
  );
