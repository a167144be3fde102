import { afterAll, expect, test } from 'vitest';
import { sendMissingVisitors } from '../../../src/client/missing-visitors.ts';
import { LabStore } from '../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import type { VisitView } from '../../../src/lab/index.ts';
import type { Lesson } from '../../../src/lessons/index.ts';
import { eventually, Page, stopEmulator } from '../../support/lesson-page/page.ts';
import { perform } from '../../../src/lessons/run/walkthrough.ts';
import { labAt, runWork, second } from './lesson-lab.ts';
import { lessons } from './lessons.ts';

/* What the lessons say about their visitors, who can't be checked with a command's output. */

const lessonNamed = (id: string): Lesson => lessons.find(({ lesson }) => lesson.id === id)!.lesson;

const failures = { refused: 'R', 'timed out': 'T', error: 'E', certificate: 'C', 'wrong page': 'W' };

/** One character for each request: `a` for the first image that answered, `b` for the second, or a failure's capital. */
function strip(visits: readonly VisitView[]): string {
  const images = [...new Set(visits.flatMap(({ failure, stops }) => (failure ? [] : stops.at(-1)!.image)))];
  return visits
    .map(({ failure, stops }) => (failure ? failures[failure] : 'abc'[images.indexOf(stops.at(-1)!.image)]))
    .join('');
}

/** A lesson, a step, what its visitors get until a while after its solution, and commands to use instead of that. */
const claims: readonly (readonly [string, string, RegExp, string[]?])[] = [
  ['containers', 'on-your-own', /^a+b*[RT]+b+$/],
  ['first-swarm', 'one-server', /^R*a+$/],
  ['first-swarm', 'outage', /^a+[RT]{20,}$/],
  ['first-swarm', 'power-off', /^a+(Ta*){2,5}a{12}$/],
  ['node-failure', 'power-off', /^a+(Ta*){2,5}a{12}$/],
  ['rolling-updates', 'no-gap', /^a+R{4,8}a+$/, ['docker service update --force solo']],
  [
    'rolling-updates',
    'no-gap',
    /^a+bab+$/,
    ['docker service update --update-order start-first --image demo/web:1.1 solo'],
  ],
  ['failed-updates', 'paused', /^a+(R+a+){3,}R*$/],
  ['failed-updates', 'continue', /R{20}.*b{20}$/],
  ['health-checks', 'too-early', /^R{14,24}a+$/],
  ['health-checks', 'add-check', /aR{14,}a+$/],
  ['health-checks', 'safe-release', /^a+$/],
  ['ingress', 'empty-node', /^a+$/],
  ['ingress', 'busy-port', /^a+R+$/],
  ['nodes', 'drain', /^a+$/],
  ['front-door', 'release', /^a[ab]*E[abE]+$/, ['docker service update --image demo/web:1.1 site_shop']],
  ['voting-app', 'release', /^a+R+a+$/, ['docker service update --force app_vote']],
];

for (const [id, stepId, expected, commands] of claims)
  test(`${id}, ${stepId}: the visitors get ${expected.source}`, { tags: [id, 'slow'] }, async () => {
    const lesson = lessonNamed(id);
    const step = lesson.steps.find((each) => each.id === stepId)!;
    const lab = await labAt(lesson, step, id);
    const began = lab.lab.now;
    const visits = new Map<number, VisitView>();
    lab.lab.output.subscribe(() => {
      for (const visit of lab.lab.visitors?.view?.recent.slice(-3) ?? [])
        if (visit.at > began) visits.set(visit.id, visit);
    });
    await runWork(lab.advance(4 * second));
    await runWork(lab.run(perform(lesson, commands ?? step.solution, 'claim', lab.view)));
    await runWork(lab.advance(20 * second));
    expect(strip([...visits.values()])).toMatch(expected);
  });

afterAll(stopEmulator);

test('a lab that was saved before its lesson had visitors gets them when it is opened', async () => {
  const lesson = lessonNamed('failed-updates');
  const earlier = { ...lesson, setup: lesson.setup!.filter((action) => !JSON.stringify(action).includes('visitors')) };
  const store = new LabStore(new MemoryBackend());
  const before = new Page(earlier, undefined, store);
  await before.reaches('paused');
  await before.types('echo kept', 'kept');
  expect(before.view.visitors).toBeUndefined();
  await before.leave();

  const page = new Page(lesson, undefined, store);
  sendMissingVisitors(page.lab, page.runner);
  await eventually(() => expect(page.view.visitors?.port).toBe(8080));
  expect(page.printed()).toContain('kept');
});
