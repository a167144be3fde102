import { expect, test } from 'vitest';
import { drillOf } from '../../../src/lessons/model/drills.ts';
import { reviewedStep } from '../../../src/lessons/model/review-task.ts';
import { mistakesOf, readSample } from './sample.ts';

const text = `---
title: A shop
---

<Step id="build" title="Build it">

<Goal>Keep it open.</Goal>
<Check id="power">It survives</Check>

</Step>
`;

const lab = `project: { folder: /root/shop }
steps:
  build:
    own: true
    checks:
      - id: power
        taughtIn: [scaling]
        drill:
          expect: Teapot
          orders: /api/orders
          events:
            - { title: It dies, power: off, host: swarm-worker1, wait: 1.5m }
    solution: [docker ps, { drills: run }]
`;

const files = (yaml: string) => ({ 'scaling/en.mdx': text, 'scaling/lab.yaml': yaml });

test('a project has its drill, the lessons that teach it, and no review task', async () => {
  const { lesson, step } = await readSample(files(lab));
  expect(lesson.project).toEqual({ folder: '/root/shop' });
  expect(step.checks).toMatchObject([{ words: { en: 'It survives' }, taughtIn: ['scaling'] }]);
  expect(drillOf(step.checks[0]!)).toMatchObject({
    port: 80,
    events: [{ title: { en: 'It dies' }, power: { host: 'swarm-worker1', on: false }, wait: 90_000_000 }],
  });
  expect(step.solution.at(-1)).toEqual({ type: 'drill.request' });
  expect(reviewedStep(lesson)).toBeUndefined();
});

test.each([
  ['swarm-worker1', 'swarm-worker9', /:12: There is no host "swarm-worker9"/],
  ['power: off', 'run: ls', /:12: "power" and "host" go together/],
  ['power: off', 'power: on, losesDisk: true', /:12: "losesDisk" only goes with "power: off"/],
  ['host: swarm-worker1', "host: '*'", /:12: "\*" only goes with "each"/],
  ['power: off', 'power: off, unmet: Why', /:12: "unmet" only goes with "run"/],
  ['1.5m', '11m', /:12: "wait" must be between 0s and 10m/],
  [
    '    solution:',
    '      - { service: web, running: 1, after: powr }\n    solution:',
    /:13: .*no drill "powr".*power/,
  ],
  ['    solution:', '      - { run: ls, after: power }\n    solution:', /:13: "after" only goes with/],
  ['id: power', 'id: other', /:6: Add <Check id="other">/],
  ['id: power\n        ', '', /:6: .*"id"/],
  ['[scaling]', '[scalling]', /no such lesson.*scaling/],
  ['/root/shop', '/root/shop, continues: scaling', /must be an earlier project/],
])('%s written as %s is a mistake', async (right, wrong, message) => {
  expect((await mistakesOf(files(lab.replace(right, wrong)))).join('\n')).toMatch(message);
});

test.each([
  ['db', ['db']],
  ['[db, backup]', ['db', 'backup']],
])('a drill can have the focus %s', async (written, focus) => {
  const { step } = await readSample(files(lab.replace('expect:', `focus: ${written}\n          expect:`)));
  expect(drillOf(step.checks[0]!)).toMatchObject({ focus });
});
