// @module-tag slow
import { afterAll, expect, test, vi } from 'vitest';
import { stepsIn } from '../../../src/client/script.ts';
import { solutionKey } from '../../../src/client/storage/saved-lab.ts';
import type { Lesson } from '../../../src/lessons/index.ts';
import { asCommand } from '../../../src/lessons/model/actions.ts';
import { Advice } from '../../../src/ui/lab/terminal/notices/advice.ts';
import { Transcript } from '../../../src/ui/lab/terminal/transcript.ts';
import { eventually, Page, stopEmulator } from '../../support/lesson-page/page.ts';
import { lessons } from './lessons.ts';

/* Tests changes of a lesson's page: its text, its lab, its address. */

afterAll(stopEmulator);

const lessonNamed = (name: string): Lesson => lessons.find(({ lesson }) => lesson.id === name)!.lesson;
const selfHealing = lessonNamed('self-healing');
const [first, second, third] = selfHealing.steps.map(({ id }) => id) as [string, string, string];

/** The step that each earlier lab is at. */
const earlierOf = async (page: Page): Promise<(string | undefined)[]> =>
  (await page.earlierLabs()).map(({ lab }) => stepsIn(lab.lines).at(-1));

test('a reset survives a reload, and the earlier lab can be opened again', async () => {
  let page = new Page(selfHealing, second);
  await page.reaches(second);
  await page.types('echo one$((1+1))', 'one2');
  page.runner.restartLesson();
  await page.reaches(first);
  page = await page.reload();
  await page.reaches(first);
  expect(page.runner.shownStep).toBe(first);
  expect(await earlierOf(page)).toEqual([second]);
  page.lab.switchTo(page.timeline.earlierLabs[0]!);
  await page.reaches(second);
  expect(page.printed()).toContain('one2');
  expect(page.runner.shownStep).toBe(second);
  // The page opens the saved lab again.
  page = await page.reload();
  await page.reaches(second);
  expect(page.printed()).toContain('one2');
});

test('a link to a step is followed once, and the earlier lab is kept', async () => {
  let page = new Page(selfHealing, first);
  await page.reaches(first);
  await page.types('echo one$((1+1))', 'one2');
  await page.leave();
  // The address of a language switch, a search result or a colleague's link.
  page = new Page(selfHealing, third, page.store);
  await page.reaches(third);
  await page.types('echo three$((1+1))', 'three2');
  expect(await earlierOf(page)).toEqual([first]);
  page.runner.goTo(first);
  expect([page.runner.shownStep, page.runner.labStep]).toEqual([first, third]);
  page.runner.restartStep();
  await page.reaches(first);
  await page.types('echo four$((1+1))', 'four2');
  page = await page.reload();
  await page.reaches(first);
  expect(page.printed()).toContain('four2');
  expect(await earlierOf(page)).toEqual([third, first]);
});

test('a link leads to its step, and keeps a saved lab that has been there', async () => {
  let page = new Page(selfHealing, third);
  await page.reaches(third);
  expect(page.runner.shownStep).toBe(third);
  await page.types('echo three$((1+1))', 'three2');
  await page.leave();
  page = new Page(selfHealing, first, page.store);
  await page.reaches(third);
  expect(page.runner.shownStep).toBe(first);
  expect(page.printed()).toContain('three2');
});

test('a preparation that lets a long time pass keeps the learner’s cluster', { tags: 'full' }, async () => {
  const watching = lessonNamed('watching');
  const [full, before, next] = watching.steps;
  const last = {
    ...next!,
    setup: ['docker service create -d --name audit -e MEGABYTES=20 demo/chatty:1', 'sleep 480'],
  };
  const lesson = { ...watching, steps: [full!, before!, last] };
  const page = new Page(lesson, before!.id);
  await page.reaches(before!.id);
  await page.types(`${before!.solution[0] as string} > /dev/null; echo done$((1+1))`, 'done2');
  await eventually(() => expect(page.runner.results?.met).toBe(true));
  page.runner.next();
  await page.reaches(last.id);
  expect(page.runner.rebuild.value).toBeUndefined();
  expect(page.printed()).toContain('done2');
});

test('undo keeps the selected host', async () => {
  const page = new Page(selfHealing);
  await page.reaches(first);
  await page.types('echo one$((1+1))', 'one2');
  await page.types('echo two$((1+1))', 'two2', 'swarm-worker1');
  await page.types('echo three$((1+1))', 'three2');
  page.timeline.undo();
  await page.reaches(first);
  expect(page.terminals.active).toBe('swarm-manager');
});

