import { expect, onTestFinished, test, vi } from 'vitest';
import { LabController } from '../../../src/client/controller.ts';
import { LabStore } from '../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import { headerOf } from '../../../src/lab/script/header.ts';
import type { LabPort } from '../../../src/lab/index.ts';
import { openLocalLab } from '../../../src/lab/run/local-port.ts';
import { Explainer } from '../../../src/lab/why/explainer.ts';
import { starts } from '../../../src/lessons/model/starts.ts';

const header = headerOf(starts.S3, 'why');
const host = 'swarm-worker1';

/** Like a worker, it never answers while a message is being posted. */
function connect(): LabPort {
  const port = openLocalLab();
  return { ...port, post: (message) => queueMicrotask(() => port.post(message)) };
}

/** A lab in which a worker lost its power after ten seconds. */
function open(isReadOnly = false) {
  const lines = [{ at: header.start + 10e6, seq: 0, input: { type: 'power', host, on: false } } as const];
  const start = { header, lines, now: header.start + 60e6 };
  const store = new LabStore(new MemoryBackend());
  const lab = new LabController({ header, name: '', store, connect, start, isReadOnly });
  onTestFinished(() => lab.close());
  const blamed = async (name = host) => (await lab.why.explain({ about: 'name', name }))?.blamed;
  return lab.open().then(() => ({ lab, blamed }));
}

test('questions that are asked together each get their answer, even in a read-only lab', async () => {
  const { blamed } = await open(true);
  expect(await Promise.all([blamed(), blamed('swarm-worker2'), blamed()])).toEqual([[[0]], [], [[0]]]);
});

test('a question ends with its run, and one in the past neither sees the future nor cuts it off', async () => {
  const { lab, blamed } = await open();
  await blamed();
  const overtaken = blamed();
  lab.requests.seek(header.start + 5e6);
  expect(await overtaken).toBeUndefined();
  expect(await blamed()).toEqual([]);
  expect([lab.phase.is, lab.lines.length]).toEqual(['past', 1]);
});

test('an error in the explainer harms neither the lab nor the next question', async () => {
  const { lab, blamed } = await open();
  vi.spyOn(Explainer.prototype, 'ask').mockImplementationOnce(() => {
    throw new Error('broken');
  });
  expect(await blamed()).toBeUndefined();
  expect(lab.phase.is).toBe('live');
  expect(await blamed()).toEqual([[0]]);
});

test('an input during a visit to the past takes effect in the present', async () => {
  const { lab } = await open();
  lab.requests.visit(header.start + 5e6);
  await lab.requests.arrived();
  expect([lab.phase.is, lab.requests.isVisiting]).toEqual(['past', true]);
  lab.requests.visit(header.start + 6e6);
  lab.send({ type: 'power', host, on: true });
  await lab.requests.arrived();
  expect([lab.phase.is, lab.requests.isVisiting, lab.lines.length]).toEqual(['live', false, 2]);
});

test('a visit that began in the past returns there', async () => {
  const { lab } = await open();
  lab.requests.seek(header.start + 30e6);
  await lab.requests.arrived();
  lab.requests.visit(header.start + 5e6);
  lab.requests.endVisit();
  await lab.requests.arrived();
  expect(lab.run?.now).toBe(header.start + 30e6);
});

test('an answer can be tested later, but not from before it was given', async () => {
  const { lab } = await open();
  const { claim } = (await lab.why.explain({ about: 'name', name: host }))!;
  lab.send({ type: 'power', host, on: true });
  expect(await lab.why.counterfactuals(claim!)).toMatchObject([{ without: [0], result: 'different' }]);
  lab.requests.seek(header.start + 5e6);
  await lab.requests.arrived();
  expect(await lab.why.counterfactuals(claim!)).toBeUndefined();
});
