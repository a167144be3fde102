import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { MemoryBackend } from '../../src/client/storage/memory.ts';
import { ReviewStore } from '../../src/features/review/model/review-store.ts';
import { gradeIncident } from '../../src/features/on-call/model/shift/grader.ts';
import { readShiftFile, type ShiftHandIn } from '../../src/features/on-call/model/shift/hand-in.ts';
import { storedShifts } from '../../src/features/on-call/ui/shift/shift-progress.ts';
import { OnCallHistory } from '../../src/features/on-call/ui/state/on-call-history.ts';
import { openLocalLab } from '../../src/lab/run/local-port.ts';
import localValues from './stored/local-storage.json' with { type: 'json' };

/* What users have stored must still open. Never rewrite the files in stored/: add new ones when a format changes. */

const { values } = new MemoryBackend();
for (const [key, value] of Object.entries(localValues)) values.set(key, value);

const handIn = (file = 'shift-hand-in.txt'): ShiftHandIn =>
  readShiftFile(readFileSync(new URL(`stored/${file}`, import.meta.url))) as ShiftHandIn;
const shift = { version: 1, level: 'easy', length: 3, seed: 11 };
const lab = expect.stringMatching(/^1[\w-]{1000,}$/);

test("a shift's hand-in file opens", () => {
  expect(handIn()).toEqual({
    name: '김 Ada',
    shift,
    sections: [
      { claim: 'resolved', lab },
      { claim: 'gaveUp', lab },
      { claim: 'unfinished', lab: '' },
    ],
  });
});

test("a shift's hand-in file keeps its marks", { tags: 'slow' }, async () => {
  const file = handIn();
  expect(
    await Promise.all(file.sections.map((each, i) => gradeIncident(file.shift, i, each, openLocalLab))),
  ).toMatchObject([
    { verdict: 'resolved', seconds: 37, fingerprint: '1iiauvg.15h6mn0.pd70vg.f5a7ol' },
    { verdict: 'gaveUp', seconds: 2, fingerprint: '1eqmntb.1sf5kt1.8bw6pn.bzrqq4' },
    { verdict: 'unfinished' },
  ]);
});

test('a hand-in of emulator 0.4.0 keeps its verdicts and its times', { tags: 'slow' }, async () => {
  const file = handIn('shift-hand-in-0.4.0.txt');
  expect(
    await Promise.all(file.sections.map((each, i) => gradeIncident(file.shift, i, each, openLocalLab))),
  ).toMatchObject([
    // The tasks have only moved away from a full disk.
    { verdict: 'resolved', seconds: 125, fingerprint: 'o9kh3k.13tckls.x5wrsj.loumnd' },
    // The learner waited for another minute while the repair was being tested.
    { verdict: 'resolved', seconds: 91, fingerprint: '1frn40a.lpofo2.18n6did.1k1p11d' },
    { verdict: 'notReached' },
  ]);
});

test('a shift continues where it was left', () => {
  const finished = [
    { outcome: 'resolved', seconds: 37 },
    { outcome: 'gaveUp', seconds: 2 },
  ];
  expect(storedShifts(values)).toMatchObject([{ shift, current: 2, finished, sections: handIn().sections }]);
});

test('the history of incidents opens', () => {
  const id = { version: 1, difficulty: 'easy', seed: 7 };
  const first = { attempt: 1, began: 20513, ended: 20514, at: 1772452800000, resolved: false, took: 90e6, hints: 2 };
  const second = { attempt: 2, began: 20515, ended: 20515, at: 1772539200000, resolved: true, took: 45e6, hints: 0 };
  expect(new OnCallHistory(values).read()).toEqual({
    results: [
      { id, isFirstTry: false, ...second },
      { id, isFirstTry: true, ...first },
    ],
    unfinished: [{ id: { version: 1, difficulty: 'hard', seed: 8 }, at: 1772625600000 }],
  });
});

test('the history of a review task opens', () => {
  expect(new ReviewStore(values).read('nodes')).toEqual({
    learned: '2026-03-01',
    days: {
      '2026-03-01': { hints: 0, solved: true },
      '2026-03-03': { hints: 0, solved: true },
      '2026-03-07': { hints: 1, solved: false },
    },
  });
});
