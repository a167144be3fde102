import { expect } from 'vitest';
import { diagramNames } from '../../../src/lab/details/names.ts';
import { begin, perform, type Lesson, type Step } from '../../../src/lessons/index.ts';
import { withoutDrills } from '../../../src/lessons/model/drills.ts';
import { checkpointOf, type Checkpoint } from '../../../src/lessons/run/checkpoints.ts';
import { localLabFor } from '../../../src/lessons/run/outputs.ts';
import { tierAnchor } from '../../../src/ui/lab/map/model/picture.ts';
import { allShapes, allWords, DrawnLab } from '../../unit/ui/lab/diagrams/drawn-lab.ts';
import { runWork, solveStep } from './lesson-lab.ts';

/** Draws every diagram in every way, and expects complete texts and links that end somewhere. */
async function expectWellDrawn(drawn: DrawnLab, moment: string, focus: readonly string[] = []): Promise<void> {
  for (const name of diagramNames) {
    const steps = (await drawn.picture(name)).event?.steps.map((_, i) => ({ step: i + 1 })) ?? [];
    for (const options of [{}, { focus }, { locale: 'ko' } as const, { withheld: true }, ...steps]) {
      const picture = await drawn.picture(name, options);
      const { sentence, links = [], tiers = [] } = picture;
      const shapes = allShapes(picture);
      const where = `${moment}, ${name} ${JSON.stringify(options)}`;
      expect(sentence, where).not.toBe('');
      expect(
        allWords(picture).filter((text) => /undefined|NaN|Infinity|\{\w+[|}]/.test(text)),
        where,
      ).toEqual([]);
      const anchors = [
        ...Object.keys(drawn.lab.view().hosts).flatMap((host) => [
          host,
          ...tiers.map(({ id = '' }) => tierAnchor(id, host)),
        ]),
        ...shapes.flatMap((shape) => [shape.id, ...(shape.is === 'workloads' ? shape.items.map(({ id }) => id) : [])]),
      ];
      expect(
        links.flatMap(({ from, to, lanes = [] }) => [from, to, ...lanes]).filter((end) => !anchors.includes(end)),
        where,
      ).toEqual([]);
    }
  }
}

/**
 * Solves a lesson, and expects every diagram to be well drawn before and after each step.
 *
 * @returns the moment at which each step began
 */
export async function drawEachStep(lesson: Lesson): Promise<ReadonlyMap<Step, Checkpoint>> {
  const checkpoints = new Map<Step, Checkpoint>();
  const local = localLabFor(lesson, 'proof');
  const drawn = new DrawnLab(local.lab);
  await runWork(local.run(perform(lesson, lesson.setup ?? [], 'setup', local.view)));
  for (const step of lesson.steps) {
    // solutions.test.ts carries out the drills, which leave nothing to draw in this lab.
    const tracked = withoutDrills(step);
    await runWork(local.run(begin(lesson, tracked, local.view)));
    checkpoints.set(step, await runWork(checkpointOf(local.lab)));
    await expectWellDrawn(drawn, `before ${step.id}`, step.focus);
    await solveStep(local, lesson, tracked);
    await expectWellDrawn(drawn, `after ${step.id}`, step.focus);
    if (!step.diagram) continue;
    const { sentence } = await drawn.picture(step.diagram, { focus: step.focus ?? [] });
    expect(sentence, step.id).not.toContain('will appear here');
  }
  return checkpoints;
}
