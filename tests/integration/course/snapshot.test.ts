// @module-tag slow
import { afterAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { LabStore } from '../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import type { View } from '../../../src/lab/index.ts';
import { asLesson, type Challenge } from '../../../src/lessons/model/challenge.ts';
import type { Lesson } from '../../../src/lessons/index.ts';
import { headerFor } from '../../../src/lessons/model/starts.ts';
import { DrawnView } from '../../../src/ui/lab/drawn-view.ts';
import { LabPage } from '../../../src/ui/lab/lab-page.ts';
import { connect, eventually, Page, stopEmulator } from '../../support/lesson-page/page.ts';
import { textScreen } from '../../support/lesson-page/screen.ts';
import { challenges } from './challenges.ts';
import { lessons } from './lessons.ts';

/* What a page draws. A learner who comes back sees a snapshot of the lab while it is replayed. */

beforeEach(() => {
  // No frame is ever drawn, so the map changes only when the page updates it at once.
  vi.stubGlobal('requestAnimationFrame', () => 0);
  return () => vi.unstubAllGlobals();
});
afterAll(stopEmulator);

const lessonNamed = (name: string): Lesson => lessons.find(({ lesson }) => lesson.id === name)!.lesson;
const lesson = lessonNamed('self-healing');
const step = lesson.steps[0]!.id;
const worker = 'swarm-worker1';

const servicesIn = (view: View | undefined): string[] =>
  Object.values(view?.swarm?.services ?? {}).map(({ name }) => name);

/** A page with a new service, and with output in two terminals. */
async function openUsed(): Promise<Page> {
  const page = new Page(lesson, step);
  await page.reaches(step);
  await page.types('echo there$((1+1))', 'there2', worker);
  await page.types('docker service create -d --name extra nginx; echo here$((1+1))', 'here2');
  // The output of a command can arrive before the view that shows its effect.
  await eventually(() => expect(servicesIn(page.view)).toContain('extra'));
  return page;
}

interface Looks {
  readonly services: string[];
  readonly rows: ReadonlyMap<string, string> | undefined;
  readonly host: string;
}

const looks = ({ lab, terminals }: Page, drawn: DrawnView): Looks => ({
  services: servicesIn(drawn.view),
  rows: lab.snapshot?.terminals,
  host: terminals.active,
});

/** Opens a page that was left, and returns as soon as its replay has begun. */
async function comeBack({ store }: Page): Promise<[Page, DrawnView]> {
  const page = new Page(lesson, step, store);
  const drawn = new DrawnView(page.lab);
  await new Promise((begun) => page.lab.eachRun(begun));
  expect([page.lab.phase.is, page.printed()]).toEqual(['replaying', '']);
  return [page, drawn];
}

/** The site's own page, for tests of how it connects its parts. */
function openSitePage(content: Lesson, challenge?: Challenge): LabPage {
  const page = new LabPage({
    locale: 'en',
    header: headerFor(content),
    name: content.id,
    connect,
    store: new LabStore(new MemoryBackend()),
    lesson: { content, first: { id: content.steps[0]!.id, from: 'default' }, ...(challenge && { challenge }) },
  });
  page.terminals.attach(page.terminals.active, textScreen());
  void page.open();
  onTestFinished(() => page.lab.close());
  return page;
}

test('the map and all terminals are there before the replay has printed anything, and give way to the lab', async () => {
  const left = await openUsed();
  left.terminals.show(worker);
  await left.leave();
  const [page, drawn] = await comeBack(left);
  const seen = looks(page, drawn);
  expect(seen.services).toContain('extra');
  expect(seen.rows?.get(page.host)).toContain('here2');
  expect(seen.rows?.get(worker)).toContain('there2');
  expect(seen.host).toBe(worker);
  await page.reaches(step);
  expect(looks(page, drawn)).toEqual({ ...seen, rows: undefined });
});

test('a fault that is caused on the snapshot happens after all that was saved', async () => {
  const left = await openUsed();
  await left.leave();
  const [page] = await comeBack(left);
  page.lab.send({ type: 'power', host: worker, on: false });
  await page.reaches(step);
  await eventually(() => expect(page.view.hosts[worker]!.powered).toBe(false));
  expect(page.printed(worker)).toContain('there2');
  const types = page.lab.lines.map(({ input }) => input.type);
  expect(types.indexOf('power')).toBeGreaterThan(types.lastIndexOf('terminal.input'));
});

test('the map of another build is not drawn, since its view may lack fields; its terminals are shown', async () => {
  const left = await openUsed();
  await left.leave();
  const saved = (await left.store.load(lesson.id))!;
  const picture = { ...saved.picture!, build: 'an earlier one' };
  await left.store.update((labs) => labs.put(lesson.id, { ...saved, picture }));
  const seen = looks(...(await comeBack(left)));
  expect(seen.services).toEqual([]);
  expect(seen.rows?.get(left.host)).toContain('here2');
});

test('a snapshot gives away no cause that a challenge hides', async () => {
  const challenge = challenges[0]!;
  const content = asLesson(challenge);
  const { lab, store, terminals } = openSitePage(content, challenge);
  const errorsIn = (view: View | undefined): string[] =>
    Object.values(view?.swarm?.tasks ?? {}).flatMap(({ error }) => error || []);
  terminals.runCommand(terminals.active, 'docker service create -d --constraint node.labels.no==where nginx');
  await eventually(() => expect(errorsIn(lab.run?.view).join()).toContain('no suitable node'));
  await eventually(() => expect(lab.run?.hasWork).toBe(true));
  await lab.save();
  const { view } = (await store.load(content.id))!.picture!;
  expect(Object.keys(view!.swarm!.tasks)).not.toEqual([]);
  expect(errorsIn(view)).toEqual([]);
});

test('going from an earlier moment to the present shows the present at once', async () => {
  const page = await openUsed();
  const drawn = new DrawnView(page.lab);
  drawn.drawNow();
  page.timeline.goTo(page.timeline.marks()[0]!.at);
  expect(page.lab.snapshot).toBeUndefined();
  await eventually(() => expect(page.lab.phase.is).toBe('past'));
  expect(servicesIn(drawn.view)).not.toContain('extra');
  page.timeline.goTo(page.timeline.end);
  expect(looks(page, drawn).services).toContain('extra');
  expect(looks(page, drawn).rows?.get(page.host)).toContain('here2');
  await page.reaches(step);
});

test('the map shows the prepared cluster and the result of a command at once, even if drawing is slow', async () => {
  const { lab, drawn, terminals } = openSitePage(lessonNamed('front-door'));
  await eventually(() => expect(lab.phase.is).toBe('live'));
  expect(servicesIn(drawn.view)).toContain('site_shop');
  terminals.runCommand(terminals.active, 'docker service create -d --name late nginx');
  await eventually(() => expect(servicesIn(drawn.view)).toContain('late'));
});