test('a step that cannot be prepared in the learner’s cluster gets a new cluster, and a message', async () => {
  const lesson = lessonNamed('overlay-networks');
  const at = lesson.steps.findIndex(({ id }) => id === 'two-networks');
  const before = lesson.steps[at - 1]!.id;
  const page = new Page(lesson, before);
  await page.reaches(before);
  // The learner's network already has the name that the next step needs.
  const solution = lesson.steps[at - 1]!.solution.filter((action) => typeof action === 'string');
  await page.types(`docker network create -d overlay other; ${solution.join('; ')}; echo done$((1+1))`, 'done2');
  await eventually(() => expect(page.runner.results?.met).toBe(true));
  page.runner.next();
  await page.reaches('two-networks');
  expect(page.runner.rebuild.value).toBe('conflict');
  expect(await earlierOf(page)).toEqual([before]);
});

test('a lab at a step that the lesson no longer has opens whole, at the last step that is known', async () => {
  let page = new Page(selfHealing, third);
  await page.reaches(third);
  await page.types('echo one$((1+1))', 'one2');
  await page.leave();
  const shorter = { ...selfHealing, steps: selfHealing.steps.filter(({ id }) => id !== third) };
  page = new Page(shorter, undefined, page.store);
  await page.reaches(second);
  expect(page.runner.shownStep).toBe(second);
  expect(page.printed()).toContain('one2');
});

test('the speed returns to normal when the step changes', async () => {
  const page = new Page(selfHealing, second);
  await page.reaches(second);
  page.lab.time.setSpeed(10);
  await eventually(() => expect(page.lab.clock.value?.rate).toBe(10));
  page.runner.previous();
  expect(page.lab.time.speed).toBe(1);
  await eventually(() => expect(page.lab.clock.value?.rate).toBe(1));
  page.lab.time.setSpeed(10);
  page.runner.goTo(third);
  await page.reaches(third);
  expect(page.lab.time.speed).toBe(1);
  await eventually(() => expect(page.lab.clock.value?.rate).toBe(1));
});

test('the next step keeps the cluster only if the step was solved in this run', async () => {
  const lesson = lessonNamed('watching');
  const [before, last] = lesson.steps.slice(1);
  const page = new Page(lesson, before!.id);
  page.runner.progress.recordStep(before!.id, 'solved');
  await page.reaches(before!.id);
  await page.types('echo one$((1+1))', 'one2');
  page.runner.next();
  await page.reaches(last!.id);
  expect(page.runner.rebuild.value).toBe('skipped');
  expect(await earlierOf(page)).toEqual([before!.id]);
});

function adviceOf({ lab, terminals, runner }: Page): Advice {
  return new Advice({
    locale: 'en',
    lab,
    terminals,
    lesson: runner,
    transcript: new Transcript(lab, terminals),
    editor: { adviceOn: () => undefined },
    announcer: { say: () => undefined },
  });
}

test('a line that is entered during an update gets a tip until the update is over', async () => {
  const page = new Page(selfHealing, first);
  const advice = adviceOf(page);
  await page.reaches(first);
  await page.types('docker service create --name early nginx', 'overall progress');
  expect(advice.tip.value).toBeUndefined();
  page.terminals.type(page.host, 'echo late$((1+1)); sleep 1d\r');
  await eventually(() => expect(advice.tip.value?.en).toContain('`docker service create` is still running'));
  page.lab.advanceTo(page.lab.run!.now + 60_000_000);
  await eventually(() => expect(page.printed()).toContain('late2'));
  await eventually(() => expect(advice.tip.value).toBeUndefined());
});

test("a container's shell that has no docker gets a tip until it is left", async () => {
  const page = new Page(selfHealing, first);
  const advice = adviceOf(page);
  await page.reaches(first);
  await page.types('docker run -d --name box nginx; docker exec -it box bash', ':/# ');
  await page.types('docker ps', 'command not found');
  await eventually(() => expect(advice.tip.value?.en).toContain('`exit`'));
  page.terminals.type(page.host, 'exit 0\r');
  await eventually(() => expect(advice.tip.value).toBeUndefined());
});

