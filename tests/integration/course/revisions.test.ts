// @module-tag slow
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { codeOf } from '../../../src/features/classroom/model/hand-in-code.ts';
import { readHandIn, writeHandIn } from '../../../src/features/classroom/model/hand-in-file.ts';
import { checkScript } from '../../../src/client/grading/check-script.ts';
import { LessonProgress } from '../../../src/client/lesson-progress.ts';
import { markedStep } from '../../../src/client/script.ts';
import { LabStore } from '../../../src/client/storage/lab-store.ts';
import { MemoryBackend } from '../../../src/client/storage/memory.ts';
import { progressKey, ProgressStore } from '../../../src/client/storage/progress-store.ts';
import type { SavedLab } from '../../../src/client/storage/saved-lab.ts';
import { resultOf } from '../../../src/embed/scorm/progress.ts';
import { emulatorVersion } from '../../../src/lab/index.ts';
import { fillLine } from '../../../src/lessons/index.ts';
import { allRevisions, gradedStep, stepFor } from '../../../src/lessons/model/revisions.ts';
import { fromText, toText } from '../../../src/sharing/index.ts';
import { revisionsAsText, isDone, solvedIn, storedLesson } from '../../../src/ui/storage/course-progress.ts';
import { scheduleOf } from '../../../src/features/plans/model/schedule.ts';
import { revisionWith, inEachRevision, scoreIn } from '../../../src/features/classroom/ui/state/revisions.ts';
import { HandIns, rowsByLesson, stepStatesOf } from '../../../src/features/classroom/ui/state/handed-in.ts';
import { readLesson } from '../../support/content.ts';
import { eventually, Page, stopEmulator } from '../../support/lesson-page/page.ts';
import { openLocalLab } from '../../../src/lab/run/local-port.ts';
import { memoryStorage } from '../../unit/ui/memory-storage.ts';
/** What the site stored and handed in for someone who finished the first revision, the last step with its solution. */
import old from './first-swarm-revision-1.json' with { type: 'json' };
/** The same for the second revision, by someone who joined both workers in one step. */
import second from './first-swarm-revision-2.json' with { type: 'json' };

/* Lesson 1 has lost three steps and gained three, and then two more at its start. Earlier work keeps its meaning. */

const lesson = await readLesson('first-swarm');
const revisions = allRevisions(lesson);
const [oldSteps, secondSteps, newSteps] = revisions as [string[], string[], string[]];
const key = progressKey(lesson.id);

const outline = (ids: readonly string[]) => ({ title: '', steps: ids.map((id) => ({ id, title: id })) });
const choice = { id: lesson.id, ...outline(newSteps), earlier: [outline(oldSteps), outline(secondSteps)] };

afterAll(stopEmulator);
beforeEach(() => {
  vi.stubGlobal('localStorage', memoryStorage());
  vi.stubGlobal('sessionStorage', memoryStorage());
  return () => vi.unstubAllGlobals();
});

function storeWith(progress?: unknown): LabStore {
  const store = new LabStore(new MemoryBackend());
  if (progress) store.values.set(key, JSON.stringify(progress));
  return store;
}

/** The lesson as the home page and the menu see it. */
function listed(store: LabStore) {
  localStorage.setItem(key, store.values.get(key)!);
  return storedLesson(lesson.id, key, revisionsAsText(revisions));
}

it('leads the ID of a removed step to a current one, also in a plan', () => {
  expect(oldSteps.map((id) => stepFor(lesson, id)?.id).slice(2, 4)).toEqual(['join-two', 'first-service']);
  expect(gradedStep(lesson, 'rotate')).toMatchObject({ movedTo: { lesson: 'nodes', step: 'leave' } });
  const part = { lesson: lesson.id, steps: ['init', 'rotate', 'on-your-own'], who: 'shown' } as const;
  const plan = { id: 'old', title: lesson.title, aim: lesson.title, minutes: 60, days: [[part]] };
  const { steps } = scheduleOf(plan, { lessons: [lesson], challenges: [] })[0]![0]!;
  expect(steps.map(({ id }) => id)).toEqual(['init', 'first-service']);
});

