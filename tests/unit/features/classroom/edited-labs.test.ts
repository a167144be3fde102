import { expect, test } from 'vitest';
import { grade } from '../../../../src/features/classroom/server/marks/grade.ts';
import { asLesson } from '../../../../src/lessons/model/challenge.ts';
import type { Lesson, Step } from '../../../../src/lessons/model/schema.ts';
import { toText } from '../../../../src/sharing/index.ts';
import { readChallenge, readLesson } from '../../../content.ts';
import { typedSolutions } from '../../../course/typed-solutions.ts';

const challenge = asLesson(await readChallenge('stuck-at-zero'));
const { setup = [], steps } = challenge;
const step = steps[0]!;
const idle = (each: Step): Step[] => [{ ...each, setup: [], solution: ['docker node ls'] }];

/** Solves the first step of an edited lesson, and hands the lab in for the real one. */
async function verdictOn(lesson: Lesson, edits: Partial<Lesson>): Promise<string> {
  const [part, lab] = [...(await typedSolutions({ ...lesson, ...edits }))][0]!;
  const body = JSON.stringify({ lab: await toText(lab) });
  return (await grade({ item: lesson.id, part, body }, () => Promise.resolve(lesson))).verdict;
}

test('a lab whose set-up does the work earns nothing', async () => {
  expect(await verdictOn(challenge, { setup: [...setup, ...step.solution], steps: idle(step) })).toBe('changedSetup');
});

test('a lab that leaves out the fault earns nothing', async () => {
  const healthy = [...setup, ...step.solution];
  const lesson = { ...challenge, setup: [...healthy, 'systemctl stop docker'] };
  expect(await verdictOn(lesson, { setup: healthy, steps: idle(step) })).toBe('changedSetup');
});

test('a lab that starts with the cluster that it should build earns nothing', async () => {
  const whole = await readLesson('first-swarm');
  const init = whole.steps.find(({ solution }) => JSON.stringify(solution).includes('swarm init'))!;
  expect(await verdictOn({ ...whole, steps: [init] }, { start: 'S3', steps: idle(init) })).toBe('changedSetup');
});

test("work that began before the author edited the lesson's set-up still counts", async () => {
  expect(await verdictOn(challenge, { setup: ['touch notes', ...setup] })).toBe('resolved');
});
