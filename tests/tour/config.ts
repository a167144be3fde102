import { defineConfig } from '@playwright/test';
import e2e from '../../playwright.config.ts';
import { outputFolder } from './sheets.ts';
import { desktop } from './visit.ts';

export default defineConfig({
  ...e2e,
  testDir: '.',
  testMatch: 'tour.ts',
  outputDir: `../../${outputFolder}/results`,
  workers: '50%',
  use: { ...e2e.use, viewport: desktop, actionTimeout: 60_000, contextOptions: { reducedMotion: 'reduce' } },
  webServer: [e2e.webServer ?? []].flat().map((server) => ({ ...server, cwd: '../..' })),
});
