// @module-tag slow
import { afterAll, expect, test } from 'vitest';
import type { View } from '../../../src/lab/index.ts';
import { eventually, Page, stopEmulator } from '../../support/lesson-page/page.ts';
import { lessons } from './lessons.ts';

/* Learners look at earlier moments of their lab, and go on from there. */

afterAll(stopEmulator);

const { lesson } = lessons.find((each) => each.lesson.id === 'self-healing')!;
const step = lesson.steps[0]!.id;
const host = 'swarm-manager';

const servicesIn = (view: View): string[] => Object.values(view.swarm!.services).map(({ name }) => name);

/** A page on which three commands have run, one after the other. */
async function openUsed(): Promise<Page> {
  const page = new Page(lesson, step);
  await page.reaches(step);
  for (const [command, prints] of [
    ['echo one$((1+1))', 'one2'],
    ['docker service create -d --name extra nginx; echo two$((1+1))', 'two2'],
    ['echo three$((1+1))', 'three2'],
  ] as const) {
    const { clock } = page.lab;
    const before = clock.value!.now;
    await eventually(() => expect(clock.value!.now).toBeGreaterThan(before));
    await page.types(command, prints);
  }
  // The output of a command can arrive before the view that shows its effect.
  await eventually(() => expect(servicesIn(page.view)).toContain('extra'));
  return page;
}

/** The moment before a command. */
const momentBefore = ({ timeline }: Page, command: string): number =>
  timeline.marks().find(({ text }) => text.startsWith(command))!.at;

async function goBefore(page: Page, command: string): Promise<void> {
  page.timeline.goTo(momentBefore(page, command));
  await eventually(() => expect(page.lab.phase.is).toBe('past'));
}

test('an earlier moment shows the cluster as it was, and a reload brings back everything', async () => {
  const page = await openUsed();
  await goBefore(page, 'docker service');
  expect(page.printed()).toContain('one2');
  expect(page.printed()).not.toContain('two2');
  expect(servicesIn(page.view)).not.toContain('extra');
  expect(page.timeline.marks().map(({ text }) => text.slice(0, 10))).toContain('echo three');
  const at = momentBefore(page, 'docker');
  const { before, after } = page.timeline.between(at, page.timeline.end)!;
  expect(servicesIn(before)).not.toContain('extra');
  expect(servicesIn(after)).toContain('extra');
  const again = await page.reload();
  await again.reaches(step);
  expect(again.printed()).toContain('three2');
});

test('what is typed at an earlier moment goes on from there, and the rest is an earlier lab', async () => {
  let page = await openUsed();
  await goBefore(page, 'docker service');
  await page.types('echo four$((1+1))', 'four2');
  expect(page.printed()).not.toContain('two2');
  expect(page.lab.phase.is).toBe('live');
  page = await page.reload();
  await page.reaches(step);
  expect(page.printed()).toContain('four2');
  expect(page.printed()).not.toContain('three2');
  page.lab.switchTo((await page.earlierLabs())[0]!);
  await page.reaches(step);
  expect(page.printed()).toContain('three2');
  await page.types('echo five$((1+1))', 'five2', host);
});

test('when time goes on, so does the script, up to its end', async () => {
  const page = await openUsed();
  await goBefore(page, 'docker service');
  page.lab.time.setPaused(false);
  await eventually(() => expect(page.printed()).toContain('three2'));
  await eventually(() => expect(page.lab.phase.is).toBe('live'));
  await page.types('echo four$((1+1))', 'four2');
  expect(await page.earlierLabs()).toEqual([]);
  // The end of the timeline is the present.
  await goBefore(page, 'echo three');
  page.timeline.goTo(page.timeline.end);
  await page.reaches(step);
  expect(page.printed()).toContain('four2');
  expect(page.lab.phase.is).toBe('live');
  await page.types('echo five$((1+1))', 'five2');
});

test('the last of several moments that are picked during a replay wins', async () => {
  const page = await openUsed();
  const [one, two, three] = ['echo one', 'docker service', 'echo three'].map((each) => momentBefore(page, each));
  page.timeline.goTo(one!);
  expect(page.lab.phase.is).toBe('replaying');
  for (const moment of [three!, page.timeline.end, two!]) page.timeline.goTo(moment);
  expect(page.timeline.position).toBe(two);
  await eventually(() => expect([page.lab.phase.is, page.lab.clock.value?.now]).toEqual(['past', two]));
  expect(page.printed()).toContain('one2');
  expect(page.printed()).not.toContain('two2');
});
