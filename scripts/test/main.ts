/*
 * `npm test` runs the quick tier. `npm test -- NAME…` runs other tiers, single stages, or all tests of a feature, a
 * layer or a lesson. See docs/contributing/testing.md.
 */
import { enableCompileCache } from 'node:module';
import { runStages } from './run.ts';
import { build, tiers, type Stage, type Tier } from './stages.ts';
import { folderNames, lessonIds, stagesOf } from './subjects.ts';

const allStages = [build, ...Object.values(tiers).flat()];

function stagesNamed(name: string): readonly Stage[] {
  if (Object.hasOwn(tiers, name)) return tiers[name as Tier];
  const named = allStages.filter((stage) => stage.name === name);
  return named.length > 0 ? named : stagesOf(name);
}

const given = process.argv.slice(2).filter((name) => name !== '--only');
const names = given.length > 0 ? given : ['quick'];
const unknown = names.find((name) => stagesNamed(name).length === 0);
if (unknown !== undefined) {
  const choices = {
    Tiers: Object.keys(tiers),
    Stages: allStages.map(({ name }) => name),
    'Features and other folders': folderNames().sort(),
    Lessons: lessonIds().sort(),
  };
  if (unknown !== '--help') console.error(`There are no tests named "${unknown}".\n`);
  console.error('usage: npm test -- [NAME…]');
  for (const [kind, list] of Object.entries(choices)) console.error(`\n${kind}: ${list.join(' ')}`);
  process.exit(unknown === '--help' ? 0 : 2);
}

// Tests start many processes, and each would otherwise strip the types from the emulator and compile it again.
process.env['NODE_COMPILE_CACHE'] ??= enableCompileCache('node_modules/.cache/node').directory;

process.exitCode = (await runStages([...new Set(names.flatMap(stagesNamed))])) ? 0 : 1;
