import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { codesIn, mistypedIn } from '../../../../src/features/classroom/model/chat-log.ts';
import { cleanName } from '../../../../src/text/clean-name.ts';
import { toCsv } from '../../../../src/text/csv.ts';
import {
  codeNumber,
  codeOf,
  readCode,
  type LessonResult,
} from '../../../../src/features/classroom/model/hand-in-code.ts';
import { readHandIn, writeHandIn } from '../../../../src/features/classroom/model/hand-in-file.ts';

const some: LessonResult = {
  lesson: 8,
  revision: 1,
  steps: ['solved', 'solved', 'shown', 'open', 'open', 'solved'],
  hints: 3,
};

describe('a hand-in code', () => {
  test('has fifteen characters, and contains the results in whatever way it is typed', async () => {
    const code = codeOf(some);
    expect(code).toMatch(/^[\dA-Z]{5}-[\dA-Z]{5}-[\dA-Z]{5}$/);
    for (const typed of [code, code.toLowerCase(), code.replaceAll('-', ''), ` ${code.replaceAll('-', ' ')} `])
      expect(readCode(typed)).toEqual(some);
    const steps = fc.array(fc.constantFrom('open', 'solved', 'shown'), { maxLength: 15 });
    const any = fc.record({
      lesson: fc.nat({ max: 127 }),
      revision: fc.integer({ min: 1, max: 31 }),
      steps,
      hints: fc.nat({ max: 63 }),
    });
    await fc.assert(
      fc.property(any, (handedIn) => {
        expect(readCode(codeOf(handedIn as LessonResult))).toEqual(handedIn);
      }),
      { seed: 1 },
    );
  });

  test('of format 1 is still read, as one of the first revision', () => {
    expect(readCode('0000G-JGV11-V18HV')).toEqual(some);
    expect(codeOf(some)).not.toBe('0000G-JGV11-V18HV');
  });

  test('is invalid with a typing mistake', () => {
    const code = codeOf(some);
    for (let i = 0; i < code.length; i++)
      if (code[i] !== '-')
        expect(readCode(code.slice(0, i) + (code[i] === '7' ? '8' : '7') + code.slice(i + 1))).toBeUndefined();
    for (const text of ['', 'hello', 'HELLO-WORLD-TODAY', code.slice(1), `${code}A`])
      expect(readCode(text)).toBeUndefined();
  });
});

describe('a chat', () => {
  const code = codeOf(some);
  const other = codeOf({ ...some, lesson: 9 });
  test.each([
    ['Zoom', `10:31:02 From Kim Min to Everyone:\n\t${code}`, 'Kim Min'],
    ['Zoom, saved', `10:31:02\t From  Kim Min : ${code}`, 'Kim Min'],
    ['KakaoTalk', `[김민] [오후 3:21] ${code}`, '김민'],
    ['KakaoTalk, exported on a phone', `2026. 11. 2. 오후 3:21, 김민 : 다 했어요 ${code}`, '김민'],
    ['Slack', `Kim Min  3:21 PM\n${code}`, 'Kim Min'],
    ['Teams', `[3:21 PM] Kim Min\n${code}`, 'Kim Min'],
    ['by hand', `Kim Min: ${code.toLowerCase().replaceAll('-', '')}`, 'Kim Min'],
  ])('of %s has names and codes', (_, chat, name) => {
    expect(codesIn(`hello\r\n${chat}\r\nthanks, all of you`)).toMatchObject([{ name, handedIn: some }]);
  });

  test.each<[string, (name: string, said: string) => string]>([
    ['Zoom', (name, said) => `10:31:07 From ${name} to Everyone:\n\t${said}`],
    ['Zoom, in private', (name, said) => `10:31:07 From ${name} to Teacher(Direct Message):\n\t${said}`],
    ['Slack', (name, said) => `${name}  3:21 PM\n${said}`],
    ['Slack, from a browser', (name, said) => `${name}\n  3:21 PM\nhi\n3:22\n${said}`],
    ['Discord', (name, said) => `${name} — Today at 3:21 PM\n${said}`],
    ['Meet', (name, said) => `${name}\n15:21\n${said}`],
    ['Teams', (name, said) => `[3:21 PM] ${name}\n${said}`],
    ['KakaoTalk', (name, said) => `[${name}] [오후 3:21] ${said}`],
  ])('of %s has a row for each writer, whatever they put before their code', (_, message) => {
    const said = [`Code: ${code}`, `Code: ${code}`, `done at 10:31\nmine: ${code}`, `다 했어요\n${code}`, code];
    const names = ['Yuna Kim', 'Ben', '김민', 'Anne-Marie Li', 'Dan'];
    expect(codesIn(names.map((name, i) => message(name, said[i]!)).join('\n')).map(({ name }) => name)).toEqual(names);
  });

  test('loses no code whose writer is unclear', () => {
    const chat = `Ann\nCode: ${code}\nthanks\n${codeOf({ ...some, hints: 8 })}\nthanks\n${codeOf({ ...some, hints: 9 })}`;
    expect(codesIn(chat).map(({ name }) => name)).toEqual(['Ann', 'thanks', 'thanks']);
  });

  test('gives the last code of each lesson and name', () => {
    const better = codeOf({ ...some, hints: 9 });
    const chat = `Ann: ${code}\nBob: ${code}\nAnn: ${better}\nAnn: ${other}\nAnn: HELLO-WORLD-TODAY`;
    expect(codesIn(chat).map(({ name, handedIn }) => [name, handedIn.lesson, handedIn.hints])).toEqual([
      ['Bob', 8, 3],
      ['Ann', 8, 9],
      ['Ann', 9, 3],
    ]);
  });
});

