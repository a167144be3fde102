/*
 * `npm run mutate [-- --KIND… LESSON[#STEP]…]`: makes one mistake at a time in each step's solution, and lists the mutants
 * that still earn the tick. Read each: either it meets the goal as written, or a check is missing.
 */
import { course } from '../../src/course/built-in.ts';
import { finish } from '../../src/course/prove/prove.ts';
import { asLesson } from '../../src/lessons/model/challenge.ts';
import { withOtherFaults } from '../../src/lessons/model/faults.ts';
import { StepLabs } from '../../src/lessons/run/checkpoints.ts';
import { kinds, titleOf, type Mutant } from './mutants.ts';
import { survivorsOf } from './survivors.ts';

const args = process.argv.slice(2);
const namedKinds = kinds.filter((kind) => args.includes(`--${kind}`));
const wantedKinds = namedKinds.length > 0 ? namedKinds : kinds;
const names = args.filter((arg) => !kinds.some((kind) => arg === `--${kind}`));
const all = [...course.lessons, ...course.guides, ...course.challenges.map(asLesson)];
const known = all.flatMap(({ id, steps }) => [id, ...steps.map((step) => `${id}#${step.id}`)]);
const unknown = names.find((name) => !known.includes(name));
if (unknown !== undefined) {
  const isHelp = unknown === '--help';
  const usage = `usage: npm run mutate -- ${kinds.map((kind) => `[--${kind}]`).join(' ')} [LESSON[#STEP]…]`;
  console.error(isHelp ? usage : `There is no lesson or step "${unknown}".`);
  console.error(`Lessons: ${all.map(({ id }) => id).join(' ')}`);
  process.exit(isHelp ? 0 : 2);
}

const total = { tried: [] as Mutant[], passed: [] as Mutant[] };
for (const lesson of all) {
  const labs = new StepLabs(lesson, 'proof');
  for (const step of [...lesson.steps, ...withOtherFaults(lesson).map((each) => each.step)]) {
    const name = `${lesson.id}#${step.id}`;
    // Each mutant of a project costs all of its drills, so projects have to be named.
    const isWanted = names.length === 0 ? !lesson.project : names.includes(lesson.id) || names.includes(name);
    if (!isWanted || step.checks.length === 0) continue;
    const { tried, survivors } = await finish(survivorsOf(lesson, step, labs, wantedKinds));
    total.tried.push(...tried);
    total.passed.push(...survivors);
    console.log(`${[name, step.fault ?? []].flat().join('/')}: ${survivors.length} of ${tried.length} mutants pass`);
    if (survivors.length === 0) continue;
    console.log(`  Goal: ${step.goal.en}`);
    for (const [i, action] of step.solution.entries()) console.log(`  ${i + 1}. ${titleOf(lesson, action)}`);
    for (const { kind, change } of survivors) console.log(`    ✓ ${kind}: ${change}`);
  }
}
console.log(`\n${total.passed.length} of ${total.tried.length} mutants pass.`);
for (const kind of wantedKinds) {
  const count = (mutants: readonly Mutant[]): number => mutants.filter((mutant) => mutant.kind === kind).length;
  console.log(`  ${kind}: ${count(total.passed)} of ${count(total.tried)}`);
}
