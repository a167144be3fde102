import { beforeEach, expect, test, vi } from 'vitest';
import { codeOf } from '../../../../src/features/classroom/model/hand-in-code.ts';
import { readHandIn, writeHandIn } from '../../../../src/features/classroom/model/hand-in-file.ts';
import { advanceTo, createLab, headerOf, type FromLab, type LabPort } from '../../../../src/lab/index.ts';
import { asCommand } from '../../../../src/lessons/model/actions.ts';
import { startOf } from '../../../../src/lessons/model/starts.ts';
import { toText, type SharedLab } from '../../../../src/sharing/index.ts';
import {
  csvOf,
  HandIns,
  resultOf,
  sameWorkAs,
  stepStatesOf,
} from '../../../../src/features/classroom/ui/state/handed-in.ts';
import { classWords } from '../../../../src/features/classroom/words/index.ts';
import { FileQueue } from '../../../../src/features/classroom/ui/state/file-queue.ts';
import { openLocalLab } from '../../../../src/lab/run/local-port.ts';
import { memoryStorage } from '../../ui/memory-storage.ts';
import { readLesson } from '../../../support/content.ts';

const jobs = await readLesson('jobs');

const w = classWords.en;
const steps = jobs.steps.map(({ id }) => id);
const lesson = { id: jobs.id, title: 'Jobs', steps: jobs.steps };

beforeEach(() => {
  vi.stubGlobal('localStorage', memoryStorage());
  vi.stubGlobal('sessionStorage', memoryStorage());
  return () => {
    vi.unstubAllGlobals();
    vi.useRealTimers();
  };
});

async function solveFirstStep(): Promise<SharedLab> {
  const lab = createLab(headerOf(startOf(jobs.start), jobs.id));
  lab.input({ type: 'terminal.open', terminal: 'a', host: 'swarm-manager', cols: 100, rows: 30 });
  await advanceTo(lab, lab.now + 1_000_000);
  lab.input({ type: 'mark', name: `step ${steps[0]}` });
  for (const action of jobs.steps[0]!.solution) {
    lab.input({ type: 'terminal.input', terminal: 'a', data: `${asCommand(jobs, action)!.line}\r` });
    await advanceTo(lab, lab.now + 60_000_000);
  }
  return { script: lab.script(), until: lab.now };
}

const solved = await solveFirstStep();
const intact = await toText(solved);

const newBoard = (options: Partial<ConstructorParameters<typeof HandIns>[0]> = {}): HandIns =>
  new HandIns({ openLab: openLocalLab, loadLesson: () => Promise.resolve(jobs), ...options });

/** A file that claims all steps. */
const fileWith = (...labs: string[]): string => writeHandIn({ name: 'Ann', lesson: jobs.id, solved: steps, labs });

const drop = (board: HandIns, ...texts: string[]): Promise<void> =>
  board.addFiles(texts.map((text, i) => ({ file: readHandIn(text)!, name: `Learner ${i}` })));

/** For each row its state, the ticks in the table, and the number of steps done in the CSV. */
const marksOn = ({ rows: { value: rows } }: HandIns): unknown[] =>
  rows.map((row) => [
    row.state,
    stepStatesOf(row, lesson).filter((state) => state === 'solved').length,
    csvOf([row], [lesson], w).split('\r\n')[1]!.split(',')[2],
  ]);

/** A lab that answers a replay with these messages only. */
const portSaying = (...messages: FromLab[]): LabPort => ({
  post: () => undefined,
  listen: (listener) => {
    queueMicrotask(() => messages.forEach(listener));
    return () => undefined;
  },
  close: () => undefined,
});

test('an intact file gets marks for what its replay solves, whatever it claims', async () => {
  const board = newBoard();
  const checking = drop(board, fileWith(intact));
  expect(marksOn(board)).toEqual([['checking', 0, '']]);
  // The page is reloaded before the check has finished.
  expect(marksOn(newBoard())).toEqual([['notChecked', 0, '']]);
  await checking;
  expect(marksOn(board)).toEqual([['differs', 1, '1']]);
  expect(marksOn(newBoard())).toEqual([['differs', 1, '1']]);
});

