/*
 * `npm test` runs the quick tier. `npm test -- NAME…` runs other tiers, single stages, or all tests of a feature, a
 * layer or a lesson. See docs/contributing/testing.md.
 */
import { existsSync } from 'node:fs';
import { enableCompileCache } from 'node:module';
import { nearest } from '../../src/text/nearest.ts';
import { runStages } from './run.ts';
import { build, tiers, type Stage, type Tier } from './stages.ts';
import { folderNames, lessonIds, stagesOf } from './subjects.ts';

const allStages = [build, ...Object.values(tiers).flat()];

function stagesNamed(name: string): readonly Stage[] {
  if (Object.hasOwn(tiers, name)) return tiers[name as Tier];
  const named = allStages.filter((stage) => stage.name === name);
  return named.length > 0 ? named : stagesOf(name);
}

/** A name that is a stage too, such as `unit`, means the stage. */
const folders = folderNames().filter((name) => allStages.every((stage) => stage.name !== name));

function usage(): string {
  const stagesIn = (stages: readonly Stage[]): string[] =>
    stages.map(({ name, command, needsBuild }) => `  ${needsBuild ? '*' : ' '} ${name.padEnd(20)}${command}`);
  return [
    'usage: npm test -- [NAME…]',
    ...Object.entries(tiers).map(([tier, stages]) =>
      [`The tier "${tier}" has these stages:`, ...stagesIn(stages)].join('\n'),
    ),
    '* builds the site first, unless it is up to date',
    `Features and other folders: ${folders.toSorted().join(' ')}`,
    `Lessons: ${lessonIds().sort().join(' ')}`,
  ].join('\n\n');
}

const given = process.argv.slice(2).filter((name) => name !== '--only');
if (given.includes('--help')) {
  console.log(usage());
  process.exit(0);
}
const names = given.length > 0 ? given : ['quick'];
const unknown = names.find((name) => stagesNamed(name).length === 0);
if (unknown !== undefined) {
  const meant = nearest(
    unknown,
    [...Object.keys(tiers), ...allStages.map(({ name }) => name), ...folders, ...lessonIds()],
    { loose: true },
  );
  const advice = existsSync(unknown)
    ? `To run a file or folder, use: npm run test:unit -- ${unknown}`
    : meant
      ? `Did you mean "${meant}"?`
      : '`npm test -- --help` lists all names.';
  console.error(`There are no tests named "${unknown}". ${advice}`);
  process.exit(2);
}

// Tests start many processes, and each would otherwise strip the types from the emulator and compile it again.
process.env['NODE_COMPILE_CACHE'] ??= enableCompileCache('node_modules/.cache/node').directory;

process.exitCode = (await runStages([...new Set(names.flatMap(stagesNamed))])) ? 0 : 1;
