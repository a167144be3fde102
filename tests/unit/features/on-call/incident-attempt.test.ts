// @module-tag slow
import { afterAll, expect, onTestFinished, test } from 'vitest';
import { LabController } from '../../../../src/client/controller.ts';
import type { LabStore } from '../../../../src/client/storage/lab-store.ts';
import { incidentStep, type Fault, type Incident } from '../../../../src/features/on-call/model/incident.ts';
import { runningTasks } from '../../../../src/lessons/checks/shared/lookup.ts';
import { stateless } from '../../../../src/lessons/checks/predicate.ts';
import { IncidentHints } from '../../../../src/features/on-call/ui/state/incident-hints.ts';
import { IncidentAttempt } from '../../../../src/features/on-call/ui/state/incident.ts';
import { connect, eventually, Page, stopEmulator } from '../../../support/lesson-page/page.ts';

afterAll(stopEmulator);

const second = 1_000_000;
const host = 'swarm-manager';
const text = { en: '', ko: '' };
const services = ['one', 'two'] as const;
const repair = (service: string): string => `docker service scale ${service}=1`;

const scaledToZero = (service: string): Fault => ({
  ...{ cause: service, lesson: '', title: text, event: text, explanation: text, prevention: text },
  hints: [text, text],
  diagnosis: [{ host, line: 'docker service ls', purpose: text }],
  evidence: new RegExp(` ${service} .*0/0`),
  repairs: [{ name: text, commands: [{ host, line: repair(service) }] }],
});

/** Much cheaper to set up than a generated incident. */
const incident: Incident = {
  id: { version: 1, difficulty: 'hard', seed: 1 },
  ...{
    title: text,
    briefing: text,
    report: { author: text, team: text, text },
    oddities: [],
    suspects: [],
    conditions: [text],
  },
  bystanders: [],
  stack: 'shop',
  usualTasks: {},
  deployment: { host, line: 'true' },
  faults: [scaledToZero(services[0]), scaledToZero(services[1])],
  lesson: {
    ...{ id: 'incident-1-hard-1', number: 1, title: text, minutes: 5, kind: 'incident', start: 'S3' },
    setup: services.map((name) => `docker service create -d --name ${name} --replicas 0 nginx`),
    steps: [
      {
        ...{ id: incidentStep, title: text, goal: text, hint: text, solution: services.map(repair) },
        checks: [stateless('running', (view) => ({ met: services.every((S) => runningTasks(view, S).length > 0) }))],
      },
    ],
  },
};

async function open(store?: LabStore) {
  const page = new Page(incident.lesson, undefined, store);
  const attempt = new IncidentAttempt(incident, page.lab);
  await page.reaches(incidentStep);
  await eventually(() => expect(page.printed()).toContain('root@'));
  return { page, attempt, hints: new IncidentHints(attempt, page.lab) };
}

async function runRepair(page: Page, attempt: IncidentAttempt, service: string): Promise<void> {
  await page.types(repair(service), `${service} scaled to 1`);
  attempt.wait();
  await eventually(() => expect(page.printed()).toContain(`${service} converged`));
}

test('the prompt is there before the clock starts, which it does with the first key', async () => {
  const { page, attempt } = await open();
  expect([attempt.status, attempt.elapsed, page.lab.time.rate]).toEqual(['ready', 0, 0]);
  page.terminals.type(host, 'd');
  await eventually(() => expect([attempt.status, page.lab.time.rate]).toEqual(['working', 1]));
});

test('a saved lab that turns up after a new one has begun keeps its clock running', async () => {
  const first = await open();
  first.page.terminals.type(host, 'd');
  await eventually(() => expect(first.attempt.status).toBe('working'));
  await first.page.leave();

  const { store } = first.page;
  const lab = new LabController({ header: first.page.lab.header, name: incident.lesson.id, connect, store });
  onTestFinished(() => lab.close());
  const attempt = new IncidentAttempt(incident, lab);
  const opening = lab.open({ isFirstVisit: true });
  expect(attempt.setUpShare).toBe(0);
  await opening;
  expect([attempt.setUpShare, lab.time.isPaused]).toEqual([undefined, false]);
});

test('waiting adds exactly 30 seconds to a paused clock, each time', async () => {
  const { page, attempt } = await open();
  attempt.start();
  page.lab.time.setPaused(true);
  attempt.wait();
  attempt.wait();
  await eventually(() => expect(attempt.elapsed).toBe(60 * second));
});

test('a reload keeps the hints and the time of someone who has typed nothing, and starting over resets them', async () => {
  const first = await open();
  await first.hints.openAnother();
  await eventually(() => expect(first.hints.groups).toHaveLength(1));
  first.hints.openNext(first.hints.groups[0]!);
  first.attempt.wait();
  await eventually(() => expect(first.attempt.elapsed).toBeGreaterThanOrEqual(30 * second));
  await first.page.leave();

  const { page, attempt, hints } = await open(first.page.store);
  expect(hints.groups).toMatchObject([{ index: 0, level: 2 }]);
  expect(attempt.elapsed).toBeGreaterThanOrEqual(30 * second);
  page.lab.restart();
  await eventually(() => expect(attempt.status).toBe('ready'));
  expect([attempt.elapsed, hints.groups]).toEqual([0, []]);
});

test('hints skip a fault that has been repaired, and the result is final', async () => {
  const { page, attempt, hints } = await open();
  await runRepair(page, attempt, 'one');
  await hints.openAnother();
  await eventually(() => expect(hints.groups).toMatchObject([{ index: 1, level: 1 }]));
  expect(hints.remaining).toEqual([0]);

  await runRepair(page, attempt, 'two');
  await eventually(() => expect(attempt.ended).toMatchObject({ resolved: true, hints: 1 }));
  const { took, lab } = attempt.ended!;
  expect(lab.lines.at(-1)?.input).toEqual({ type: 'mark', name: `goal ${incidentStep}` });
  attempt.giveUp();
  await page.types('docker service rm one && echo "gone"', '\ngone');
  await page.leave();
  expect(await page.store.read((labs) => labs.keys())).toEqual([incident.lesson.id]);

  const again = await open(page.store);
  expect([again.attempt.status, again.attempt.elapsed]).toEqual(['resolved', took]);
});

test('giving up ends the attempt unresolved', async () => {
  const { attempt } = await open();
  attempt.giveUp();
  await eventually(() => expect(attempt.ended).toMatchObject({ resolved: false, hints: 0 }));
});

test('hints still count after Start over and a reload, but not after an attempt has ended', async () => {
  const first = await open();
  first.attempt.openHint(0, 1);
  await eventually(() => expect(first.attempt.record.hints).toHaveLength(1));
  first.page.lab.restart();
  await first.page.lab.autosave.flushed();
  first.page.lab.close();

  const { page, attempt } = await open(first.page.store);
  attempt.giveUp();
  await eventually(() => expect(attempt.ended?.hints).toBe(1));
  page.lab.restart();
  await eventually(() => expect(attempt.status).toBe('ready'));
  attempt.giveUp();
  await eventually(() => expect(attempt.ended?.hints).toBe(0));
});