test('a file gets no marks wherever it is cut short', async () => {
  const text = fileWith(intact, intact).trimEnd();
  const board = newBoard({ openLab: () => expect.unreachable('a damaged file is replayed') });
  const between = text.lastIndexOf('\n');
  const head = text.length - 2 * intact.length;
  const cuts = Array.from({ length: text.length }, (_, at) => at).filter(
    (at) => at < head + 5 || Math.abs(at - between) < 8 || at > text.length - 12 || at % 97 === 0,
  );
  // A file that ends before its lesson is named gets a message instead of a row.
  const readable = cuts.map((at) => text.slice(0, at)).filter((cut) => readHandIn(cut)?.lesson === jobs.id);
  expect(readable.length).toBeGreaterThan(50);
  await drop(board, ...readable);
  expect(marksOn(board)).toEqual(readable.map(() => ['damaged', 0, '']));
});

test('a file of an earlier release, which does not count its labs, is still checked', async () => {
  const board = newBoard();
  const head = `Swarmbox hand-in 1\nName: Ann\nLesson: jobs\nSolved: `;
  await drop(board, `${head}${steps[0]}\n\n${intact}\n`, `${head}\n\n`);
  expect(marksOn(board)).toEqual([
    ['checked', 1, '1'],
    ['checked', 0, '0'],
  ]);
});

test('a file that is too large or too new gets no marks, and is not called damaged', async () => {
  const board = newBoard();
  const lines = Array.from({ length: 20_001 }, () => solved.script.lines.at(-1)!);
  const large = await toText({ ...solved, script: { ...solved.script, lines } }, { unlimited: true });
  const newer = fileWith(intact).replace('hand-in 1', 'hand-in 12');
  await drop(board, fileWith(large), fileWith(`2${intact.slice(1)}`), newer);
  expect(marksOn(board)).toEqual([
    ['tooLarge', 0, ''],
    ['newer', 0, ''],
    ['newer', 0, ''],
  ]);
});

test('a file that the board would refuse for its size is not written', () => {
  expect(() => fileWith(...Array.from({ length: 6 }, () => '1'.repeat(900_000)))).toThrow('too large');
});

test.each([
  ['the emulator fails', { openLab: () => portSaying({ type: 'failed', message: 'no worker' }) }],
  ['the lesson cannot be loaded', { loadLesson: () => Promise.reject(new TypeError('offline')) }],
])('no file gets marks if %s', async (_, options) => {
  const board = newBoard(options);
  await drop(board, fileWith(intact), fileWith(intact));
  expect(marksOn(board)).toEqual([
    ['failed', 0, ''],
    ['failed', 0, ''],
  ]);
});

test('a replay that stalls asks to try again, and the next file is checked', async () => {
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  const openLab = vi.fn(() => portSaying());
  const board = newBoard({ openLab });
  const checking = drop(board, fileWith(intact), writeHandIn({ name: 'Ben', lesson: jobs.id, solved: [], labs: [] }));
  await expect.poll(() => openLab).toHaveBeenCalled();
  await vi.advanceTimersByTimeAsync(300_000);
  await checking;
  expect(marksOn(board)).toEqual([
    ['failed', 0, ''],
    ['checked', 0, '0'],
  ]);
});

test('a replay that differs from the recording does not count against the learner', async () => {
  const board = newBoard({
    openLab: () => {
      const port = openLocalLab();
      return {
        ...port,
        listen: (listener) => {
          listener({ type: 'diverged', seq: 49 });
          return port.listen(listener);
        },
      };
    },
  });
  await drop(
    board,
    fileWith(intact),
    writeHandIn({ name: 'Ben', lesson: jobs.id, solved: [steps[0]!], labs: [intact] }),
  );
  expect(marksOn(board)).toEqual([
    ['diverged', 0, ''],
    ['checked', 1, '1'],
  ]);
});

