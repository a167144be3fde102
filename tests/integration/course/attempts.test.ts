// @module-tag slow
import { describe, expect, it } from 'vitest';
import { withDrillsFor } from '../../../src/lessons/model/drills.ts';
import { begin, perform, type Step } from '../../../src/lessons/index.ts';
import { stepLabFrom, type Checkpoint } from '../../../src/lessons/run/checkpoints.ts';
import type { LocalLab } from '../../../src/lessons/run/local-lab.ts';
import { recordOutputs, type StepOutputs } from '../../../src/lessons/run/outputs.ts';
import { asRead, attempt } from './attempt.ts';
import { drawEachStep } from './diagrams.ts';
import { describeLessons, withGoals } from './lessons.ts';
import { allHold, rulesFor, runWork, second, sharedLabs, solveStep, checkResults } from './lesson-lab.ts';

/*
 * Checks that alternatives solve a step, near misses do not at any moment, and claims about outputs are true. The
 * diagrams are tested here too, so that one play of each lesson serves both.
 */

/** Shows each wait by the name of its check, rather than with everything in it. */
const titleOf = (actions: unknown): string =>
  JSON.stringify(actions, (key, value: { name?: string }) => (key === 'until' ? value.name : value));

describeLessons(({ lesson }) => {
  /** Left by the test of the diagrams, if it has run. */
  let checkpoints: ReadonlyMap<Step, Checkpoint> | undefined;
  const sharedLabAt = sharedLabs(lesson);
  const labAt = (step: Step, tracked = step): Promise<LocalLab> =>
    checkpoints ? runWork(stepLabFrom(checkpoints.get(step)!, tracked)) : sharedLabAt(tracked);
  /** Recorded once for all steps, as the site's build does. */
  let outputs: Promise<ReadonlyMap<string, StepOutputs>> | undefined;

  it('names a `diagram` for every step in lab.yaml', () => {
    expect(lesson.steps.filter(({ diagram }) => !diagram).map(({ id }) => id)).toEqual([]);
  });

  it('can be drawn as any diagram, before and after each step', async () => {
    checkpoints = await drawEachStep(lesson);
  });

  describe.each(lesson.steps)('$id', (step) => {
    it.each(step.alternatives ?? [])('is solved by alternative %#: %j', { tags: 'full' }, async (...actions) => {
      const lab = await labAt(step);
      await solveStep(lab, lesson, step, actions.flat());
      expect(checkResults(lab, step)).toEqual(allHold(step));
      await runWork(lab.advance(15 * second));
      expect(checkResults(lab, step)).toEqual(allHold(step));
      // The next step continues after every alternative.
      const next = lesson.steps[lesson.steps.indexOf(step) + 1];
      if (!next) return;
      await runWork(lab.run(begin(lesson, next, lab.view)));
      expect(lab.tracker.standing.met, `${next.id} at its beginning`).toBe(false);
      await solveStep(lab, lesson, next);
      expect(checkResults(lab, next), next.id).toEqual(allHold(next));
    });

    for (const [n, { actions, unmet, message, diagnosis }] of (step.nearMisses ?? []).entries())
      it(`is not solved by the near miss ${titleOf(actions)}`, { tags: n === 0 ? 'slow' : 'full' }, async () => {
        const tracked = withDrillsFor(step, unmet);
        const lab = await labAt(step, tracked);
        const { results, solved } = await attempt(lab, lesson, actions, 20);
        expect(solved, 'solved at some moment').toBe(false);
        const verdict = lab.tracker.standing.verdicts[tracked.checks.findIndex((check) => check.name === unmet)];
        expect(verdict?.met).toBe(false);
        if (message) expect(asRead(verdict?.message)).toEqual(asRead(message));
        if (diagnosis) expect(await rulesFor(lesson, actions, results, lab)).toContain(diagnosis);
      });

    const start = (step.expects ?? []).filter(({ at }) => at === 'start');
    const end = (step.expects ?? []).filter(({ at }) => at !== 'start');
    // The commands for the end of a step run in one lab, one after the other. Those for the start get separate labs,
    // because one may change the result of the next.
    const claimed = [...start.map((claim) => [claim]), end].filter((claims) => claims.length > 0);
    it.each(claimed.map((claims) => ({ claims })))(
      '$claims.0.run: prints what the text claims',
      { tags: 'full' },
      async ({ claims }) => {
        const lab = await labAt(step);
        if (claims === end) await solveStep(lab, lesson, step);
        for (const [i, claim] of claims.entries()) {
          const [result] = await runWork(lab.run(perform(lesson, [claim.run], `claim${i}`, lab.view)));
          expect(result, JSON.stringify(claim.run)).toMatchObject({
            stdout: expect.stringContaining(claim.stdout ?? ''),
            stderr: expect.stringContaining(claim.stderr ?? ''),
            exit: claim.exit ?? 0,
          });
        }
      },
    );

    it('can record its outputs', { tags: 'full' }, async () => {
      const shown = (await (outputs ??= runWork(recordOutputs(lesson)))).get(step.id)!;
      expect([...shown.keys()].sort()).toEqual(Object.keys(step.outputs ?? {}).sort());
      for (const [name, lines] of shown) {
        expect(lines.length, name).toBeGreaterThan(0);
        expect(lines.length, name).toBeLessThanOrEqual(8);
        if (step.outputs?.[name]?.mark)
          expect(
            lines.some((line) => line.marked),
            name,
          ).toBe(true);
      }
    });
  });
}, withGoals);
