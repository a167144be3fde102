import { describe, expect, it } from 'vitest';
import {
  RefusedByServer,
  type ClassConnection,
} from '../../../../../src/features/classroom/model/server-connection.ts';
import { MemoryBackend } from '../../../../../src/client/storage/memory.ts';
import type { ShiftId } from '../../../../../src/features/on-call/model/shift/id.ts';
import { headerOf, topologyOf } from '../../../../../src/lab/script/header.ts';
import type { Script } from '../../../../../src/lab/index.ts';
import { ShiftHandIns } from '../../../../../src/features/classroom/ui/state/shift-hand-ins.ts';
import { shiftIn } from '../../../../../src/features/on-call/ui/shift/shift-address.ts';
import { ShiftProgress, storedShifts } from '../../../../../src/features/on-call/ui/shift/shift-progress.ts';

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