test('the steps of a code are shown as reported, apart from checked ones', () => {
  const row = { key: 'a', name: 'Eve', lesson: jobs.id, claimed: [steps[0]!], state: 'codeOnly' } as const;
  expect(stepStatesOf(row, lesson).slice(0, 2)).toEqual(['reported', 'open']);
  expect(csvOf([row], [lesson], w).split('\r\n')[1]).toBe(`Eve,Jobs,,${steps.length},${w.codeOnly},1`);
});

test('a file that comes twice has one row, and a copy is named', async () => {
  const board = newBoard();
  const file = (name: string, ...labs: string[]) => ({ file: readHandIn(fileWith(...labs))!, name });
  const ann = file('Ann', intact);
  await board.addFiles([ann, ann, file('Ann', '1def'), file('Ben', intact), file('Cho')]);
  const rows = board.rows.value;
  expect(rows.map(({ name, state }) => [name, state])).toEqual([
    ['Ann', 'differs'],
    ['Ann', 'damaged'],
    ['Ben', 'differs'],
    ['Cho', 'damaged'],
  ]);
  expect(sameWorkAs(rows[1]!, rows)).toEqual([]);
  expect(resultOf(rows[0]!, rows, w)).toBe(`${w.differs} · Identical to the work of Ben`);
});

test('rows that were stored with digests of their labs keep their marks and their copies', () => {
  const row = { lesson: jobs.id, claimed: [steps[0]], checked: [steps[0]], state: 'checked', labs: ['1k2.9z'] };
  localStorage.setItem(
    'swarmbox:hand-ins',
    JSON.stringify(['Ann', 'Ben'].map((name) => ({ ...row, key: name, name }))),
  );
  const board = newBoard();
  expect(marksOn(board)[0]).toEqual(['checked', 1, '1']);
  expect(sameWorkAs(board.rows.value[0]!, board.rows.value)).toEqual(['Ben']);
});

test('cancelling closes the lab that is replaying, starts no other, and leaves the files unchecked', async () => {
  const queue = new FileQueue();
  const events: string[] = [];
  let post = (): void => undefined;
  const isReplaying = new Promise<void>((resolve) => (post = resolve));
  const openLab = (): LabPort => {
    events.push('open');
    return { ...portSaying(), post, close: () => events.push('close') };
  };
  const board = new HandIns({ openLab, loadLesson: () => Promise.resolve(jobs) }, queue);
  const checking = drop(board, fileWith(intact), fileWith(intact));
  await isReplaying;
  expect(queue.count.value).toEqual({ done: 0, total: 2 });
  queue.cancel();
  await checking;
  expect(board.rows.value.map(({ state }) => state)).toEqual(['notChecked', 'notChecked']);
  expect([events, queue.count.value]).toEqual([['open', 'close'], undefined]);
});

test('a corrected name survives a reload and the same chat, and reaches the CSV', () => {
  const chat = `[09/01/2027, 10:31:07] Jo Pak: ${codeOf({ lesson: 1, revision: 1, steps: ['solved'], hints: 0 })}`;
  const board = newBoard();
  board.addCodes(chat, () => [lesson]);
  board.rename(board.rows.value[0]!.key, ' Jo  Pak ');
  const reloaded = newBoard();
  reloaded.addCodes(chat, () => [lesson]);
  expect(reloaded.rows.value).toMatchObject([{ name: 'Jo Pak' }]);
  expect(csvOf(reloaded.rows.value, [lesson], w)).toMatch(/^"?Jo Pak"?,/m);
});

test('a name that is corrected while its file is being checked stays', async () => {
  const board = newBoard();
  const checking = drop(board, fileWith(intact));
  board.rename(board.rows.value[0]!.key, 'Ann Lee');
  await checking;
  expect(board.rows.value).toMatchObject([{ name: 'Ann Lee', checked: [steps[0]] }]);
});
