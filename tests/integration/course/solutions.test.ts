import { expect, it } from 'vitest';
import { begin, perform, type Lesson } from '../../../src/lessons/index.ts';
import { localLabFor } from '../../../src/lessons/run/outputs.ts';
import { watchCaptions } from '../../../src/lessons/run/watch-captions.ts';
import type { View } from '../../../src/lab/index.ts';
import { describeLessons, withGoals } from './lessons.ts';
import { allHold, runWork, second, sharedLabs, solveStep, checkResults } from './lesson-lab.ts';
import { watchForStall } from './rests.ts';

/* Checks that each step begins unsolved, is solved by its solution on several seeds, and can be opened directly. */

const eventBudget = 200_000;

/**
 * A cluster's state without values that may differ between two runs: IDs, times, the nodes that the scheduler chose, and
 * which tasks of a crash loop happen to be up.
 */
function comparable({ swarm }: View): unknown {
  const tasks = Object.values(swarm?.tasks ?? {});
  const crashes = (service: string): boolean =>
    tasks.filter(({ serviceName, upToDate, state }) => serviceName === service && upToDate && state === 'failed')
      .length > 1;
  const live = tasks.filter((task) => task.desiredState === 'running' && !crashes(task.serviceName));
  return {
    nodes: Object.values(swarm?.nodes ?? {})
      .map((node) => [node.hostname, node.state, node.availability, node.role].join(' '))
      .sort(),
    services: Object.values(swarm?.services ?? {})
      .map(({ name, mode, running, desired, spec }) => ({
        name,
        mode,
        running: crashes(name) ? 'crashes' : running,
        desired,
        spec,
      }))
      .sort((a, b) => (a.name < b.name ? -1 : 1)),
    live: live.map((task) => `${task.serviceName} ${task.state} ${task.image}`).sort(),
  };
}

/**
 * Solves a lesson step by step, and checks that each step begins unsolved, is not solved by waiting, needs no time
 * in which a page's clock would rest, remains solved after its solution, and shows each of its captions.
 *
 * @returns the state in which each step began, by its ID
 */
async function solveAll(lesson: Lesson, seed: string): Promise<ReadonlyMap<string, unknown>> {
  const begun = new Map<string, unknown>();
  const lab = localLabFor(lesson, seed);
  await runWork(lab.run(perform(lesson, lesson.setup ?? [], 'setup', lab.view)));
  for (const step of lesson.steps) {
    await runWork(lab.run(begin(lesson, step, lab.view)));
    begun.set(step.id, comparable(lab.view));
    const captions = watchCaptions(lab.lab, step);
    expect(lab.tracker.standing.met, `${step.id} at its beginning`).toBe(false);
    await runWork(lab.advance(60 * second));
    expect(lab.tracker.standing.met, `${step.id} after a minute without input`).toBe(false);
    const hasStalled = watchForStall(lab, step);
    await solveStep(lab, lesson, step);
    expect(hasStalled(), `${step.id} waits while the clock rests`).toBe(false);
    expect(checkResults(lab, step), `${step.id} solved`).toEqual(allHold(step));
    await runWork(lab.advance(15 * second));
    expect(checkResults(lab, step), `${step.id} 15 s later`).toEqual(allHold(step));
    expect(captions.unshown(), `captions of ${step.id} that never show`).toEqual([]);
    captions.stop();
  }
  expect(lab.lab.cluster.clock.steps).toBeLessThan(eventBudget);
  return begun;
}

describeLessons(({ lesson }) => {
  const solved = new Map<string, ReturnType<typeof solveAll>>();
  /** Solves the lesson on a seed, only once for all tests. */
  const solvedOn = (seed: string): ReturnType<typeof solveAll> => {
    const before = solved.get(seed) ?? solveAll(lesson, seed);
    solved.set(seed, before);
    return before;
  };

  for (const [seed, tags] of Object.entries({ proof: [], another: ['full'], 'a third': ['full'] }))
    it(`is solved by its solutions, step by step (seed ${seed})`, { tags }, async () => {
      expect((await solvedOn(seed)).size).toBe(lesson.steps.length);
    });

  const labAt = sharedLabs(lesson);

  it.each(lesson.steps)(
    '$id begins in the same state whether reached directly or step by step',
    { tags: 'full' },
    async (step) => {
      const direct = await labAt(step);
      await runWork(direct.advance(15 * second));
      expect(comparable(direct.view)).toEqual((await solvedOn('proof')).get(step.id));
    },
  );
}, withGoals);
