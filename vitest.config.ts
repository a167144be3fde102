import { defineConfig } from 'vitest/config';

/**
 * Node imports the emulator itself, which then runs a quarter faster than after Vite's transform. Coverage needs that
 * transform, and so do unit tests that reset modules.
 */
const native = process.argv.includes('--coverage')
  ? {}
  : { server: { deps: { external: [/\/src\/(emulator|lab|lessons|incidents)\//] } } };

export default defineConfig({
  test: {
    // Machines are shared: how long a test takes says nothing.
    testTimeout: 180_000,
    hookTimeout: 180_000,
    expect: { poll: { timeout: 60_000 } },
    maxWorkers: 2,
    // Loading the emulator costs more than most files of tests: each worker does it once. So a file cleans up what it mocks.
    isolate: false,
    // A shared server would remember from one project that the emulator is imported natively, and do so in all.
    sharedViteServer: false,
    setupFiles: ['tests/preload.ts', 'tests/property-seed.ts'],
    reporters: ['default'],
    projects: [
      { extends: true, test: { name: 'unit', include: ['tests/unit/**/*.test.ts'] } },
      { extends: true, test: { ...native, name: 'fuzz', testTimeout: 300_000, include: ['tests/fuzz/**/*.test.ts'] } },
      { extends: true, test: { ...native, name: 'lessons', include: ['tests/{lessons,incidents}/**/*.test.ts'] } },
      { extends: true, test: { ...native, name: 'simulation', include: ['tests/simulation/*.test.ts'] } },
      {
        extends: true,
        test: {
          name: 'package',
          testTimeout: 600_000,
          include: ['tests/package/*.test.ts'],
          exclude: ['tests/package/git.test.ts'],
          globalSetup: ['tests/package/packed.ts'],
        },
      },
      { extends: true, test: { name: 'class', testTimeout: 600_000, include: ['tests/classroom/**/*.test.ts'] } },
      { extends: true, test: { name: 'git', testTimeout: 900_000, include: ['tests/package/git.test.ts'] } },
    ],
    coverage: {
      provider: 'v8',
      include: ['src/{emulator,lab,lessons}/**/*.ts'],
      exclude: ['src/lab/worker.ts'],
      reporter: ['text-summary', 'json-summary', 'html'],
    },
  },
});
