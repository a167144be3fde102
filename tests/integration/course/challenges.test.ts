import { describe, expect, it } from 'vitest';
import { asLesson, type Challenge } from '../../../src/lessons/model/challenge.ts';
import {
  languages,
  perform,
  validateLesson,
  type Expectation,
  type Lesson,
  type Step,
} from '../../../src/lessons/index.ts';
import type { LocalLab } from '../../../src/lessons/run/local-lab.ts';
import { asRead, attempt } from './attempt.ts';
import { challenges } from './challenges.ts';
import { allHold, checkResults, labAt, rulesFor, runWork, second, sharedLabs, solveStep } from './lesson-lab.ts';
import { sentences, withoutCode } from './lesson-text.ts';
import { banned, wrongParticles } from './style.ts';

/*
 * Checks that every challenge shows its symptom, is never solved by waiting, and is solved in each listed way on
 * several seeds.
 */

const otherSeeds = ['another', 'a third'];

function lessonOf(challenge: Challenge): { lesson: Lesson; step: Step } {
  const lesson = asLesson(challenge);
  return { lesson, step: lesson.steps[0]! };
}

/** Runs commands that must print and return the claimed values; without a claimed text, the output must be empty. */
async function expectAll(lab: LocalLab, lesson: Lesson, claims: readonly Omit<Expectation, 'at'>[]): Promise<void> {
  for (const { run, stdout, stderr, exit = 0 } of claims) {
    const [result] = await runWork(lab.run(perform(lesson, [run], 'claim', lab.view)));
    expect(result).toMatchObject({ stderr: expect.stringContaining(stderr ?? ''), exit });
    if (stdout === undefined) expect(result?.stdout).toBe('');
    else expect(result?.stdout).toContain(stdout);
  }
}

it('has twelve challenges, numbered in order', () => {
  expect(challenges.map(({ number }) => number)).toEqual(Array.from({ length: 12 }, (_, i) => i + 1));
});

for (const challenge of challenges) describe(challenge.id, { tags: challenge.id }, () => defineTests(challenge));

function defineTests(challenge: Challenge): void {
  const { lesson, step } = lessonOf(challenge);
  const sharedLabAt = sharedLabs(lesson);

  /** Defines a test for the usual seed, and for the others in the full run. */
  function onEachSeed(name: string, tags: string[], test: (lab: LocalLab) => Promise<void>): void {
    it(name, { tags }, async () => test(await sharedLabAt(step)));
    it.each(otherSeeds)(`${name} (seed %s)`, { tags: 'full' }, async (seed) => test(await labAt(lesson, step, seed)));
  }

  it('has a valid definition', () => expect(validateLesson(lesson)).toEqual([]));

  it.each(languages)('%s: reads well', (language) => {
    const { title, goal, symptom, hints, ways, why } = challenge;
    const prose = [symptom, goal, ...hints, why].map((text) => text[language]);
    const all = [title[language], ...prose, ...ways.map(({ name }) => name[language])];
    for (const text of all) expect(withoutCode(text)).not.toMatch(banned[language]);
    if (language === 'en') return;
    expect(all.flatMap(wrongParticles)).toEqual([]);
    for (const sentence of prose.flatMap(sentences)) {
      expect(sentence).toMatch(/(요|죠)[.?]$/);
      expect(sentence.length, sentence).toBeLessThanOrEqual(60);
    }
  });

  onEachSeed('shows its symptom, and is not solved by waiting', ['slow'], async (lab) => {
    expect(lab.tracker.standing.met).toBe(false);
    await expectAll(lab, lesson, challenge.shows);
    let solved = false;
    await runWork(lab.advance(60 * second, () => (solved ||= lab.tracker.standing.met)));
    expect(solved).toBe(false);
  });

  for (const [i, { name, actions }] of challenge.ways.entries())
    onEachSeed(`is solved by "${name.en}"`, i === 0 ? [] : ['slow'], async (lab) => {
      await solveStep(lab, lesson, step, actions);
      expect(checkResults(lab, step)).toEqual(allHold(step));
      await runWork(lab.advance(30 * second));
      expect(checkResults(lab, step)).toEqual(allHold(step));
      await expectAll(lab, lesson, challenge.healthy ?? []);
    });

  it.each(challenge.nearMisses)(
    'is not solved by the near miss $actions',
    { tags: 'slow' },
    async ({ actions, unmet, message, diagnosis }) => {
      const lab = await sharedLabAt(step);
      const { results, solved } = await attempt(lab, lesson, actions, 60);
      expect(solved, 'solved at some moment').toBe(false);
      const verdict = lab.tracker.standing.verdicts[step.checks.findIndex((check) => check.name === unmet)];
      expect(verdict?.met).toBe(false);
      if (message) expect(asRead(verdict?.message)).toEqual(asRead(message));
      if (diagnosis) expect(await rulesFor(lesson, actions, results, lab)).toContain(diagnosis);
    },
  );

  it('is not solved by removing its services', { tags: 'slow' }, async () => {
    const lab = await sharedLabAt(step);
    await runWork(lab.run(perform(lesson, ['docker service rm $(docker service ls -q)'], 'rm', lab.view)));
    await runWork(lab.advance(60 * second));
    expect(lab.tracker.standing.met).toBe(false);
  });
}

it('says that waiting is enough while nodes reconnect to a new leader', { tags: 'last-manager' }, async () => {
  const { lesson, step } = lessonOf(challenges.find(({ id }) => id === 'last-manager')!);
  const lab = await labAt(lesson, step);
  await runWork(lab.run(perform(lesson, [step.solution[0]!], 'force', lab.view)));
  const verdict = lab.tracker.standing.verdicts[step.checks.findIndex(({ name }) => name === 'swarm.ready(all)')];
  expect(verdict?.message?.en).toBe("2 nodes haven't reconnected to the new leader yet. This can take a few seconds.");
});
