/**
 * What proves that the project works: the command line of each stage, and what it proves. `npm test` runs the first ones,
 * `npm run test:more` the last, and `npm test -- --only NAME …` those that one names.
 *
 * @type {Readonly<Record<string, readonly [command: string, proves: string]>>}
 */
export const stages = {
  sync: ['node scripts/astro.mjs sync', 'the site is configured'],
  lint: ['npm run -s lint', 'layers, circles of imports, banned parts of the language, style'],
  check: ['npm run -s check', 'types'],
  build: ['npm run -s build', 'the site builds'],
  conformance: [
    'node tests/conformance/run.ts && node tests/conformance/course/run.ts',
    'recordings of a real swarm, and of the course on it',
  ],
  recorded: ['node src/bin/differential.ts --recorded', 'our client says what Docker’s said'],
  format: ['oxfmt --check', 'format'],
  unused: ['knip --no-progress', 'no unused files, exports and packages'],
  size: ['node scripts/size.ts', 'size budgets'],
  units: [
    'vitest run --project unit --project lessons --project fuzz --project simulation',
    'unit and property tests, lessons solved by their solutions, a lab in random orders of events',
  ],
  pages: ['playwright test --project=pages', 'the built site in a Chromium without windows'],

  walks: [
    'playwright test --project=walks --project=longer-pages',
    'whole lessons, classes, embeds, packages and shared labs in the whole Chromium, and the longer tests of pages',
  ],
  browsers: ['node tests/browsers/run.ts', 'a short walk in Firefox and in WebKit, the engine of Safari, also offline'],
  package: ['vitest run --project package', 'the package as its users install it, with the oldest Nodes'],
  class: ['vitest run --project class', 'class servers and databases that are killed while learners type'],

  coverage: [
    'vitest run --coverage --project unit --project lessons --project fuzz && node scripts/coverage.ts',
    'the tests still reach as much of the emulator as was agreed',
  ],
  'coming-back': [
    'vitest run --project lessons coming-back',
    'whoever comes back to a lesson finds the lab as it was left, after everything at every place',
  ],
  simulation: ['vitest run --project simulation', 'a lab loses no work in many more random orders of events'],
  skipping: ['playwright test --project=walks -g skipping.through', 'skipping solves no step of any lesson'],
  solving: ['playwright test --project=walks -g solved.step.by.step', 'further lessons can be solved in the browser'],
  example: ['node src/bin/swarmbox.ts prove examples', 'the example course can be solved, and its tests pass'],
  git: ['vitest run --project git', 'a new clone starts, and the package installs from a git address'],
  client: ['node src/bin/differential.ts', 'our client says what Docker’s says, asked now where there is one'],
  incidents: ['node tests/incidents/run.ts', 'every cause and 2,000 generated incidents are fair'],
  seeds: ['node tests/conformance/seeds.ts', 'recordings of a real swarm, on other seeds'],
  faults: ['node tests/conformance/faults.ts', 'each broken rule of the emulator makes a recorded step differ'],
  'every-page': ['playwright test --config tests/every-page', 'axe on every page of the built site, at all widths'],
  'half-day': ['playwright test --project=half-day', 'half a day of a class, and its record'],
  offline: ['playwright test --project=offline', 'offline downloads that go wrong, and what lives beside the site'],
  generators: ['npm run -s test:generators', 'labs in pages made by React, Vue and five generators of documentation'],
  fuzz: ['node tests/fuzz/run.ts --minutes 10', 'random scenarios that were never tried'],
};
