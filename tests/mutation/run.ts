/*
 * `npm run mutate [-- LESSON[#STEP] …]`: makes one mistake at a time in each step's solution, and lists the mutants that
 * still earn the tick. Read each: either it meets the goal as written, or a check is missing.
 */
import { course } from '../../src/course/built-in.ts';
import { finish } from '../../src/course/prove/prove.ts';
import { asLesson } from '../../src/lessons/model/challenge.ts';
import { StepLabs } from '../../src/lessons/run/checkpoints.ts';
import { titleOf } from './mutants.ts';
import { survivorsOf } from './survivors.ts';

const names = process.argv.slice(2);
const all = [...course.lessons, ...course.guides, ...course.challenges.map(asLesson)];
const known = all.flatMap(({ id, steps }) => [id, ...steps.map((step) => `${id}#${step.id}`)]);
const unknown = names.find((name) => !known.includes(name));
if (unknown !== undefined) {
  const isHelp = unknown === '--help';
  console.error(isHelp ? 'usage: npm run mutate -- [LESSON[#STEP]…]' : `There is no lesson or step "${unknown}".`);
  console.error(`Lessons: ${all.map(({ id }) => id).join(' ')}`);
  process.exit(isHelp ? 0 : 2);
}

const total = { tried: 0, passed: 0 };
for (const lesson of all) {
  const labs = new StepLabs(lesson, 'proof');
  for (const step of lesson.steps) {
    const name = `${lesson.id}#${step.id}`;
    // Each mutant of a project costs all of its drills, so projects have to be named.
    const isWanted = names.length === 0 ? !lesson.project : names.includes(lesson.id) || names.includes(name);
    if (!isWanted || step.checks.length === 0) continue;
    const { tried, survivors } = await finish(survivorsOf(lesson, step, labs));
    total.tried += tried;
    total.passed += survivors.length;
    console.log(`${name}: ${survivors.length} of ${tried} mutants pass`);
    if (survivors.length === 0) continue;
    console.log(`  Goal: ${step.goal.en}`);
    for (const [i, action] of step.solution.entries()) console.log(`  ${i + 1}. ${titleOf(lesson, action)}`);
    for (const { change } of survivors) console.log(`    ✓ ${change}`);
  }
}
console.log(`\n${total.passed} of ${total.tried} mutants pass.`);
