import { describe, expect, it } from 'vitest';
import type { HandInClaim, LearnerRow } from '../../../../../src/features/classroom/model/protocol.ts';
import {
  RefusedByServer,
  type ClassConnection,
} from '../../../../../src/features/classroom/model/server-connection.ts';
import type { ShiftGrader } from '../../../../../src/features/on-call/model/shift/grader.ts';
import { marksTable } from '../../../../../src/features/on-call/model/shift/marks.ts';
import { MemoryBackend } from '../../../../../src/client/storage/memory.ts';
import type { ShiftId } from '../../../../../src/features/on-call/model/shift/id.ts';
import { headerOf, topologyOf } from '../../../../../src/lab/header.ts';
import type { Script } from '../../../../../src/lab/index.ts';
import { ShiftGrading } from '../../../../../src/features/classroom/ui/state/shift-grading.ts';
import { ShiftHandIns } from '../../../../../src/features/classroom/ui/state/shift-hand-ins.ts';
import { shiftIn } from '../../../../../src/features/on-call/ui/shift/shift-address.ts';
import { ShiftProgress, storedShifts } from '../../../../../src/features/on-call/ui/shift/shift-progress.ts';
import { SafeStore } from '../../../../../src/ui/storage/safe-store.ts';

const shift: ShiftId = { version: 1, level: 'easy', length: 2, seed: 7 };
const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'shift');

/** A script with these marks, ten seconds apart. */
const marked = (...names: string[]): Script => ({
  header,
  lines: ['step resolve', ...names].map((name, seq) => ({
    at: header.start + seq * 10_000_000,
    seq,
    input: { type: 'mark', name },
  })),
});

it('finds a shift in an address', () => {
  expect(['#shift=1-easy-2-7', '#Shift%3D1-easy-2-7).'].map(shiftIn)).toEqual([shift, shift]);
  expect(['#shift=1-easy', '#incident=1-easy-7'].map(shiftIn)).toEqual(['malformed', undefined]);
});

describe("a shift's progress", () => {
  it('survives a reload, and keeps the first ending when two tabs have the shift open', async () => {
    const { values } = new MemoryBackend();
    const first = new ShiftProgress(shift, values);
    first.openNext();
    const second = new ShiftProgress(shift, values);
    expect(second.current).toBe(0);
    await first.finish(0, marked('gave up', 'goal resolve'));
    await second.finish(0, marked('goal resolve'));
    expect(second.finished).toMatchObject([{ outcome: 'gaveUp', seconds: 10 }]);
    expect(second.current).toBeUndefined();
    expect(second.sections.map(({ claim }) => claim)).toEqual(['gaveUp', 'unfinished']);
    second.openNext();
    await second.finish(1, marked('goal resolve'));
    first.openNext();
    expect([first.isOver, first.current, storedShifts(values).length]).toEqual([true, undefined, 1]);
  });

  it('goes on in memory if storage is full or damaged, and says so', async () => {
    const set = (): never => {
      throw new Error('full');
    };
    const progress = new ShiftProgress(shift, { ...new MemoryBackend().values, get: () => '{"finished":[1]}', set });
    progress.openNext();
    await progress.finish(0, marked('goal resolve'));
    expect([progress.finished.length, progress.isUnstored.value]).toEqual([1, true]);
  });
});

it('hands incidents in once the class server can be reached, and notes a refusal', async () => {
  const progress = new ShiftProgress(shift, new MemoryBackend().values);
  await progress.finish(0, marked('goal resolve'));
  await progress.finish(1, marked('gave up'));
  const errors = [new TypeError('offline'), undefined, new RefusedByServer('shift over')];
  const sent: object[] = [];
  const post = (_: string, body: object) => {
    const error = errors[sent.push(body) - 1];
    return error ? Promise.reject(error) : Promise.resolve({});
  };
  const handIns = new ShiftHandIns(progress, post as ClassConnection['post'], 'token');
  await handIns.send();
  expect(handIns).toMatchObject({ received: 0, isSending: true, wasRefused: false });
  await handIns.send();
  expect(handIns).toMatchObject({ received: 1, isSending: false, wasRefused: true });
  expect(sent).toMatchObject([{ index: 0 }, { index: 0, outcome: 'resolved', header }, { index: 1 }]);
});

it("gives a learner the replay's marks instead of those that their page claims, and grades each upload once", async () => {
  const handIn: HandInClaim = { shift: '1-easy-2-7', index: 0, outcome: 'resolved', seconds: 1 };
  const row = {
    id: 'a',
    name: 'Ada',
    records: [{ lesson: '', solved: [], hints: 0, handIn }],
  } as unknown as LearnerRow;
  let replays = 0;
  const grader = { gradeUpload: () => Promise.resolve({ verdict: replays++ === 0 ? 'notReached' : 'resolved' }) };
  const { values } = new MemoryBackend();
  const open = (): ShiftGrading =>
    new ShiftGrading({
      loadGrader: () => Promise.resolve(grader as unknown as ShiftGrader),
      storage: new SafeStore(values),
      storageKey: 'marks',
    });
  const marksIn = (grading: ShiftGrading) => marksTable([grading.marksOf(row, shift)], 'en')[1]!.slice(3, 6);

  const grading = open();
  await grading.gradeUploads([row], () => Promise.reject(new TypeError('offline')));
  expect(marksIn(grading)).toEqual(['', 2, 'Not graded yet']);
  const fetchLab = () => Promise.resolve({ header, lines: '' });
  await Promise.all([grading.gradeUploads([row], fetchLab), grading.gradeUploads([row], fetchLab)]);
  const reloaded = open();
  await reloaded.gradeUploads([row], fetchLab);
  expect(marksIn(reloaded)).toEqual([0, 2, expect.stringContaining("the replay doesn't resolve it")]);
  expect(replays).toBe(1);
});
