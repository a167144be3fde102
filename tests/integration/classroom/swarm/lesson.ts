import { execFile } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { promisify } from 'node:util';
import { chromium, expect as quickly, type LaunchOptions } from '@playwright/test';
import type { BoardNews, JoinAnswer, SentLab } from '../../../../src/features/classroom/model/protocol.ts';
import { Sender } from '../../../../src/features/classroom/model/sender.ts';
import { connectToClass } from '../../../../src/features/classroom/model/server-connection.ts';
import { classWords } from '../../../../src/features/classroom/words/index.ts';
import { headerOf, topologyOf, type ScriptLine } from '../../../../src/lab/index.ts';
import { linesFromText } from '../../../../src/sharing/index.ts';
import { HostTerminal } from '../../../e2e/host-terminal.ts';

/* Runs on one of the recorder's hosts (see run.ts): a class keeps typing while the operator works on its server. */

const host = 'swarm-manager';
const root = `http://${host}:4321/`;
const expect = quickly.configure({ timeout: 60_000 });
const { post, follow } = connectToClass(root);
const onManager = async (command: string): Promise<string> =>
  (await promisify(execFile)('ssh', [host, command])).stdout;

const settings = { lesson: 'first-swarm' };
await expect(post('create', settings)).rejects.toThrow('wrong password');
const password = await onManager('cat class-password.txt');
const teacher = await post<{ code: string; key: string }>('create', { ...settings, password });
const readBoard = (): Promise<BoardNews> => post('board', teacher);

interface Learner {
  readonly type: (key: string) => unknown;
  /** Fails unless the server has exactly what the learner has typed. */
  readonly check: () => Promise<void>;
}

async function storedLines(name: string): Promise<ScriptLine[]> {
  const learner = (await readBoard()).rows.find((row) => row.name === name)!.id;
  const { parts } = await post<SentLab>('lab', { ...teacher, learner, from: 0 });
  return parts.flatMap(({ lines, since, first }) => linesFromText(lines, since, first));
}

async function joinWithSender(name: string): Promise<Learner> {
  const { token } = await post<JoinAnswer>('join', { code: teacher.code, name });
  const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), name);
  const lines: ScriptLine[] = [];
  const now = (): number => header.start + 100 * lines.length;
  const sender = new Sender({
    token,
    heard: 0,
    post,
    state: () => ({ lab: 1, header, lines, now: now(), standing: undefined, hand: false, agreed: false }),
    onActions: () => undefined,
    onEnded: () => undefined,
  });
  setInterval(() => void sender.send(), 1_000);
  return {
    type: (data) =>
      lines.push({ seq: lines.length, at: now(), input: { type: 'terminal.input', terminal: host, data } }),
    check: () => expect.poll(() => storedLines(name)).toEqual(lines),
  };
}

const browser = await chromium.launch(JSON.parse(readFileSync('browser.json', 'utf8')) as LaunchOptions);
const page = await browser.newPage();
const requested: string[] = [];
page.on('request', (request) => requested.push(request.url()));

async function joinWithBrowser(name: string): Promise<Learner> {
  await page.goto(`${root}en/join/#${teacher.code}`);
  await page.getByRole('textbox', { name: classWords.en.name }).fill(name);
  await page.keyboard.press('Enter');
  const terminal = new HostTerminal(page, host);
  await page.waitForURL(new RegExp(settings.lesson));
  await terminal.expectPrompt(60_000);
  await terminal.enter();
  let typed = '';
  const storedKeys = async (): Promise<string> =>
    (await storedLines(name)).map(({ input }) => (input.type === 'terminal.input' ? input.data : '')).join('');
  return {
    type: (key) => {
      typed += key;
      return terminal.type(key);
    },
    check: () => expect.poll(storedKeys).toBe(typed),
  };
}

const learners = await Promise.all([
  joinWithBrowser('Chromium'),
  ...Array.from({ length: 30 }, (_, i) => joinWithSender(`Learner ${i}`)),
]);
let heartbeats = 0;
follow({
  stream: 'board',
  query: () => teacher,
  poll: readBoard,
  onNews: () => undefined,
  onHeartbeat: () => heartbeats++,
  onEnded: () => undefined,
});

/** Runs one of the manual's scripts while everyone types, and then compares all their inputs with the server's. */
async function typeDuring(script: string): Promise<void> {
  const done = new AbortController();
  let [keys, downtime] = [0, 0];
  const type = async (learner: Learner): Promise<void> => {
    while (!done.signal.aborted)
      for (const key of `echo ${keys}\r`) {
        await Promise.all([learner.type(key), sleep(125)]);
        keys++;
      }
  };
  const watchHealth = async (): Promise<void> => {
    while (!done.signal.aborted) {
      const start = performance.now();
      await sleep(100);
      const answer = await fetch(`${root}class/health`, { method: 'HEAD' }).catch(() => undefined);
      if (!answer?.ok) downtime += performance.now() - start;
    }
  };
  const work = [watchHealth(), ...learners.map(type)];
  await sleep(5_000);
  await onManager(`bash -e ${script}.sh`);
  done.abort();
  await Promise.all(work);
  for (const { check } of learners) await check();
  // Only a stream has heartbeats, so the board isn't left polling.
  heartbeats = 0;
  await expect.poll(() => heartbeats).toBeGreaterThan(0);
  const seconds = (downtime / 1000).toFixed(1);
  console.log(`${script}: ${learners.length} learners typed ${keys} keys, none lost; server away for ${seconds} s`);
}

await typeDuring('back-up');
await post('join', { code: teacher.code, name: 'After the backup' });
await typeDuring('update');
await post('act', { ...teacher, deed: { type: 'hint', text: 'The update is done.' } });
await expect(page.getByText('The update is done.').first()).toBeVisible();
expect((await readBoard()).rows).toHaveLength(learners.length + 1);
await typeDuring('restore');
expect((await readBoard()).rows).toHaveLength(learners.length);
expect(requested.filter((address) => /\/class\/.*\?/.test(address))).toEqual([]);
await browser.close();
process.exit(0);