describe('progress', () => {
  it('of a finished lesson stays finished, and is handed in as such, while the new steps are under way', () => {
    const store = storeWith(old.progress);
    const progress = new LessonProgress(lesson, new ProgressStore(store.values));
    expect(progress.current.at).toBe('first-service');
    progress.recordStep('first-service', 'solved');
    progress.recordStep('requests', 'begun');
    expect(isDone(listed(store))).toBe(true);
    expect(progress.furthestRevision).toEqual({ revision: 1, steps: oldSteps });
    for (const step of newSteps) progress.recordStep(step, 'solved');
    expect(progress.furthestRevision).toEqual({ revision: 3, steps: newSteps });
  });

  it('of an unfinished lesson keeps the steps that still exist', () => {
    const steps = { ...old.progress.steps, 'on-your-own': 'begun' };
    const state = listed(storeWith({ ...old.progress, steps }));
    expect([solvedIn(state), state.steps]).toEqual([3, newSteps]);
  });

  it('of the second revision stays finished without the new opening', () => {
    const store = storeWith(second.progress);
    expect(isDone(listed(store))).toBe(true);
    expect(new LessonProgress(lesson, new ProgressStore(store.values)).furthestRevision.revision).toBe(2);
  });

  it('of a newcomer names the current revision', () => {
    const store = storeWith();
    new LessonProgress(lesson, new ProgressStore(store.values)).recordStep('init', 'solved');
    expect(new ProgressStore(store.values).read(lesson)).toMatchObject({ revision: 3, steps: { init: 'solved' } });
  });
});

describe('a saved lab', () => {
  const saved = old.lab as SavedLab;
  const lastStep = saved.lines.findLastIndex(({ input }) => markedStep(input, 'step'));
  const unsolved = { ...saved, lines: saved.lines.slice(0, lastStep + 1), now: saved.lines[lastStep]!.at };

  it.each([
    ['finished', saved],
    ['left in the middle of a removed step', unsolved],
  ])('that was %s opens whole, and can be continued and handed in', async (_, lab) => {
    const store = storeWith(old.progress);
    await store.write({ name: lesson.id, as: 'current', lab: { ...lab, saved: 1 } });
    const page = new Page(lesson, undefined, store);
    await page.reaches('first-service');
    expect(page.printed()).toContain('Successfully rotated');
    expect(page.runner.rebuild.value).toBeUndefined();

    page.lab.time.setSpeed(100);
    page.terminals.runCommand(page.host, 'docker service create -d --name web --replicas 3 -p 8080:80 demo/web:1.0');
    await eventually(() => expect(page.runner.progress.isSolved('first-service')).toBe(true));
    const { lines, now } = page.lab.run!;
    const script = { header: page.lab.header, lines: [...lines] };
    const { solved } = await checkScript(lesson, { script, until: now + 1_000_000 }, openLocalLab());
    expect(solved).toEqual(expect.arrayContaining(['join-two', 'rotate', 'first-service']));
  });
});

it('continues a lab that was saved in the first step of the second revision', async () => {
  const saved = second.lab as SavedLab;
  const end = saved.lines.findIndex(({ input }) => markedStep(input, 'step') === 'join-one');
  const store = storeWith({ ...second.progress, steps: { init: 'solved' }, at: 'init' });
  const lab = { ...saved, lines: saved.lines.slice(0, end), now: saved.lines[end]!.at, saved: 1 };
  await store.write({ name: lesson.id, as: 'current', lab });
  const page = new Page(lesson, undefined, store);
  await page.reaches('init');
  page.runner.next();
  await page.reaches('join-one');
  expect(page.printed()).toContain('Swarm initialized');
  expect(page.runner.rebuild.value).toBeUndefined();
  page.terminals.runCommand(
    'swarm-worker1',
    fillLine('docker swarm join --token {worker-token} 192.168.99.101:2377', page.view),
  );
  await eventually(() => expect(page.runner.progress.isSolved('join-one')).toBe(true));
});

