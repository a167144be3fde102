// @module-tag slow
import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { writeShiftHandIn } from '../../../../src/features/on-call/model/shift/hand-in.ts';
import type { ShiftId } from '../../../../src/features/on-call/model/shift/id.ts';
import { writeHandIn } from '../../../../src/features/classroom/model/hand-in-file.ts';
import { readCourse } from '../../../../src/bin/shared/own-course.ts';
import { toText } from '../../../../src/sharing/index.ts';
import { typedSolutions } from '../../../integration/course/typed-solutions.ts';
import { asText, attempt } from '../../../integration/on-call/attempts.ts';

const shift: ShiftId = { version: 1, level: 'easy', length: 2, seed: 11 };
const folder = mkdtempSync(join(tmpdir(), 'graded-'));
const grade = (...args: string[]) =>
  spawnSync(process.execPath, [resolve('scripts/swarmbox.mjs'), 'grade', ...args], { cwd: folder, encoding: 'utf8' });

beforeAll(async () => {
  const sections = [
    { claim: 'resolved', lab: await asText(await attempt(shift, 0, 'repairs')) },
    { claim: 'gaveUp', lab: await asText(await attempt(shift, 1, 'gives up')) },
  ] as const;
  const text = (name: string): string => writeShiftHandIn({ name, shift, sections });
  writeFileSync(join(folder, 'ada.txt'), `\ufeff${text('Ada').replaceAll('\n', '\r\n')}`, 'utf16le');
  writeFileSync(join(folder, 'cut.txt'), text('=Bo\x1b').slice(0, -20));
  writeFileSync(join(folder, 'idle.txt'), writeShiftHandIn({ name: '', shift, sections: [] }));
  writeFileSync(join(folder, 'notes.txt'), 'Hello');
});
afterAll(() => rmSync(folder, { recursive: true }));

describe('swarmbox grade', () => {
  it('prints a table with reasons and duplicates, and exits with 1 for a damaged incident', () => {
    const { status, stdout } = grade('ada.txt', 'cut.txt');
    expect(stdout).toMatch(/^Ada +1-easy-2-11 +1\/2 +Resolved \d+:\d\d · clean +Given up \d+:\d\d +ada\.txt$/m);
    expect(stdout).toMatch(/^=Bo +1-easy-2-11 +1\/2 +Resolved \d+:\d\d · clean +No mark/m);
    expect(stdout).toContain('cut.txt: Incident 2: This part of the file is damaged');
    expect(stdout).toContain('cut.txt: Same work as Ada (ada.txt)');
    expect(status).toBe(1);
  });

  it('gives many files, which threads share, the same marks in the same order', () => {
    const names = ['a', 'b', 'c', 'd', 'e', 'f'].map((name) => `${name}.txt`);
    for (const [i, name] of names.entries())
      copyFileSync(join(folder, i === 0 ? 'ada.txt' : 'idle.txt'), join(folder, name));
    const filesIn = (...args: string[]): object[] =>
      (JSON.parse(grade('--json', ...args).stdout) as { files: object[] }).files;
    const [ada, idle] = filesIn('a.txt', 'b.txt');
    expect(filesIn(...names)).toEqual([ada, ...names.slice(1).map((file) => ({ ...idle, name: file, file }))]);
  });

  it('exits with 0 for an intact file without marks, and prints CSV', () => {
    const { status, stdout } = grade(
      '--csv',
      '--shift',
      'https://example.com/en/on-call/#shift=1-easy-2-11',
      'idle.txt',
    );
    expect(stdout.split('\r\n')[1]).toBe('idle.txt,idle.txt,1-easy-2-11,0,2,Not finished,,Not finished,,,,');
    expect(status).toBe(0);
  });

  it('gives no marks for another shift, and goes on after files that it cannot read', () => {
    const { status, stdout, stderr } = grade(
      '--json',
      '--shift',
      '1-easy-2-12',
      'notes.txt',
      'lost.txt',
      '.',
      'ada.txt',
    );
    expect(JSON.parse(stdout)).toMatchObject({
      files: [{ name: 'Ada', marks: 0, outOf: 2, incidents: [{ verdict: 'otherShift' }, { verdict: 'otherShift' }] }],
      unreadable: [{ file: 'notes.txt' }, { file: 'lost.txt' }, { file: '.' }],
    });
    expect(stderr).toContain("notes.txt: This isn't a shift's hand-in file.");
    expect(status).toBe(2);
  });

  it("grades a lesson of the teacher's own course, and asks for that course if it isn't named", async () => {
    const lesson = (await readCourse('examples')).course.lessons.find(({ id }) => id === 'non-root')!;
    const [step, lab] = [...(await typedSolutions(lesson))][0]!;
    const handIn = writeHandIn({ name: 'Ada', lesson: lesson.id, solved: [step], labs: [await toText(lab)] });
    writeFileSync(join(folder, 'own.txt'), handIn);
    expect(grade('own.txt').stderr).toContain('add --course FOLDER');
    const { status, stdout } = grade('--course', resolve('examples'), 'own.txt');
    expect(stdout).toMatch(new RegExp(`^Ada +non-root +1/${lesson.steps.length} +own\\.txt$`, 'm'));
    expect(status).toBe(0);
  });
});
