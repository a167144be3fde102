import { defineConfig } from '@playwright/test';
import e2e from '../../playwright.config.ts';
import { outputFolder } from './sheets.ts';
import { desktop } from './visit.ts';

const [width, height] = process.env['TOUR_SIZE']?.split('x').map(Number) ?? [];

export default defineConfig({
  ...e2e,
  testDir: '.',
  testMatch: 'tour.ts',
  outputDir: `../../${outputFolder}/results`,
  // A lesson takes minutes.
  timeout: 900_000,
  workers: '50%',
  use: {
    ...e2e.use,
    viewport: width && height ? { width, height } : desktop,
    // A phone's controls are larger.
    hasTouch: width !== undefined && width <= 900,
    colorScheme: process.env['TOUR_THEME'] === 'dark' ? 'dark' : 'light',
    actionTimeout: 60_000,
    contextOptions: { reducedMotion: 'reduce' },
  },
  webServer: [e2e.webServer ?? []].flat().map((server) => ({ ...server, cwd: '../..' })),
});
