// @module-tag slow
import { expect, onTestFinished, test } from 'vitest';
import { latestChecks, withTest } from '../../../src/client/grading/latest-checks.ts';
import type { Input } from '../../../src/lab/index.ts';
import { openLocalLab } from '../../../src/lab/run/local-port.ts';
import type { Lesson } from '../../../src/lessons/model/schema.ts';
import type { SharedLab } from '../../../src/sharing/index.ts';
import { typedSolutions } from '../../integration/course/typed-solutions.ts';
import { readLesson } from '../../support/content.ts';
import { forgetfulShop } from '../../support/forgetful-shop.ts';

const project = await readLesson('shop-servers');
const minute = 60_000_000;

async function checksIn(lesson: Lesson, lab: SharedLab) {
  const port = openLocalLab();
  onTestFinished(() => port.close());
  const found = (await latestChecks(lesson, lab, port))!;
  return { ...found, met: found.verdicts.map(({ met }) => met), reason: found.verdicts[0]?.message?.en };
}

/** The lab after further inputs, a minute apart. */
const followedBy = (lab: SharedLab, ...inputs: Input[]): SharedLab =>
  inputs.reduce(
    ({ script: { header, lines }, until }, input) => ({
      script: { header, lines: [...lines, { at: until, seq: lines.length, input }] },
      until: until + minute,
    }),
    lab,
  );
const typing = (command: string): Input[] => [
  { type: 'terminal.open', terminal: 'later', host: 'swarm-manager', cols: 80, rows: 24 },
  { type: 'terminal.input', terminal: 'later', data: `${command}\r` },
];
const forgetful = await forgetfulShop();

test('a failed test keeps its results and reasons, whatever the learner did or claimed afterwards', async () => {
  const claimed = followedBy(forgetful, { type: 'mark', name: 'goal survive' });
  for (const lab of [forgetful, claimed, followedBy(forgetful, ...typing('docker service rm shop'))]) {
    const found = await checksIn(project, lab);
    expect(found).toMatchObject({ isTest: true, met: [false, true, true], diverged: false });
    expect(found.reason).toMatch(/orders/);
  }
});

test('the latest test counts, even after the goal', async () => {
  const repaired = typing('docker service update -d --env-add DB_HOST=192.168.99.107 shop');
  const lab = followedBy(forgetful, { type: 'mark', name: 'goal survive' }, ...repaired, { type: 'drill.request' });
  expect(await checksIn(project, lab)).toMatchObject({ met: [true, true, true], diverged: false });
});

test('work that came after the latest test can be tested as it is', async () => {
  expect(await checksIn(project, forgetful)).toMatchObject({ needsTest: false });
  const lab = followedBy(forgetful, ...typing('docker service update -d --env-add DB_HOST=192.168.99.107 shop'));
  expect(await checksIn(project, lab)).toMatchObject({ needsTest: true, met: [false, true, true] });
  expect(await checksIn(project, withTest(lab))).toMatchObject({
    needsTest: false,
    met: [true, true, true],
    diverged: false,
  });
});

test('the test of an earlier step counts if the learner solved that step, but not if they skipped it', async () => {
  const longer = { ...project, steps: [...project.steps, { ...project.steps[0]!, id: 'next' }] };
  const next: Input = { type: 'mark', name: 'step next' };
  const solved = followedBy(forgetful, { type: 'mark', name: 'goal survive' }, next);
  expect(await checksIn(longer, solved)).toMatchObject({ isTest: true, step: { id: 'survive' }, reached: 'next' });
  expect(await checksIn(longer, followedBy(forgetful, next))).toMatchObject({ isTest: false, step: { id: 'next' } });
});

test('a lesson has the checks of the step that was reached, and a solved step stays solved', async () => {
  const modes = await readLesson('service-modes');
  const [first, second] = modes.steps;
  const solved = followedBy((await typedSolutions({ ...modes, steps: [first!] })).get(first!.id)!, {
    type: 'mark',
    name: `goal ${first!.id}`,
  });
  expect((await checksIn(modes, followedBy(solved, ...typing('docker service rm myweb')))).met).not.toContain(false);
  const found = await checksIn(modes, followedBy(solved, { type: 'mark', name: `step ${second!.id}` }));
  expect(found).toMatchObject({ isTest: false, step: { id: second!.id } });
  expect(found.met).toContain(false);
});
