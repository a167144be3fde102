import { defineConfig } from '@playwright/test';
import { findShell } from './scripts/browser/find-browser.ts';
import { freePort } from './scripts/browser/free-port.ts';

const { executablePath, args } = await findShell();
// Workers load this file again, and inherit the port.
const port = (process.env['SWARMBOX_TEST_PORT'] ??= String(await freePort()));

/* `npm test` runs the tests tagged @smoke, `.ci/run` all but those tagged @full, and `npm run test:full` the rest. */
export default defineConfig({
  testDir: 'tests/e2e',
  // A busy machine must not reach these. A test that waits for the lab's clock passes `labTime` of fixtures.ts instead.
  timeout: 300_000,
  expect: { timeout: 20_000 },
  snapshotPathTemplate: '{testDir}/{testFileDir}/expected/{arg}{ext}',
  retries: 0,
  workers: 3,
  fullyParallel: true,
  forbidOnly: true,
  reporter: [['list', { printSteps: false }]],
  use: {
    baseURL: `http://127.0.0.1:${port}`,
    // Without these, a click on a missing element would wait until the whole test times out.
    actionTimeout: 20_000,
    navigationTimeout: 60_000,
    launchOptions: { executablePath, args: [...args] },
    // Otherwise every test would download the whole course. The tests of offline use allow service workers again.
    serviceWorkers: 'block',
    // Tracing doubles the time of every test. To look into a failure: npm run test:e2e -- --trace on -g NAME
    trace: 'off',
  },
  webServer: {
    command: `node scripts/browser/dist-server.ts ${port}`,
    url: `http://127.0.0.1:${port}/ko/`,
    reuseExistingServer: false,
    timeout: 60_000,
  },
});
