// @module-tag slow
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { DiskFolder } from '../../../src/course/files/disk-folder.ts';
import { loadCourse } from '../../../src/course/index.ts';
import { proveJson } from '../../../src/course/prove/prove-json.ts';
import { proveLesson } from '../../../src/course/prove/prove-lesson.ts';
import { withFault } from '../../../src/lessons/model/faults.ts';
import { mistakesOf, readSample, writeCourse, type Files } from './sample.ts';

const text = `---
title: Repair
---

<Step id="find" title="The shop is down">

<Goal>Run two tasks of \`shop\`.</Goal>
<Hint>List its tasks.</Hint>

<Fault id="none">
<Hint>Look at REPLICAS.</Hint>
<Why>It had no replicas.</Why>
</Fault>

<Fault id="nowhere">
<Why>No node met its constraint.</Why>
</Fault>

</Step>
`;

const [create, scale] = ['docker service create -d --name shop --replicas 2 nginx', 'docker service scale -d shop=2'];
const free = 'docker service update -d --constraint-rm node.labels.a==b shop';
const faults = {
  none: { setup: ['docker service scale shop=0'], solution: [scale] },
  nowhere: { setup: ['docker service update -d --constraint-add node.labels.a==b shop', 'sleep 20'], solution: [free] },
};
const step = { own: true, setup: [create], checks: [{ service: 'shop', running: 2 }], faults };

const files = (changes: object = {}, more: Files = {}): Files => ({
  'scaling/en.mdx': text,
  'scaling/lab.yaml': JSON.stringify({ steps: { find: { ...step, faults: { ...faults, ...changes } } } }),
  ...more,
});

async function prove(changed: Files): Promise<unknown> {
  const folder = writeCourse(changed);
  return proveLesson((await loadCourse(folder)).lessons[0]!, new DiskFolder(join(folder.root, 'scaling')));
}

test("a fault's set-up and hints follow its step's, and none of another fault's stay", async () => {
  const { step: loaded } = await readSample(files());
  expect(loaded).toMatchObject({ fault: 'none', solution: [scale], secondHint: { en: 'Look at REPLICAS.' } });
  const other = withFault(loaded, 'nowhere');
  expect(other).toMatchObject({
    setup: [create, ...faults.nowhere.setup],
    solution: [free],
    hint: { en: 'List its tasks.' },
    cause: { en: 'No node met its constraint.' },
  });
  expect(other.secondHint).toBeUndefined();
  expect(withFault(other, 'none')).toEqual(loaded);
});

test('each fault needs its text', async () =>
  expect(await mistakesOf(files({ third: faults.none }))).toEqual([expect.stringContaining('<Fault id="third">')]));

test('faults that only their own solutions repair pass', () => expect(prove(files())).resolves.toEqual([]));

test("a later fault that its solution doesn't repair fails", () =>
  expect(prove(files({ nowhere: { ...faults.nowhere, solution: ['docker node ls'] } }))).rejects.toThrow(
    /With the fault "nowhere", step "find", checks: not met/,
  ));

test('a solution that repairs another fault too fails', () =>
  expect(prove(files({ nowhere: { ...faults.nowhere, solution: [free, scale] } }))).rejects.toThrow(
    /With the fault "none", .*the solution of "nowhere" repairs it too/,
  ));

test("a fault's tests run in its own lab", async () => {
  const tests = (key: string): Files => ({
    'scaling/tests.yaml': JSON.stringify({ [key]: { alternatives: [[free]] } }),
  });
  await expect(prove(files({}, tests('find/nowhere')))).resolves.toEqual([]);
  await expect(prove(files({}, tests('find/none')))).rejects.toThrow(/doesn't solve the step/);
  expect(await mistakesOf(files({}, tests('find')))).toEqual([expect.stringContaining('"find/FAULT"')]);
});

test('a JSON exercise has faults too', async () => {
  const mistakesWith = async (solution: string[]): Promise<string[]> => {
    const written = {
      none: { ...faults.none, why: 'None.' },
      nowhere: { ...faults.nowhere, solution, why: 'Nowhere.' },
    };
    const steps = [{ title: 'Repair', setup: step.setup, checks: step.checks, faults: written }];
    return (await proveJson(JSON.stringify({ steps }))).mistakes.map(({ message }) => message);
  };
  expect(await mistakesWith([free])).toEqual([]);
  expect(await mistakesWith([free, scale])).toEqual([expect.stringMatching(/^steps\[0]\.faults\.none: .*"nowhere"/)]);
});

test("a variant's words leave the IDs of faults alone", async () => {
  const lab = JSON.stringify({ steps: { find: { ...step, variants: [{ shop: 'forum', none: 'zero' }] } } });
  const { step: loaded } = await readSample(files({}, { 'scaling/lab.yaml': lab }));
  const varied = loaded.variants![0]!.step;
  expect([varied.fault, ...varied.faults!.map(({ fault }) => fault)]).toEqual(['none', 'none', 'nowhere']);
});
