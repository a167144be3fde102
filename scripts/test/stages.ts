import { availableParallelism } from 'node:os';
import { testFilesWith } from './files.ts';

/** `quick` is `npm test`, `slow` is what `.ci/run` adds, and `full` is what `npm run test:full` adds to both. */
export type Tier = 'quick' | 'slow' | 'full';

/** One command of a test run. */
export interface Stage {
  readonly name: string;
  readonly command: string;
  /** It reads the built site, or the types that the build generates. */
  readonly needsBuild?: true;
  /** It keeps all cores busy, and other stages would only slow its browsers down. */
  readonly runsAlone?: true;
  /** It has many threads, which would otherwise hold up the unit tests, the longest stage. */
  readonly hasLowPriority?: true;
}

/** It does nothing if the built site is up to date. */
export const build: Stage = { name: 'build', command: 'node scripts/build/site.mjs', hasLowPriority: true };

/** It's in no tier, because the stage `lint` has to compute the types anyway, and reports their errors too. */
export const types: Stage = { name: 'types', command: 'npm run -s check:ts', needsBuild: true };

export const vitest = 'vitest run --project=!package';

/** Each worker loads and warms up its own emulator and course. A single one would outlast all other stages. */
const unitWorkers = Math.min(4, Math.max(2, availableParallelism() - 1));

const differential = 'node tests/conformance/differential/run.ts';

/** Splits a long stage, so that a run which is stopped loses only minutes. The parts are named `NAME-1` and so on. */
const inParts = (count: number, stage: Stage): Stage[] =>
  Array.from({ length: count }, (_, i) => ({
    ...stage,
    name: `${stage.name}-${i + 1}`,
    command: `${stage.command} --shard=${i + 1}/${count}`,
  }));

/** The stages of each tier, in the order in which they start. */
export const tiers: Readonly<Record<Tier, readonly Stage[]>> = {
  quick: [
    { name: 'unit', command: `${vitest} --tagsFilter="!slow && !full" --maxWorkers=${unitWorkers}` },
    { name: 'format', command: 'oxfmt --check' },
    { name: 'lint', command: 'oxlint --deny-warnings --type-check', needsBuild: true, hasLowPriority: true },
    {
      name: 'smoke',
      command: `playwright test --grep @smoke ${testFilesWith(/@smoke/, 'tests/e2e').join(' ')}`,
      needsBuild: true,
    },
    { name: 'recordings', command: 'node tests/conformance/run.ts' },
    { name: 'client-29-changes', command: `${differential} --client 29 --recorded --changed` },
  ],
  slow: [
    { name: 'unit-slow', command: `${vitest} --tagsFilter="slow && !full"` },
    { name: 'package', command: 'vitest run --project=package --tagsFilter="!full"', needsBuild: true },
    { name: 'browsers', command: 'node tests/browsers/run.ts', needsBuild: true },
    { name: 'tour', command: 'node tests/tour/run.ts --language en service-modes', needsBuild: true },
    { name: 'astro', command: 'npm run -s check:astro && npm run -s lint:astro', needsBuild: true },
    { name: 'size', command: 'node scripts/size/main.ts', needsBuild: true },
    { name: 'course-recordings', command: 'node tests/conformance/course/run.ts' },
    { name: 'recorded-client', command: `${differential} --recorded` },
    { name: 'recorded-client-29', command: `${differential} --client 29 --recorded` },
    { name: 'unused', command: 'knip --no-progress', needsBuild: true },
    { name: 'e2e', command: 'playwright test --grep-invert "@smoke|@full"', needsBuild: true, runsAlone: true },
  ],
  full: [
    ...inParts(2, { name: 'unit-full', command: `${vitest} --tagsFilter=full` }),
    { name: 'package-full', command: 'vitest run --project=package --tagsFilter=full', needsBuild: true },
    { name: 'browsers-offline', command: 'node tests/browsers/run.ts --offline', needsBuild: true },
    { name: 'long-simulation', command: `ORDERS=1500 ${vitest} tests/integration/simulation` },
    { name: 'coverage', command: `${vitest} --coverage --tagsFilter="!full" && node scripts/test/coverage.ts` },
    { name: 'example', command: 'node src/bin/swarmbox.ts prove examples' },
    { name: 'real-client', command: `${differential} && node tests/conformance/differential/served.ts` },
    { name: 'real-client-29', command: `${differential} --client 29` },
    { name: 'real-deployment', command: 'node tests/integration/rehearsal/deploy/run.ts', runsAlone: true },
    { name: 'incidents', command: 'node tests/integration/on-call/run.ts' },
    { name: 'blind-repairs', command: 'node tests/integration/on-call/blind.ts' },
    { name: 'planted-faults', command: 'node tests/conformance/faults.ts' },
    { name: 'planted-bugs', command: 'node tests/fuzz/swarm/planted.ts' },
    { name: 'huge-arguments', command: 'node tests/fuzz/huge/run.ts' },
    // Each commit gets new cases, but running it again doesn't make a failure go away.
    { name: 'long-fuzz', command: 'node tests/fuzz/run.ts --minutes 3 --series "$(git rev-parse HEAD)"' },
    ...inParts(4, { name: 'e2e-full', command: 'playwright test --grep @full', needsBuild: true, runsAlone: true }),
  ],
};
