import { afterAll, expect, it } from 'vitest';
import { LabStore } from '../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import { ProgressStore } from '../../../src/client/storage/progress-store.ts';
import type { SavedLab } from '../../../src/client/storage/saved-lab.ts';
import { withEngine } from '../../../src/lab/script/header.ts';
import { startOf } from '../../../src/lessons/model/starts.ts';
import { asLesson } from '../../../src/lessons/model/challenge.ts';
import { newProgress, type Lesson } from '../../../src/lessons/index.ts';
import { eventually, Page, stopEmulator } from '../../support/lesson-page/page.ts';
import { challenges } from './challenges.ts';
import { lessons } from './lessons.ts';
/** The whole lesson, solved when a stopped leader still handed over. */
import savedUpgrades from './upgrades-saved-by-0.1.0.json' with { type: 'json' };

/* Learners who return to a lesson find the lab as they left it: at any step, after each kind of action. */

const all = [...lessons.map(({ lesson }) => lesson), ...challenges.map(asLesson)];
/** The first, the middle and the last step. */
const placesIn = ({ steps }: Lesson): string[] =>
  [...new Set([0, Math.floor(steps.length / 2), steps.length - 1])].map((i) => steps[i]!.id);

afterAll(stopEmulator);

/** The visible state of a lab, without its time. */
function seen(page: Page): unknown {
  const { clock: _, ...view } = page.view;
  const { progress, labStep, shownStep, results } = page.runner;
  return {
    view,
    printed: page.terminals.opened.map((host) => [host, page.printed(host)]),
    terminal: page.terminals.active,
    steps: [labStep, shownStep],
    met: results?.verdicts.map(({ met }) => met),
    answers: progress.questions().map(({ question }) => progress.answerTo(question)),
  };
}

/** Reloads the page and expects the same state. */
async function comesBack(page: Page): Promise<Page> {
  page.lab.time.setPaused(true);
  await eventually(() => expect(page.lab.clock.value?.rate).toBe(0));
  // A pause can fall between two events of one instant, whereas a replay runs them all. So finish that instant.
  const until = page.lab.run!.now + 1;
  page.lab.advanceTo(until);
  await eventually(() => expect(page.lab.run!.now).toBeGreaterThanOrEqual(until));
  const before = seen(page);
  const step = page.runner.labStep!;
  const again = await page.reload();
  again.lab.time.setPaused(true);
  await again.reaches(step);
  expect(seen(again)).toEqual(before);
  expect(again.lab.hasDiverged.value).toBe(false);
  again.lab.time.setPaused(false);
  return again;
}

it('opens a short lab that older rules recorded, says so, and keeps its solved steps', { tags: 'slow' }, async () => {
  const lesson = all.find(({ id }) => id === 'upgrades')!;
  const saved = { ...(savedUpgrades as SavedLab), saved: 1 };
  expect(saved.lines.some(({ digest }) => digest)).toBe(false);
  const store = new LabStore(new MemoryBackend());
  await store.write({ name: lesson.id, as: 'current', lab: saved });
  const steps = Object.fromEntries(lesson.steps.map(({ id }) => [id, 'solved'] as const));
  new ProgressStore(store.values).write({ ...newProgress(lesson.id), steps }, true);

  const page = new Page(lesson, undefined, store);
  await page.reaches('on-your-own');
  expect(page.printed()).toContain('sh upgrade.sh swarm-worker1');
  expect(page.lab.hasDiverged.value).toBe(true);
  expect(page.runner.rebuild.value).toBeUndefined();
  expect(lesson.steps.filter(({ id }) => !page.runner.progress.isSolved(id))).toEqual([]);
});

it('continues a lab on the engine that it began on, until the learner starts over', { tags: 'slow' }, async () => {
  const lesson = all.find(({ id }) => id === 'services-and-tasks')!;
  const store = new LabStore(new MemoryBackend());
  const before = new Page({ ...lesson, start: withEngine(startOf(lesson.start), 28) }, undefined, store);
  await before.reaches(lesson.steps[0]!.id);
  await before.types('echo one$((1+1))', 'one2');
  await before.lab.save();
  before.lab.close();

  const page = new Page(lesson, undefined, store);
  await page.reaches(lesson.steps[0]!.id);
  expect(page.printed()).toContain('one2');
  await page.types('docker -v', 'Docker version 28.2.2');
  page.timeline.undo();
  await page.reaches(lesson.steps[0]!.id);
  expect(page.lab.hasOtherEngine).toBe(true);

  page.lab.restart();
  await page.reaches(lesson.steps[0]!.id);
  await page.types('docker -v', 'Docker version 29.7.2');
  expect(page.lab.hasOtherEngine).toBe(false);
  expect(page.timeline.earlierLabs[0]?.lab.header.topology.engine).toBeUndefined();
  expect(page.timeline.earlierLabs).not.toEqual([]);
});

/** Actions before the page is left, each with a command whose effect must be restored. */
const ways = {
  'a command and an answer': async (page: Page, lesson: Lesson, step: string, host: string) => {
    const question = lesson.steps.find(({ id }) => id === step)?.checks.find((check) => check.question)?.question;
    if (question) page.runner.answer(question, Object.keys(question.options)[0]!);
    await page.types('echo one$((1+1))', 'one2', host);
  },
  'an undo': async (page: Page, _: Lesson, step: string, host: string) => {
    await page.types('echo one$((1+1))', 'one2', host);
    await page.types('echo three$((1+1))', 'three2', host);
    page.timeline.undo();
    await page.reaches(step);
    expect(page.printed(host)).toContain('one2');
    expect(page.printed(host)).not.toContain('three');
  },
  'a skipped step': async (page: Page, _: Lesson, __: string, host: string) => {
    page.runner.next();
    await page.reaches(page.runner.shownStep);
    await page.types('echo one$((1+1))', 'one2', host);
  },
};

const names = Object.keys(ways) as (keyof typeof ways)[];

// In the full run, each lesson has every action once, at places that rotate. CI has one case of every eighth lesson.
for (const [i, lesson] of all.entries())
  for (const [j, step] of placesIn(lesson).entries())
    for (const [k, way] of names.entries()) {
      const places = placesIn(lesson).length;
      const isSampled = i % 8 === 0 && j === i % places && k === Math.floor(i / 3) % names.length;
      if (!isSampled && j !== (i + k) % places) continue;
      it(`${lesson.id}/${step} after ${way}`, { tags: [lesson.id, isSampled ? 'slow' : 'full'] }, () =>
        returnsAfter(way, lesson, step),
      );
    }

async function returnsAfter(way: keyof typeof ways, lesson: Lesson, step: string): Promise<void> {
  const page = new Page(lesson, step);
  await page.reaches(step);
  // A host may be switched off at the beginning of a step.
  const host = Object.values(page.view.hosts).find(({ powered }) => powered)!.name;
  await ways[way](page, lesson, step, host);
  const again = await comesBack(page);
  await again.types('echo four$((1+1))', 'four2', host);
}
