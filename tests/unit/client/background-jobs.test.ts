// @module-tag slow
import { afterAll, expect, test } from 'vitest';
import { FastForward } from '../../../src/client/fast-forward.ts';
import { second } from '../../../src/lab/time.ts';
import type { Lesson } from '../../../src/lessons/index.ts';
import { JobOutput } from '../../../src/ui/lab/terminal/job-output.ts';
import { Transcript } from '../../../src/ui/lab/terminal/transcript.ts';
import { eventually, Page, stopEmulator } from '../../support/lesson-page/page.ts';

afterAll(stopEmulator);

const text = { en: '', ko: '' };
const lesson: Lesson = {
  ...{ id: 'jobs', number: 1, title: text, minutes: 5, start: 'S3' },
  steps: [{ id: 'wait', title: text, goal: text, hint: text, solution: [], checks: [] }],
};

test.each([
  ['sleep 30', 60],
  ['sleep 30 &', 150],
  ['sleep 30 && docker run alpine true &', 60],
  ['docker run -d alpine sleep 30', 60],
  ['docker run -d --restart on-failure:9 alpine false', 90],
])('fast-forward waits for %s', async (command, atMost) => {
  const page = new Page(lesson);
  await page.reaches('wait');
  await page.types(`echo "[$((1))]"; ${command}`, '[1]');
  const began = page.lab.run!.now;
  const hasSettled = await new Promise((resolve) => new FastForward(page.lab, resolve).toggle());
  expect(hasSettled).toBe(true);
  expect(page.lab.run!.now - began).toBeGreaterThan(25 * second);
  expect(page.lab.run!.now - began).toBeLessThan(atMost * second);
});

test("a job's output is in the transcript when it comes, and is no part of what is typed around it", async () => {
  const page = new Page(lesson);
  const entriesOf = ({ lab, terminals }: Page) => {
    const transcript = new Transcript(lab, terminals);
    return () => transcript.entries.map(({ command, output }) => [command, output]).slice(1);
  };
  const entries = entriesOf(page);
  const pass = (seconds: number) => page.lab.advanceTo(page.lab.run!.now + seconds * second);
  const press = (data: string) => page.lab.send({ type: 'terminal.input', terminal: `tab:${page.host}`, data });
  await page.reaches('wait');
  await page.types('(sleep 100; echo one; sleep 100; echo two; sleep 900) &', '[1]');
  press('host');
  await eventually(() => expect(page.printed()).toMatch(/# host$/));
  pass(110);
  await eventually(() => expect(entries()).toEqual([[undefined, 'one']]));
  pass(100);
  await eventually(() => expect(entries().at(-1)).toEqual([undefined, 'two']));
  press('name\r');
  await eventually(() => expect(entries().slice(2)).toEqual([['hostname', page.host]]));

  const replayed = entriesOf(await page.reload());
  await eventually(() => expect(replayed().at(-1)).toEqual(['hostname', page.host]));
});

test('a command that clears the screen is in the transcript, with what it printed after that', async () => {
  const page = new Page(lesson);
  const transcript = new Transcript(page.lab, page.terminals);
  await page.reaches('wait');
  await page.types('clear; echo $((6 * 7))', '42');
  await eventually(() =>
    expect(transcript.entries).toMatchObject([{ command: 'clear; echo $((6 * 7))', output: '42' }]),
  );
});

test('a command with a screen of its own is in the transcript once', async () => {
  const page = new Page(lesson);
  const transcript = new Transcript(page.lab, page.terminals);
  await page.reaches('wait');
  await page.types('watch hostname', 'Every 2.0s');
  page.lab.send({ type: 'terminal.input', terminal: `tab:${page.host}`, data: '\x03' });
  await eventually(() => expect(transcript.entries.map(({ command }) => command)).toEqual(['watch hostname']));
});

test('pasted lines are not taken for the output of a job', () => {
  const jobs = new JobOutput();
  jobs.noteOutput('[1] 614\r\n');
  jobs.noteKeys('\x1b[200~hostname\r\x1b[201~');
  expect(jobs.take(['root@a:~# hostname', ''])).toBeUndefined();
});