describe('the board of hand-ins', () => {
  const outlines = inEachRevision(choice);
  const newBoard = () => new HandIns({ openLab: openLocalLab, loadLesson: () => Promise.resolve(lesson) });
  /** For each row the revision of its table, its state, and how its steps are shown. */
  const tables = ({ rows }: HandIns) =>
    rowsByLesson(rows.value, outlines).flatMap(([table, own]) =>
      own.map((row) => [table.revision, row.state, stepStatesOf(row, table).join(' ')]),
    );
  const six = (state: string): string => Array<string>(6).fill(state).join(' ');

  it('grades an old file by the checks of its revision', async () => {
    const board = newBoard();
    await board.addFiles([{ file: readHandIn(old.handIn)!, name: 'Ann' }]);
    expect(tables(board)).toEqual([[1, 'checked', six('solved')]]);
  });

  it('keeps all marks of the second revision, although its labs lack the set-up of the new opening', async () => {
    const board = newBoard();
    await board.addFiles([{ file: readHandIn(second.handIn)!, name: 'Ben' }]);
    expect(tables(board)).toEqual([[2, 'checked', six('solved')]]);
  });

  it('gives no marks for the new steps to an old lab, and none for a revision that it does not know', async () => {
    const board = newBoard();
    const file = readHandIn(old.handIn)!;
    // The board gives a lab from another version of the emulator the benefit of the doubt.
    const labs = await Promise.all(
      file.labs.map(async (text) => {
        const { script, ...lab } = await fromText(text);
        return toText({ ...lab, script: { ...script, header: { ...script.header, emulator: emulatorVersion } } });
      }),
    );
    const claiming = (revision: number) => ({
      file: readHandIn(writeHandIn({ ...file, labs, revision, solved: revisions[revision - 1] ?? newSteps }))!,
      name: `Revision ${revision}`,
    });
    await board.addFiles([claiming(2), claiming(3), claiming(4)]);
    expect(tables(board)).toEqual([
      [2, 'differs', 'solved solved solved open open open'],
      [3, 'differs', 'open open solved solved solved open open open'],
      [3, 'newer', newSteps.map(() => 'unknown').join(' ')],
    ]);
  });

  it('reads each code against the steps of its revision', () => {
    const board = newBoard();
    const code = (revision: number) => codeOf({ lesson: 1, revision, steps: Array(4).fill('solved'), hints: 0 });
    board.addCodes(`Ann: ${old.code}\nBen: ${code(2)}\nCho: ${code(3)}\nDee: ${code(4)}`, () => outlines);
    expect(board.rows.value.map(({ claimed }) => claimed)).toEqual([
      oldSteps,
      secondSteps.slice(0, 4),
      newSteps.slice(0, 4),
      [],
    ]);
    expect(tables(board).map(([revision, state]) => `${revision} ${state}`)).toEqual([
      '1 codeOnly',
      '2 codeOnly',
      '3 codeOnly',
      '3 newer',
    ]);
  });
});

it("counts a class's record in the revision that the learner worked on", () => {
  expect(scoreIn(choice, { solved: oldSteps })).toEqual([6, 6]);
  expect(scoreIn(choice, { solved: [...oldSteps.slice(0, 5), 'first-service'] })).toEqual([5, 6]);
  expect(scoreIn(choice, { solved: newSteps.slice(0, 4) })).toEqual([4, 8]);
  expect(scoreIn(choice, { solved: secondSteps })).toEqual([6, 6]);
  // A newcomer has skipped the opening, and an earlier learner has come back for its first step.
  expect(scoreIn(choice, { solved: secondSteps, began: 3 })).toEqual([6, 8]);
  expect(scoreIn(choice, { solved: [...secondSteps, 'one-server'], began: 2 })).toEqual([6, 6]);
  expect(['rotate', 'init'].map((step) => revisionWith(inEachRevision(choice), step)?.revision)).toEqual([1, 3]);
});

it('never lowers a SCORM score for work on the new steps', () => {
  const before = { solved: oldSteps, shown: ['on-your-own'] };
  expect(resultOf(before, revisions)).toEqual({ score: 92, isComplete: true });
  expect(resultOf({ ...before, solved: [...oldSteps, 'requests'] }, revisions)).toEqual({
    score: 92,
    isComplete: true,
  });
  const both = [...new Set(revisions.flat())];
  expect(resultOf({ ...before, solved: both }, revisions).score).toBe(100);
  expect(resultOf({ solved: both, shown: ['requests'] }, revisions).score).toBe(100);
  expect(resultOf({ solved: newSteps.slice(0, 4), shown: [] }, revisions)).toEqual({ score: 50, isComplete: false });
});
