import { defineConfig } from '@playwright/test';
import { findBrowser, findShell, type Browser } from './scripts/browser.ts';
import { freePort } from './scripts/free-port.ts';

/** Whole lessons, and all that people reach from elsewhere: in the whole browser, after `npm test`. */
const walks = /\/(challenges|class|course|embed|folder|scorm|sharing|solutions|truth)[\w-]*\.test\.ts$/;
/** Tests of pages that don't fit into the time of `npm test`. They run with the walks. */
const longerPages = /\/(determinism|offline|return|review|swarm|troubles|workshop)\.test\.ts$/;
/** Takes minutes: one of the longer proofs. */
const halfDay = /\/half-day\.test\.ts$/;
/** Rare cases of offline use, each with a download of its own: another of the longer proofs. */
const offline = /\/offline-troubles\.test\.ts$/;
const launch = ({ executablePath, args }: Browser) => ({ launchOptions: { executablePath, args: [...args] } });
// Workers load this file again, and inherit the port.
const port = (process.env['SWARMBOX_TEST_PORT'] ??= String(await freePort()));

export default defineConfig({
  testDir: 'tests/e2e',
  // Machines are shared: how long a test takes says nothing.
  timeout: 180_000,
  expect: { timeout: 30_000 },
  retries: 0,
  workers: 3,
  projects: [
    { name: 'pages', testIgnore: [walks, longerPages, halfDay, offline], use: launch(await findShell()) },
    { name: 'longer-pages', testMatch: longerPages, use: launch(await findShell()) },
    { name: 'walks', testMatch: walks, use: launch(await findBrowser()) },
    { name: 'half-day', testMatch: halfDay, use: launch(await findBrowser()) },
    { name: 'offline', testMatch: offline, workers: 1, use: launch(await findBrowser()) },
  ],
  fullyParallel: true,
  forbidOnly: true,
  reporter: [['list', { printSteps: false }]],
  use: {
    baseURL: `http://127.0.0.1:${port}`,
    // Otherwise every test would download the whole course. Those of offline use allow service workers again.
    serviceWorkers: 'block',
    // Tracing doubles the time of every test; look into a failure with `npm run test:e2e -- --trace on -g NAME`.
    trace: 'off',
  },
  webServer: {
    command: `node scripts/dist-server.ts ${port}`,
    url: `http://127.0.0.1:${port}/ko/`,
    reuseExistingServer: false,
    timeout: 60_000,
  },
});
