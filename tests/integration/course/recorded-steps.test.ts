// @module-tag slow
import { afterAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest';
import { LabStore } from '../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import type { SavedLab } from '../../../src/client/storage/saved-lab.ts';
import { labWith } from '../../../src/features/playground/model/new-lab.ts';
import type { LabPort, ToLab, View } from '../../../src/lab/index.ts';
import type { Lesson, Step } from '../../../src/lessons/index.ts';
import { headerFor } from '../../../src/lessons/model/starts.ts';
import { record, startOf } from '../../../src/publish/recordings/record.ts';
import { LabPage } from '../../../src/ui/lab/lab-page.ts';
import type { RecordedStep } from '../../../src/ui/lab/recorded-steps.ts';
import { showRecordedStart, showRecordedSteps } from '../../../src/ui/lab/start/show-recorded-steps.ts';
import { connect, eventually, stopEmulator } from '../../support/lesson-page/page.ts';
import { textScreen } from '../../support/lesson-page/screen.ts';

/* What a page draws while a new lab is on its way to a step. */

beforeEach(() => {
  vi.stubGlobal('requestAnimationFrame', () => 0);
  return () => vi.unstubAllGlobals();
});
afterAll(stopEmulator);

const text = { ko: '글', en: 'text' };
const step = (id: string, solution: string[], more?: Partial<Step>): Step => ({
  ...{ id, title: text, goal: text, hint: text, checks: [], solution },
  ...more,
});
const create = (name: string): string => `docker service create --name ${name} nginx`;
const lesson: Lesson = {
  ...{ id: 'late', number: 1, title: text, minutes: 1, start: 'S3' },
  steps: [
    step('first', [create('gone'), 'docker service rm gone', create('web')]),
    step('second', [create('api')]),
    step('third', [], { diagram: 'history' }),
  ],
};
const { steps: recorded } = await record(lesson);
/** As it reaches the browser. */
const fileOf = (id: string): RecordedStep => JSON.parse(JSON.stringify(recorded.get(id))) as RecordedStep;

const servicesIn = (view: View | undefined): string[] =>
  Object.values(view?.swarm?.services ?? {}).map(({ name }) => name);

interface Opened {
  readonly page: LabPage;
  /** The steps whose recordings the page has asked for. */
  readonly asked: string[];
  /** Lets the emulator hear from the page, and waits until the lab is live. */
  readonly arrive: () => Promise<void>;
}

/** Opens a page whose emulator gets no message until `arrive`. */
async function open(
  id: string,
  {
    store = new LabStore(new MemoryBackend()),
    isFirstVisit = true,
    start = undefined as SavedLab | undefined,
    load = (name: string): Promise<RecordedStep | undefined> => Promise.resolve(fileOf(name)),
  } = {},
): Promise<Opened> {
  const port = connect();
  let held: ToLab[] | undefined = [];
  const gated: LabPort = { ...port, post: (message) => (held ? void held.push(message) : port.post(message)) };
  const page = new LabPage({
    ...{ locale: 'en', header: headerFor(lesson), name: lesson.id, connect: () => gated, store },
    ...(start ? { start, header: start.header } : { lesson: { content: lesson, first: { id, from: 'link' } } }),
  });
  const asked: string[] = [];
  showRecordedSteps(page, (name) => {
    asked.push(name);
    return load(name);
  });
  if (start) showRecordedStart(page, () => load(id));
  page.terminals.attach(page.terminals.active, textScreen());
  onTestFinished(() => page.lab.close());
  await page.open({ isFirstVisit });
  const arrive = (): Promise<void> => {
    for (const message of held ?? []) port.post(message);
    held = undefined;
    return eventually(() => expect(page.lab.phase.is).toBe('live'));
  };
  return { page, asked, arrive };
}

test('a late step is drawn before its lab has started, with the tasks and colours that the lab will have', async () => {
  const { page, arrive } = await open('second');
  const looks = () => {
    const { view, palette } = page.drawn;
    const tasks = Object.values(view?.swarm?.tasks ?? {});
    return tasks.map(({ id, nodeId, serviceId }) => ({ id, nodeId, colour: palette.of(serviceId) }));
  };
  await eventually(() => expect(servicesIn(page.drawn.view)).toEqual(['web']));
  expect(page.drawn.details?.diagram).toBe('replicas');
  const before = looks();
  // The service that was removed has taken the first colour.
  expect(before).toMatchObject([{ colour: 2 }]);
  await arrive();
  expect(page.drawn.isRecorded).toBe(false);
  expect(looks()).toEqual(before);
});

test('a step that shows History has what happened before it', async () => {
  const { page } = await open('third');
  await eventually(() => expect(page.drawn.details?.diagram).toBe('history'));
  expect(page.drawn.history.tasks.map(({ task }) => task.serviceName)).toEqual(['gone', 'web', 'api']);
});

test('a first step without a set-up asks for no recording, unlike a step that the learner skips to', async () => {
  const { page, asked, arrive } = await open('first');
  await arrive();
  expect(asked).toEqual([]);
  page.lesson!.goTo('third');
  await Promise.resolve();
  expect([page.lab.phase.is, servicesIn(page.drawn.view)]).toEqual(['preparing', ['web', 'api']]);
});

test('until the lab has started, the picture follows the step that it will go to', async () => {
  const { page } = await open('third');
  await eventually(() => expect(servicesIn(page.drawn.view)).toEqual(['web', 'api']));
  page.lesson!.goTo('second');
  await eventually(() => expect(servicesIn(page.drawn.view)).toEqual(['web']));
  page.lesson!.goTo('first');
  expect(page.drawn.view).toBeUndefined();
});

test('a recording that comes after the lab is not drawn', async () => {
  let resolve = (_: RecordedStep): void => undefined;
  const promise = new Promise<RecordedStep>((settle) => (resolve = settle));
  const { page, arrive } = await open('second', { load: () => promise });
  await arrive();
  resolve(fileOf('third'));
  await promise;
  expect(servicesIn(page.drawn.view)).toEqual(['web']);
});

test('without its recording, a step is drawn once its lab is there', async () => {
  const { page, arrive } = await open('second', { load: () => Promise.resolve(undefined) });
  expect(page.drawn.view).toBeUndefined();
  await arrive();
  expect(servicesIn(page.drawn.view)).toEqual(['web']);
});

test.each([
  ['is expected', false],
  ['turns up late', true],
])('a saved lab that %s is not shown as the recording, even without a snapshot', async (_, isFirstVisit) => {
  const { page: left, arrive } = await open('second');
  await arrive();
  left.terminals.runCommand(left.terminals.active, 'docker service rm web');
  await eventually(() => expect(servicesIn(left.lab.run?.view)).toEqual([]));
  await left.lab.save();
  left.lab.close();
  const { store } = left;
  const saved = (await store.load(lesson.id))!;
  await store.update((labs) => labs.put(lesson.id, { ...saved, picture: undefined }));
  const { page } = await open('second', { store, isFirstVisit });
  expect([page.lab.phase.is, page.drawn.view]).toEqual(['replaying', undefined]);
});

test('a lab that starts from a script is drawn before it has started, and runs what was typed meanwhile', async () => {
  const { topology } = headerFor(lesson);
  const start = labWith(topology, [{ type: 'exec', id: 'app', host: 'swarm-manager', command: create('web') }], 15);
  const picture = await startOf(start);
  const load = () => Promise.resolve(picture);
  const { page, arrive } = await open('start', { start, load });
  await eventually(() => expect(page.drawn.isRecorded).toBe(true));
  const drawnAtFirst = page.drawn.view!.swarm!.tasks;
  let arrivedWith: unknown;
  page.lab.run!.on('ready', () => (arrivedWith = page.drawn.view!.swarm!.tasks));
  page.terminals.type(page.terminals.active, 'docker service rm web\r');
  await arrive();
  expect(arrivedWith).toEqual(drawnAtFirst);
  await eventually(() => expect(servicesIn(page.lab.run?.view)).toEqual([]));

  await page.lab.save();
  page.lab.close();
  const { page: again } = await open('start', { start, load, store: page.store, isFirstVisit: false });
  await load();
  expect([again.lab.phase.is, again.drawn.isRecorded]).toEqual(['replaying', false]);
  again.lab.restart();
  await eventually(() => expect(servicesIn(again.drawn.view)).toEqual(['web']));
});
