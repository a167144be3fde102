import { expect, test } from 'vitest';
import { checkScript } from '../../../src/client/grading/check-script.ts';
import { advanceTo, createLab, headerOf, type Lab } from '../../../src/lab/index.ts';
import { asCommand } from '../../../src/lessons/model/actions.ts';
import type { Lesson, Step } from '../../../src/lessons/model/schema.ts';
import { startOf } from '../../../src/lessons/model/starts.ts';
import { openLocalLab } from '../../../src/lab/run/local-port.ts';
import { readLesson } from '../../support/content.ts';

const jobs = await readLesson('jobs');
const modes = await readLesson('service-modes');

const terminal = 'tab:swarm-manager';

async function open(lesson: Lesson): Promise<Lab> {
  const lab = createLab(headerOf(startOf(lesson.start), lesson.id));
  lab.input({ type: 'terminal.open', terminal, host: 'swarm-manager', cols: 100, rows: 30 });
  await advanceTo(lab, lab.now + 1_000_000);
  return lab;
}

/** Types the step's solution on the first host. */
async function solve(lab: Lab, lesson: Lesson, step: Step): Promise<void> {
  lab.input({ type: 'mark', name: `step ${step.id}` });
  for (const action of step.solution) {
    const command = asCommand(lesson, action);
    lab.input({ type: 'terminal.input', terminal, data: `${command!.line}\r` });
    await advanceTo(lab, lab.now + 60_000_000);
  }
}

const shared = (lab: Lab) => ({ script: lab.script(), until: lab.now });

test('finds the steps that the learner solved, and what is missing in the present one', async () => {
  const lab = await open(modes);
  const [first, second] = modes.steps as [Step, Step];
  await solve(lab, modes, first);
  lab.input({ type: 'mark', name: `step ${second.id}` });
  await advanceTo(lab, lab.now + 10_000_000);
  const checked = await checkScript(modes, shared(lab), openLocalLab());
  expect(checked).toMatchObject({ solved: [first.id], step: second.id, diverged: false });
  expect(checked.unmet?.text.ko).toMatch(/요\.$/);
  expect(checked.unmet?.text.en).toMatch(/\.$/);
});

test('says that a short script of another emulator version may have been replayed differently', async () => {
  const { script, until } = shared(await open(modes));
  const older = { ...script, header: { ...script.header, emulator: '0.1.0' } };
  expect((await checkScript(modes, { script: older, until }, openLocalLab())).diverged).toBe(true);
});

test('does not count what the page solved for a learner who skipped a step', async () => {
  const lab = await open(jobs);
  const [first, second] = jobs.steps as [Step, Step];
  lab.input({ type: 'mark', name: `step ${first.id}` });
  for (const [i, action] of first.solution.entries()) {
    const { host, line } = asCommand(jobs, action)!;
    lab.input({ type: 'exec', id: `x${i}`, host, command: line });
    await advanceTo(lab, lab.now + 60_000_000);
  }
  lab.input({ type: 'mark', name: `step ${second.id}` });
  await advanceTo(lab, lab.now + 1_000_000);
  const checked = await checkScript(jobs, shared(lab), openLocalLab());
  expect(checked).toMatchObject({ solved: [], step: second.id });
});
