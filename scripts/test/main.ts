/*
 * `npm test` runs the quick tier. `npm test -- NAME…` runs other tiers, single stages, or all tests of a feature, a
 * layer or a lesson. See docs/contributing/testing.md.
 */
import { existsSync } from 'node:fs';
import { enableCompileCache } from 'node:module';
import { parseArgs } from 'node:util';
import { nearest } from '../../src/text/nearest.ts';
import { runStages } from './run.ts';
import { build, tiers, types, type Stage, type Tier } from './stages.ts';
import { folderNames, lessonIds, stagesOf } from './subjects.ts';

const allStages = [build, types, ...Object.values(tiers).flat()];

function stagesNamed(name: string): readonly Stage[] {
  if (Object.hasOwn(tiers, name)) return tiers[name as Tier];
  const named = allStages.filter((stage) => [stage.name, stage.name.replace(/-\d+$/, '')].includes(name));
  return named.length > 0 ? named : stagesOf(name);
}

/** A name that is a stage too, such as `unit`, means the stage. */
const folders = folderNames().filter((name) => allStages.every((stage) => stage.name !== name));

function usage(): string {
  const stagesIn = (stages: readonly Stage[]): string[] =>
    stages.map(({ name, command, needsBuild }) => `  ${needsBuild ? '*' : ' '} ${name.padEnd(20)}${command}`);
  return [
    'usage: npm test -- [NAME…] [OPTIONS]',
    [
      '  --resume     leaves out the stages that have already passed on the current files',
      '  --no-resume  runs them again, for `npm run test:full`',
      '  --minutes N  starts no further stage after N minutes, and exits with 3 if any is left',
      '  --complete   fails, instead of leaving tests out, if a program is missing',
    ].join('\n'),
    ...Object.entries(tiers).map(([tier, stages]) =>
      [`The tier "${tier}" has these stages:`, ...stagesIn(stages)].join('\n'),
    ),
    '* builds the site first, unless it is up to date',
    `Features and other folders: ${folders.toSorted().join(' ')}`,
    `Lessons: ${lessonIds().sort().join(' ')}`,
  ].join('\n\n');
}

function refuse(message: string): never {
  console.error(message);
  process.exit(2);
}

function readArguments() {
  const flag = { type: 'boolean', default: false } as const;
  // `--only` has no effect, but scripts may still pass it.
  const options = { help: flag, only: flag, resume: flag, complete: flag, minutes: { type: 'string' } } as const;
  try {
    return parseArgs({ options, allowPositionals: true, allowNegative: true });
  } catch (error) {
    return refuse(`${(error as Error).message.split('. ')[0]}. \`npm test -- --help\` lists all options.`);
  }
}

const { values, positionals: given } = readArguments();
if (values.help) {
  console.log(usage());
  process.exit(0);
}
const minutes = Number(values.minutes ?? Infinity);
if (!(minutes >= 0)) refuse(`--minutes needs a number, not "${values.minutes}".`);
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
  refuse(`There are no tests named "${unknown}". ${advice}`);
}

// Tests start many processes, and each would otherwise strip the types from the emulator and compile it again.
process.env['NODE_COMPILE_CACHE'] ??= enableCompileCache('node_modules/.cache/node').directory;

// The type checker is written in Go, and otherwise spends much of its time collecting garbage.
process.env['GOGC'] ??= '300';

if (values.complete) process.env['SWARMBOX_TEST_COMPLETE'] = 'true';

const result = await runStages([...new Set(names.flatMap(stagesNamed))], { resume: values.resume, minutes });
process.exitCode = { passed: 0, failed: 1, unfinished: 3 }[result];