test('codes with a typing mistake are named', () => {
  const code = codeOf(some);
  const wrong = `${code.slice(0, -1)}${code.endsWith('7') ? '8' : '7'}`;
  const short = code.replace(/(?<=-)./, '');
  const chat = `Ann: ${code}\nBen: ${wrong}\nCho: ${short}\n2026-12-21 well-known-words 010-1234-5678`;
  expect(mistypedIn(chat)).toEqual([wrong, short]);
});

test('challenges and lessons have different numbers in codes', () => {
  expect(codeNumber({ number: 3, kind: 'challenge' })).not.toBe(codeNumber({ number: 3 }));
});

test('a hand-in file can be read, also as Windows and mail programs save it', () => {
  const file = { name: 'Kim Min', lesson: 'jobs', solved: ['run', 'retry'], labs: ['1abc', '1def'] };
  const text = writeHandIn(file);
  for (const saved of [text, `\ufeff${text.replaceAll('\n', '\r\n')}`]) expect(readHandIn(saved)).toEqual(file);
  expect(readHandIn(writeHandIn({ ...file, revision: 2 }))).toEqual({ ...file, revision: 2 });
  expect(readHandIn(writeHandIn({ ...file, name: 'A\nLesson: x\u202e' }))).toMatchObject({
    name: 'A Lesson: x',
    lesson: 'jobs',
  });
  for (const other of ['', 'hello', '{}', 'Swarmbox hand-in 1\nLesson: ../x'])
    expect(readHandIn(other)).toBeUndefined();
});

test('names lose invisible characters, but keep emoji and the letters of every script', () => {
  for (const name of ['Ada', '김민', 'Zoë', '👩‍💻 Ann', 'नमिता', "O'Neil"]) expect(cleanName(name)).toBe(name);
  expect(cleanName('  A\u200b\u200d\u2060d\u00ada\n\t ')).toBe('Ada');
  expect(cleanName('\u202egnp.exe')).toBe('gnp.exe');
  expect(cleanName(`Z${'\u0301'.repeat(50)}`).length).toBeLessThan(5);
  expect(cleanName('x'.repeat(500))).toHaveLength(60);
  expect(cleanName('\u3164\u2800')).toBe('');
});

test('a cell that looks like a formula stays text in a spreadsheet', () => {
  expect(
    toCsv([
      ['name', 'n'],
      ['=1+2', 3],
      ['a "b", c', -4],
      ['@x', '-5'],
    ]),
  ).toBe('\ufeffname,n\r\n\'=1+2,3\r\n"a ""b"", c",-4\r\n\'@x,\'-5\r\n');
});