test('the tip about swapped ports stays until it is closed or the container is gone', async () => {
  const page = new Page(selfHealing, first);
  const advice = adviceOf(page);
  await page.reaches(first);
  const expectTip = (command: string, part: string | undefined): Promise<void> => {
    page.terminals.runCommand(page.host, command);
    return eventually(() => expect(advice.tip.value?.en).toEqual(part && expect.stringContaining(part)));
  };
  const [run, swapped] = ['docker run -d --name swapped -p 80:9000 nginx', '`-p 9000:80`'];
  await expectTip(run, swapped);
  await expectTip('docker rm swapped', 'still running');
  await expectTip('curl localhost:9000', swapped);
  await expectTip('docker rm -f swapped', undefined);
  await expectTip(run, swapped);
  advice.dismiss();
  await expectTip('docker rm swapped', 'still running');
  await expectTip('curl localhost:9000', undefined);
});

test('the lab is asked which of several reasons keeps a task pending', async () => {
  const page = new Page(selfHealing, first);
  const advice = adviceOf(page);
  const explain = vi.spyOn(page.lab.why, 'explain');
  await page.reaches(first);
  const create = 'docker service create -d --name far --constraint node.hostname==swarm-worker1 nginx';
  await page.types(`docker node update --availability pause swarm-worker1; ${create}; sleep 0.3; echo made$?`, 'made0');
  await page.types('docker service ps --no-trunc far', 'no suitable node');
  await eventually(() => expect(advice.tip.value?.en).toContain("aren't accepting new tasks"));
  expect(explain).toHaveBeenCalledOnce();
});

test.each([
  ['a lesson', selfHealing, 'Did you mean nginx?', 1],
  ['a challenge', { ...selfHealing, kind: 'challenge' }, 'find out why', 0],
] as const)('the tip for a stuck command in %s', async (_, lesson, part, questions) => {
  const page = new Page(lesson, first);
  const advice = adviceOf(page);
  const explain = vi.spyOn(page.lab.why, 'explain');
  await page.reaches(first);
  await page.types('docker service create --name typo ngnix', 'pull access denied');
  await eventually(() => expect(advice.tip.value?.en).toContain(part));
  expect(explain).toHaveBeenCalledTimes(questions);
});

test('a failure that the step itself asks for gets no tip', async () => {
  const page = new Page(lessonNamed('services-and-tasks'), 'bad-image');
  const advice = adviceOf(page);
  const tips: string[] = [];
  advice.tip.subscribe((tip) => tip && tips.push(tip.en));
  await page.reaches('bad-image');
  await page.types('docker service create -d --name typo nginx:1.99', 'could not be accessed');
  await page.types('docker service create -d --name other nginx:1.98', 'nginx:1.98 could not be accessed');
  await eventually(() => expect(tips).toEqual([expect.stringContaining('nginx:1.98')]));
});

test('a tip shows only in the tab of its host', async () => {
  const page = new Page(selfHealing, first);
  const { terminals } = page;
  const advice = adviceOf(page);
  await page.reaches(first);
  await page.types('dokcer ps', 'command not found');
  await eventually(() => expect(advice.tip.value?.en).toContain('Did you mean `docker`?'));
  terminals.show('swarm-worker1');
  expect(advice.tip.value).toBeUndefined();
  await page.types('docker node ls', 'not a swarm manager', 'swarm-worker1');
  await eventually(() => expect(advice.tip.value?.en).toContain('swarm-worker1 is a worker'));
  advice.dismiss();
  expect(advice.tip.value).toBeUndefined();
  terminals.show(page.host);
  expect(advice.tip.value?.en).toContain('Did you mean `docker`?');
});

test("solving a step again replaces its stored lab, so that a mark which wasn't confirmed can be earned", async () => {
  const lesson = lessonNamed('first-swarm');
  const { id, solution } = lesson.steps[0]!;
  const page = new Page(lesson, id);
  for (const attempt of ['first-try', 'second-try']) {
    await page.reaches(id);
    page.terminals.runCommand(page.host, `${asCommand(lesson, solution[0]!)!.line} # ${attempt}`);
    await eventually(() => expect(page.runner.results?.met).toBe(true));
    await page.lab.save();
    expect(JSON.stringify(await page.store.load(solutionKey(lesson.id, id)))).toContain(attempt);
    page.runner.restartStep();
  }
});

test("after the first lesson's outage, its terminal works again, in the learner's own lab", async () => {
  const page = new Page(lessonNamed('first-swarm'), 'outage');
  await page.reaches('outage');
  await page.types('echo kept > note; ls', 'note\n');
  page.lab.send({ type: 'power', host: page.host, on: false });
  page.lab.time.setSpeed(100);
  await eventually(() => expect(page.runner.results?.met).toBe(true));
  page.runner.next();
  await page.reaches('init');
  await page.types('cat note && docker swarm init', 'Swarm initialized');
});
