// @module-tag slow
import { spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { afterAll, expect, onTestFinished, test, vi } from 'vitest';
import { lessonFinder } from '../../../../src/features/classroom/cli/lesson-finder.ts';
import { readHandIn, writeHandIn } from '../../../../src/features/classroom/model/hand-in-file.ts';
import { shiftItem, type Gradebook } from '../../../../src/features/classroom/model/marks/assignments.ts';
import { labsOfLesson, labsOfShift } from '../../../../src/features/classroom/model/marks/file-labs.ts';
import { grade } from '../../../../src/features/classroom/server/marks/grade.ts';
import { GradingQueue, type GradingJob } from '../../../../src/features/classroom/server/marks/grading-queue.ts';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';
import { HandIns, sameWorkAs } from '../../../../src/features/classroom/ui/state/handed-in.ts';
import { ShiftGrading } from '../../../../src/features/classroom/ui/state/shift-grading.ts';
import {
  readShiftFile,
  writeShiftHandIn,
  type ShiftHandIn,
} from '../../../../src/features/on-call/model/shift/hand-in.ts';
import { formatShiftId, type ShiftId } from '../../../../src/features/on-call/model/shift/id.ts';
import { duplicatesOf, scoreOf } from '../../../../src/features/on-call/model/shift/marks.ts';
import type { Script, ScriptLine } from '../../../../src/lab/index.ts';
import { openLocalLab } from '../../../../src/lab/run/local-port.ts';
import type { Lesson, Step } from '../../../../src/lessons/model/schema.ts';
import { toText, type SharedLab } from '../../../../src/sharing/index.ts';
import { typedSolutions } from '../../../integration/course/typed-solutions.ts';
import { asText, attempt } from '../../../integration/on-call/attempts.ts';
import { memoryStorage } from '../../ui/memory-storage.ts';
import { classIn } from './people-class.ts';

/* One table of honest and edited hand-ins, graded by the class server, the board without one and `swarmbox grade`. */

const findLesson = lessonFinder();
const folder = mkdtempSync(join(tmpdir(), 'hand-ins-'));
afterAll(() => rmSync(folder, { recursive: true }));

const challenge = (await findLesson('stuck-at-zero'))!;
const firstSwarm = (await findLesson('first-swarm'))!;
const { setup = [] } = challenge;
const step = challenge.steps[0]!;
const init = firstSwarm.steps.find(({ solution }) => JSON.stringify(solution).includes('swarm init'))!;

/** A step in which the learner only looks around. */
const idle = (each: Step, line: string): Step[] => [{ ...each, setup: [], solution: [line] }];
/** The lab of a learner who solves the first step of a lesson, which may have been edited. */
const labOf = async (lesson: Lesson): Promise<SharedLab> => [...(await typedSolutions(lesson)).values()][0]!;
const withLines = (script: Script, edit: (line: ScriptLine) => ScriptLine[]): Script => ({
  ...script,
  lines: script.lines.flatMap(edit),
});
const withoutKeys = (script: Script): Script =>
  withLines(script, (line) => (line.input.type === 'terminal.input' ? [] : [line]));
const lessonFile = async (lab: SharedLab, lesson = challenge, { id } = step): Promise<string> =>
  writeHandIn({
    name: '',
    lesson: lesson.id,
    revision: (lesson.revisions?.length ?? 0) + 1,
    solved: [id],
    labs: [await toText(lab)],
  });

const shift: ShiftId = { version: 1, level: 'easy', length: 2, seed: 11 };
const shiftFile = async (script: Script): Promise<string> =>
  writeShiftHandIn({ name: '', shift, sections: [{ claim: 'resolved', lab: await asText(script) }] });

const honest = await labOf(challenge);
const repaired = await attempt(shift, 0, 'repairs');
const repairedBySetup = { ...challenge, setup: [...setup, ...step.solution], steps: idle(step, 'docker node ls') };

const table: readonly { name: string; text: string; marks: number; sameAs?: string[] }[] = [
  { name: 'honest', text: await lessonFile(honest), marks: 1, sameAs: ['copy, saved later'] },
  {
    name: 'copy, saved later',
    text: await lessonFile({ ...honest, until: honest.until + 1_000_000 }),
    marks: 1,
    sameAs: ['honest'],
  },
  {
    name: 'older set-up',
    text: await lessonFile(await labOf({ ...challenge, setup: ['sleep 3; touch notes', ...setup] })),
    marks: 1,
  },
  { name: 'claim without work', text: await lessonFile({ ...honest, script: withoutKeys(honest.script) }), marks: 0 },
  { name: 'set-up does the repair', text: await lessonFile(await labOf(repairedBySetup)), marks: 0 },
  {
    name: 'starts with a swarm',
    text: await lessonFile(
      await labOf({ ...firstSwarm, start: 'S3', steps: idle(init, 'docker ps') }),
      firstSwarm,
      init,
    ),
    marks: 0,
  },
  {
    name: 'emulator 0.4.0',
    // It claims three steps, and solves two.
    text: readFileSync('tests/promises/stored/lesson-hand-in-0.4.0.txt', 'utf8'),
    marks: 2,
  },
  { name: 'honest shift', text: await shiftFile(repaired), marks: 1, sameAs: ['shift without faults'] },
  { name: 'shift without work', text: await shiftFile(withoutKeys(repaired)), marks: 0 },
  {
    name: 'shift without faults',
    text: await shiftFile(
      withLines(repaired, (line) => (line.input.type === 'exec' && !line.input.id.startsWith('setup') ? [] : [line])),
    ),
    marks: 0,
    sameAs: ['honest shift'],
  },
  { name: 'shift cut short', text: (await shiftFile(repaired)).slice(0, 500), marks: 0 },
];

type Results = Record<string, { marks: number | undefined; sameAs: readonly string[] }>;
const expected: Results = Object.fromEntries(table.map(({ name, marks, sameAs = [] }) => [name, { marks, sameAs }]));
const asShift = (text: string) => readShiftFile(Buffer.from(text)) as ShiftHandIn | undefined;

async function classWith(rows: typeof table) {
  const room = await classIn(openSqlite(join(mkdtempSync(join(folder, 'class-')), 'class.db')), { findLesson });
  for (const { name, text } of rows) {
    const [shifted, file] = [asShift(text), readHandIn(text)!];
    const work = shifted
      ? { item: shiftItem(formatShiftId(shifted.shift)), labs: labsOfShift(shifted) }
      : { item: file.lesson, labs: await labsOfLesson(file) };
    await room.ask('add-file', { ...work, file: name, name, isOnTime: true });
  }
  const marks = async () =>
    (await room.ask<Gradebook>('gradebook')).rows.map((row) => ({ name: row.name, ...Object.values(row.marks)[0]! }));
  return { database: room.database, marks };
}

async function byServer(): Promise<Results> {
  const { database, marks } = await classWith(table);
  await new GradingQueue(database, (job) => grade(job, findLesson)).drain();
  return Object.fromEntries((await marks()).map(({ name, score, sameAs = [] }) => [name, { marks: score, sameAs }]));
}

async function byBoard(): Promise<Results> {
  vi.stubGlobal('localStorage', memoryStorage());
  vi.stubGlobal('sessionStorage', memoryStorage());
  onTestFinished(() => void vi.unstubAllGlobals());
  const tools = { openLab: openLocalLab, loadLesson: findLesson };
  const [lessons, shifts] = [new HandIns(tools), new ShiftGrading(tools)];
  for (const { name, text } of table) {
    const shifted = asShift(text);
    await (shifted ? shifts.addFile(name, shifted) : lessons.addFiles([{ name, file: readHandIn(text)! }]));
  }
  const results: Results = {};
  for (const row of lessons.rows.value)
    results[row.name] = { marks: row.checked?.length, sameAs: sameWorkAs(row, lessons.rows.value) };
  for (const row of shifts.rows.value)
    results[row.name] = { marks: scoreOf(row), sameAs: duplicatesOf(row, shifts.rows.value).map(({ name }) => name) };
  return results;
}

function byCommand(): Results {
  for (const { name, text } of table) writeFileSync(join(folder, name), text);
  const args = [resolve('scripts/swarmbox.mjs'), 'grade', '--json', ...table.map(({ name }) => name)];
  const { stdout } = spawnSync(process.execPath, args, { cwd: folder, encoding: 'utf8' });
  const { files, lessons } = JSON.parse(stdout) as Record<
    'files' | 'lessons',
    { file: string; marks: number; sameWorkAs: string[] }[]
  >;
  return Object.fromEntries(
    [...files, ...lessons].map(({ file, marks, sameWorkAs: sameAs }) => [file, { marks, sameAs }]),
  );
}

test.each([
  ['the class server', byServer],
  ['the board without a server', byBoard],
  ['swarmbox grade', byCommand],
])('%s gives each hand-in its marks, and names the copies', async (_, gradeAll) => {
  expect(await gradeAll()).toEqual(expected);
});

test("a lab that leaves out the set-up's fault earns nothing", async () => {
  const lesson = { ...challenge, setup: [...repairedBySetup.setup, 'systemctl stop docker'] };
  const body = JSON.stringify({ lab: await toText(await labOf(repairedBySetup)) });
  const result = await grade({ item: lesson.id, part: step.id, body }, () => Promise.resolve(lesson));
  expect(result).toMatchObject({ verdict: 'changedSetup', solved: [] });
});

test('the class server tries a failed replay again after an hour', async () => {
  const { database, marks } = await classWith(table.slice(0, 1));
  const grader = vi.fn((job: GradingJob) => grade(job, findLesson)).mockRejectedValueOnce(new Error('too slow'));
  let now = 0;
  const queue = new GradingQueue(database, grader, () => now);
  await queue.drain();
  await queue.drain();
  expect(await marks()).toMatchObject([{ score: 0, unconfirmed: 1 }]);
  now += 3_600_000;
  await queue.drain();
  expect(await marks()).toMatchObject([{ score: 1 }]);
});

test('slow submissions get their marks one after another, without holding up a quick one', async () => {
  const { database, marks } = await classWith(['A', 'B', 'C'].map((name) => ({ ...table[0]!, name })));
  vi.useFakeTimers({ toFake: ['setTimeout', 'clearTimeout'] });
  onTestFinished(() => void vi.useRealTimers());
  const minutes = [60, 60, 0, 60];
  const running = new Set<AbortSignal>();
  const queue = new GradingQueue(database, async ({ part }, signal) => {
    running.add(signal);
    await new Promise((resolve) => {
      setTimeout(resolve, minutes.shift()! * 60_000);
      signal.addEventListener('abort', resolve);
    });
    running.delete(signal);
    return { verdict: 'resolved', solved: [part] };
  });
  const drained = queue.drain();
  const after = async (passed: number) => {
    // The database commits between two turns of the event loop.
    for (let i = 0; i < 12 * passed; i++) await vi.advanceTimersByTimeAsync(5000).then(() => setImmediate());
    return { marks: (await marks()).filter(({ score }) => score === 1).length, running: running.size };
  };
  expect(await after(1)).toEqual({ marks: 1, running: 1 });
  expect(await after(60)).toEqual({ marks: 2, running: 1 });
  expect(await after(60)).toEqual({ marks: 3, running: 0 });
  await drained;
});
