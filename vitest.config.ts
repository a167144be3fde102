import { defineConfig } from 'vitest/config';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { testFilesWith } from './scripts/test/files.ts';
import { lessonIds } from './scripts/test/subjects.ts';
import { cssModules } from './src/ui/styles/build/plugin.ts';

/** Folders of `src` without JSX or style sheets. Node imports and runs them faster without Vite's transform. */
const plain =
  'emulator|lab|lessons|course(?!/bundle/)|client|why|blocks|sharing|twin|library|shell|validation|i18n|text|threads|features/on-call/model';
/** Only coverage needs that transform. */
const nativeImports = process.argv.includes('--coverage') ? [] : [new RegExp(`/src/(${plain})/`)];

/** Tests of what happens before the emulator's lazily loaded parts are there. They need a process of their own. */
const unloaded = 'tests/unit/lab/downloads.test.ts';

/** A tier doesn't load the files that have none of its tests. */
const ofOtherTiers = process.argv.includes('--tagsFilter=!slow && !full')
  ? testFilesWith(/^\/\/ @module-tag (slow|full)$/m)
  : process.argv.includes('--tagsFilter=slow && !full')
    ? testFilesWith(/^(?!.*\bslow\b)/s)
    : [];

/**
 * In a fresh clone, Vitest starts with the largest files. But a few lines that play every lesson take longest, and would
 * leave the other worker idle at the end.
 */
class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number =>
      /\/tests\/(integration|promises)\//.test(moduleId) ? 0 : 1;
    return (await super.sort(files)).toSorted((a, b) => rank(a) - rank(b));
  }
}

export default defineConfig({
  plugins: [
    cssModules(),
    {
      // Under `development`, the Markdown parser checks itself after each character. An option would only add to
      // Vitest's own conditions.
      name: 'swarmbox:no-development-builds',
      configEnvironment(name, { resolve }) {
        if (name === 'ssr' && resolve) resolve.conditions = ['node'];
      },
    },
  ],
  test: {
    // Timeouts only end tests that hang. A busy machine must not reach them.
    testTimeout: 600_000,
    hookTimeout: 600_000,
    expect: { poll: { timeout: 60_000 } },
    maxWorkers: 2,
    sequence: { sequencer: LongestFirst },
    // Labs allocate many short-lived objects: with more room for them, garbage is collected less often.
    execArgv: ['--min-semi-space-size=128', '--max-semi-space-size=128'],
    server: { deps: { external: nativeImports } },
    css: { include: /\.module\.css$/, modules: { classNameStrategy: 'scoped' } },
    setupFiles: ['tests/support/property-seed.ts'],
    tags: [
      { name: 'slow', description: 'Left out of npm test, and run by .ci/run.' },
      { name: 'full', description: 'Run only by npm run test:full.' },
      ...lessonIds().map((name) => ({ name })),
    ],
    projects: [
      {
        extends: true,
        test: {
          name: 'main',
          include: ['tests/**/*.test.ts'],
          exclude: ['tests/{e2e,package}/**', unloaded, ...ofOtherTiers],
          // Loading the emulator and the course takes longer than most test files, so each worker does it only once.
          isolate: false,
          setupFiles: ['tests/support/preload.ts', 'tests/support/restore-mocks.ts'],
        },
      },
      { extends: true, test: { name: 'unloaded', include: [unloaded] } },
      {
        extends: true,
        test: { name: 'package', include: ['tests/package/*.test.ts'], globalSetup: ['tests/package/packed.ts'] },
      },
    ],
    coverage: {
      provider: 'v8',
      include: ['src/{emulator,lab,lessons}/**/*.ts'],
      exclude: ['src/lab/worker/worker.ts'],
      reporter: ['text-summary', 'json-summary', 'html'],
    },
  },
});
