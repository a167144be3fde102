import { expect, it } from 'vitest';
import { recordLesson, recordOutputs, localLabFor, outputsOf } from '../../../../src/lessons/run/outputs.ts';
import type { Lesson, Step } from '../../../../src/lessons/model/schema.ts';
import { formatOutput, textOfLine } from '../../../../src/lessons/run/shown.ts';
import { perform, solve, walkthroughTo } from '../../../../src/lessons/run/walkthrough.ts';
import { runWork } from '../../../integration/course/lesson-lab.ts';

const text = { ko: '글', en: 'text' };
/** Shows the time and the state of the lab, and changes both. */
const run = "date +%s.%N; docker service ls --format '{{.ID}} {{.Name}}'; ls; touch left-behind";
const step = (id: string): Step => ({
  ...{ id, title: text, goal: text, hint: text, checks: [] },
  solution: [`docker service create --name ${id} nginx`],
  outputs: { first: { run }, before: { run, at: 'start' }, second: { run } },
});
const lesson: Lesson = { id: 'shown', number: 1, title: text, minutes: 1, start: 'S3', steps: ['a', 'b'].map(step) };

it('records every output as a lab of its own would print it', async () => {
  const recorded = await runWork(recordOutputs(lesson));
  for (const step of lesson.steps)
    for (const [name, source] of Object.entries(step.outputs!)) {
      const lab = localLabFor(lesson);
      await runWork(lab.run(walkthroughTo(lesson, step.id, lab.view)));
      if (source.at !== 'start') await runWork(lab.run(solve(lesson, step, lab.view)));
      const [result] = await runWork(lab.run(perform(lesson, [source.run], name, lab.view)));
      expect(recorded.get(step.id)?.get(name), `${step.id} ${name}`).toEqual(formatOutput(result!, source));
    }
  expect(await runWork(outputsOf(lesson, lesson.steps[1]!))).toEqual(recorded.get('b'));
});

it('shows the same cluster in outputs, in pictures and in the lab that learners get', async () => {
  const steps = lesson.steps.map((each) => ({ ...each, outputs: { ids: { run: 'docker service ls -q' } } }));
  const { outputs, clusters } = await runWork(recordLesson({ ...lesson, steps }));
  const learner = localLabFor(lesson, lesson.id);
  await runWork(learner.run(walkthroughTo(lesson, 'b', learner.view)));
  const { services, tasks } = learner.view.swarm!;
  expect(clusters.get('b')!.swarm).toMatchObject({ services, tasks });
  expect(outputs.get('a')!.get('ids')!.map(textOfLine)).toEqual(Object.keys(services).map((id) => id.slice(0, 12)));
});

it('refuses a step of another lesson', () => {
  expect(() => outputsOf(lesson, step('c')).next()).toThrow('shown has no step c');
});
