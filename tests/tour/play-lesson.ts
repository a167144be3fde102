import { expect, type Page } from '@playwright/test';
import { course } from '../../src/course/built-in.ts';
import { second } from '../../src/lab/time.ts';
import { asCommand, asInput } from '../../src/lessons/model/actions.ts';
import { rightAnswer } from '../../src/lessons/model/answers.ts';
import { asLesson } from '../../src/lessons/model/challenge.ts';
import type { Action, Lesson, Step, Wait } from '../../src/lessons/model/schema.ts';
import { condition } from '../../src/lessons/run/tracker.ts';
import { effectOf } from '../../src/shell/command-effect.ts';
import { labTime } from '../e2e/fixtures.ts';
import type { Visit } from './visit.ts';

/* Plays a lesson in its page, and photographs each step on arrival, while it happens and afterwards. */

const often = { intervals: [50], ...labTime };

const viewOf = (page: Page) => page.evaluate(() => document.labPage!.lab.run!.view!);

/** Moves the lab's clock ahead, so that nothing depends on whether it's running. */
async function letPass(page: Page, seconds: number): Promise<void> {
  const now = (): Promise<number> => page.evaluate(() => document.labPage!.lab.run!.now);
  const until = (await now()) + seconds * second;
  await page.evaluate((time) => document.labPage!.lab.advanceTo(time), until);
  await expect.poll(now, often).toBeGreaterThanOrEqual(until);
}

/** Lets time pass until something holds: second by second at first, and then faster, as some goals take many minutes. */
async function passUntil(page: Page, holds: () => Promise<boolean>): Promise<void> {
  let looks = 0;
  const look = async (): Promise<boolean> => {
    if (await holds()) return true;
    await letPass(page, ++looks > 80 ? 10 : 1);
    return false;
  };
  await expect.poll(look, often).toBe(true);
}

/** Whether only a step's questions are left. */
async function areChecksMet(page: Page, { checks }: Step): Promise<boolean> {
  const verdicts = await page.evaluate(() => document.labPage!.lesson!.results?.verdicts.map(({ met }) => met));
  return verdicts?.every((met, i) => met || checks[i]!.question !== undefined) ?? false;
}

const isWait = (action: Action): action is Wait => typeof action === 'object' && 'until' in action;

/** Begins an action, and returns a function that waits for its end. */
async function start(page: Page, lesson: Lesson, step: Step, action: Action): Promise<() => Promise<void>> {
  if (isWait(action)) {
    const holds = condition(action.until);
    // What it waits for may have come and gone between two looks.
    const isOver = async (): Promise<boolean> => holds(await viewOf(page)) || (await areChecksMet(page, step));
    return () => passUntil(page, isOver);
  }
  const input = asInput(lesson, action, await viewOf(page), 'tour');
  if (input.type !== 'exec') {
    await page.evaluate((each) => void document.labPage!.lab.send(each), input);
    return () => letPass(page, 1);
  }
  const { host, command: line } = input;
  await page.evaluate((command) => document.labPage!.commands.add(command), { host, line });
  await letPass(page, 0.3);
  const isIdle = async (): Promise<boolean> =>
    Object.values((await viewOf(page)).terminals).every((each) => each.host !== host || each.idle);
  return () => passUntil(page, isIdle);
}

/** The action that the step is about: its first wait, or else the last one that changes something, or the last of all. */
const climaxOf = (lesson: Lesson, { solution }: Step): Action | undefined =>
  solution.find(isWait) ??
  solution.findLast((action) => {
    const command = asCommand(lesson, action);
    return command ? effectOf(command.line) === 'changed' : !isWait(action);
  }) ??
  solution.at(-1);

async function playStep(visit: Visit, lesson: Lesson, step: Step): Promise<void> {
  const { page, language } = visit;
  const section = page.locator(`[data-step="${step.id}"]`);
  const hasArrived = () => page.evaluate((id) => Boolean(document.labPage?.lesson?.resultsOf(id)), step.id);
  await expect.poll(hasArrived, often).toBe(true);
  await letPass(page, 1);
  visit.nextScene();
  await visit.shootStep(`${lesson.id}-${step.id}`, '1-arrival');

  for (const prediction of await section.locator('[data-prediction]').all())
    await prediction.locator('label').first().dispatchEvent('click');
  for (const action of step.solution) {
    const isClimax = action === climaxOf(lesson, step);
    const finish = await start(page, lesson, step, action);
    if (isClimax) {
      await (isWait(action) ? finish() : letPass(page, 0.7));
      await visit.shootStep(`${lesson.id}-${step.id}`, '2-during');
    }
    if (!isClimax || !isWait(action)) await finish();
  }

  const questions = step.checks.flatMap(({ question }) => question ?? []);
  await passUntil(page, () => areChecksMet(page, step));
  for (const question of questions) {
    const right = question.options[rightAnswer(question, await viewOf(page))]![language].replaceAll('`', '');
    const name = question.question[language].replaceAll('`', '');
    // A phone shows the lab in place of the text.
    const options = page.getByRole('radiogroup', { name, includeHidden: true });
    await options.getByText(right, { exact: true }).dispatchEvent('click');
  }
  await letPass(page, 1.5);
  await expect(page.locator('.diagram_diagram-caption .diagram_sentence .shapes_pin')).toHaveCount(0);
  await visit.shootStep(`${lesson.id}-${step.id}`, '3-afterwards');
}

export async function playLesson(visit: Visit, lesson: Lesson): Promise<void> {
  // Most learners see events played, rather than listed.
  await visit.page.emulateMedia({ reducedMotion: 'no-preference' });
  // A step's solution is that of its first fault.
  await visit.open(`${lesson.kind === 'challenge' ? 'challenges/' : ''}${lesson.id}/?fault=1`);
  for (const step of lesson.steps) {
    if (step !== lesson.steps[0]) await visit.page.evaluate(() => document.labPage!.lesson!.next());
    await playStep(visit, lesson, step);
  }
}

/** The lessons and challenges that the tour can play. A project is played by its own test. */
export const playable: readonly Lesson[] = [
  ...course.lessons.filter(({ project }) => !project),
  ...course.challenges.map(asLesson),
];
