// @module-tag slow
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import type { LabPort, ToLab } from '../../../src/lab/index.ts';
import { drillOf } from '../../../src/lessons/model/drills.ts';
import { perform } from '../../../src/lessons/run/walkthrough.ts';
import { readLesson } from '../../support/content.ts';
import { connect, eventually, Page, stopEmulator } from '../../support/lesson-page/page.ts';

/* A project's test on a page: in several workers, stopped, and after a reload. */

afterAll(stopEmulator);

const project = await readLesson('shop-releases');
const step = project.steps[0]!;
const drillCount = step.checks.filter(drillOf).length;

const reportsOf = ({ runner }: Page) => runner.results!.verdicts.flatMap(({ result }) => result?.drill ?? []);
const tested = (page: Page): Promise<void> => eventually(() => expect(reportsOf(page)).toHaveLength(drillCount));

/** Opens the project on a device with two cores, and carries out its solution up to the test. */
async function open(): Promise<Page> {
  vi.stubGlobal('navigator', { hardwareConcurrency: 2 });
  onTestFinished(() => void vi.unstubAllGlobals());
  const page = new Page(project);
  await page.reaches(step.id);
  page.lab.prepare((view) => perform(project, step.solution.slice(0, -1), 'own', view), expect.unreachable);
  await page.reaches(step.id);
  vi.spyOn(page.runner.drills, 'atOnce').mockReturnValue(2);
  return page;
}

/** Replaces the further workers of a page, and returns what they were sent. */
function watchWorkers(page: Page, change = (port: LabPort): LabPort => port): (ToLab['type'] | 'close')[] {
  const sent: ReturnType<typeof watchWorkers> = [];
  const value = (): LabPort => {
    const port = change(connect());
    return {
      listen: port.listen,
      post: (message) => (sent.push(message.type), port.post(message)),
      close: () => (sent.push('close'), port.close()),
    };
  };
  Object.defineProperty(page.lab, 'connect', { value });
  return sent;
}

test('a second worker gets the same results as the first, and a reload runs no drill again', async () => {
  const page = await open();
  const sent = watchWorkers(page);
  page.lab.send({ type: 'drill.request' });
  await tested(page);
  const reports = reportsOf(page);
  expect(page.runner.results!.met).toBe(true);
  await eventually(() => expect([sent[0], sent.at(-1)]).toEqual(['drill.run', 'close']));

  const again = await page.reload();
  const probes: unknown[] = [];
  again.lab.eachRun((run) => run.on('message', (message) => message.type === 'probe.done' && probes.push(message)));
  await again.reaches(step.id);
  // There's nothing to stop while the results are only being read.
  again.runner.drills.stop();
  await tested(again);
  expect([reportsOf(again), probes]).toEqual([reports, []]);

  // Without the stored results, the lab's own worker runs every drill.
  again.runner.drills.stored = undefined;
  const { lines } = again.lab;
  again.lab.rewind(lines.length, lines.at(-1)!.at);
  await eventually(() => expect(probes).toHaveLength(drillCount));
  await tested(again);
  expect(reportsOf(again)).toEqual(reports);
});

test("the lab's own worker takes over from one that can't be fetched", async () => {
  const page = await open();
  watchWorkers(page, (port) => ({
    ...port,
    post: () => undefined,
    listen: (listener) => {
      queueMicrotask(() => listener({ type: 'failed', message: 'no worker', missing: true }));
      return () => undefined;
    },
  }));
  page.lab.send({ type: 'drill.request' });
  await tested(page);
  expect(page.lab.phase.is).toBe('live');
});

test('a test that was stopped ends its workers, stays stopped after a reload, and can be run again', async () => {
  const page = await open();
  const sent = watchWorkers(page, (port) => ({ ...port, post: () => undefined }));
  page.lab.send({ type: 'drill.request' });
  await eventually(() => expect(sent).toEqual(['drill.run']));
  page.runner.drills.stop();
  await eventually(() => expect(sent).toEqual(['drill.run', 'close']));
  const again = await page.reload();
  await again.reaches(step.id);
  for (const { runner } of [page, again]) expect(runner.results!.verdicts.filter(({ result }) => result)).toEqual([]);
  again.lab.send({ type: 'drill.request' });
  await tested(again);
});

test('stopping a later test brings back the last complete one, also after a reload', async () => {
  const page = await open();
  page.lab.send({ type: 'drill.request' });
  await tested(page);
  const reports = reportsOf(page);
  // The second worker never answers, so each further test gets some results, but not all.
  watchWorkers(page, (port) => ({ ...port, post: () => undefined }));
  for (let rerun = 0; rerun < 2; rerun++) {
    page.lab.send({ type: 'drill.request' });
    await eventually(() => expect(reportsOf(page)[0]?.start.lines).toBeGreaterThan(reports[0]!.start.lines));
    page.runner.drills.stop();
    await eventually(() => expect(reportsOf(page)).toEqual(reports));
  }

  const again = await page.reload();
  const probes: unknown[] = [];
  again.lab.eachRun((run) => run.on('message', (message) => message.type === 'probe.done' && probes.push(message)));
  await again.reaches(step.id);
  await tested(again);
  expect([reportsOf(again), probes, again.runner.results!.met]).toEqual([reports, [], true]);
});
