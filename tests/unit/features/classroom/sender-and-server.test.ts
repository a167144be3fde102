// @module-tag slow
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { describe, expect, onTestFinished, test } from 'vitest';
import type { LearnerProgress, LearnerRow, SentLab } from '../../../../src/features/classroom/model/protocol.ts';
import { Sender, type LearnerState } from '../../../../src/features/classroom/model/sender.ts';
import { connectToClass, type ClassConnection } from '../../../../src/features/classroom/model/server-connection.ts';
import { Classes } from '../../../../src/features/classroom/server/classes.ts';
import { createClassServer } from '../../../../src/features/classroom/server/http.ts';
import { openSqlite } from '../../../../src/features/classroom/server/sqlite.ts';
import { Watchers } from '../../../../src/features/classroom/server/watchers.ts';
import { headerOf, topologyOf, type Input, type ScriptLine } from '../../../../src/lab/index.ts';
import { linesFromText, linesToText } from '../../../../src/sharing/index.ts';

const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'sender');
const standing: LearnerProgress = { lesson: 'jobs', step: 'retry', solved: ['run'], hints: 0 };
const hour = 3_600_000;

const keys = (text: string): Input[] => [...text].map((data) => ({ type: 'terminal.input', terminal: 'a', data }));
const file = (content: string): Input => ({ type: 'file.write', host: 'a', path: '/root/a', content });
const script = (...inputs: Input[]): ScriptLine[] =>
  inputs.map((input, seq) => ({ at: header.start + seq, seq, input }));

type Post = ClassConnection['post'];

/** A class server with one learner. With `proxyLimit`, larger bodies are refused as by nginx, with a page of HTML. */
async function startClass(proxyLimit = Infinity) {
  const database = openSqlite(':memory:');
  const classes = new Classes(database);
  const watchers = new Watchers(classes, database);
  const { handle } = createClassServer({ classes, watchers, address: () => undefined, behindProxy: false });
  const server = createServer((request, response) => {
    if (Number(request.headers['content-length']) <= proxyLimit) handle(request, response);
    else request.resume().on('end', () => response.writeHead(413).end('<h1>413 Request Entity Too Large</h1>'));
  }).listen(0, '127.0.0.1');
  await once(server, 'listening');
  onTestFinished(async () => {
    server.close().closeAllConnections();
    await database.close();
  });
  const { post } = connectToClass(`http://127.0.0.1:${(server.address() as AddressInfo).port}/`);
  const teacher = await classes.create({ keepDays: 1 });
  const { id, token } = await classes.join(teacher.code, { name: 'Ann', language: 'en' });
  const lab = (): Promise<SentLab> => post('lab', { ...teacher, learner: id, from: 0 });
  return {
    post,
    token,
    lab,
    row: async (): Promise<LearnerRow> => (await classes.rows(teacher.code))!.rows[0]!,
    lines: async () => (await lab()).parts.flatMap(({ lines, since, first }) => linesFromText(lines, since, first)),
  };
}

/** A learner's page, just after it was loaded. */
class Page {
  state: LearnerState = { lab: 1, header, lines: [], now: header.start, standing, hand: false, agreed: false };
  time: number;
  readonly sender: Sender;

  constructor({ post, token }: { post: Post; token: string }, time = 1000 * hour) {
    this.time = time;
    this.sender = new Sender({
      token,
      post,
      heard: 0,
      clock: () => this.time,
      state: () => this.state,
      onActions: () => undefined,
      onEnded: () => expect.unreachable('the learner is gone'),
    });
  }

  /** Changes the page's state, and sends until the sender says that it is done. */
  async change(change: Partial<LearnerState>): Promise<void> {
    this.state = { ...this.state, ...change };
    let sends = 0;
    do await this.sender.send();
    while (!this.sender.isUpToDate && ++sends < 20);
    expect(this.sender.isUpToDate).toBe(true);
  }
}

describe('large labs', () => {
  test.each([
    ['720 kB of text', 'a\n'.repeat(360_000)],
    ['a million Hangul syllables', '한'.repeat(1_000_000)],
    ['1 MB that JSON has to escape', '\x01'.repeat(1_000_000)],
  ])('a file with %s reaches the board, and so does what follows', async (_, content) => {
    const room = await startClass();
    const lines = script(...keys('ls'), file(content), ...keys('cat'));
    await new Page(room).change({ lines, hand: true });
    expect(await room.row()).toMatchObject({ hand: true, inputs: 6 });
    const received = await room.lines();
    expect(received.map(({ input }) => (input.type === 'file.write' ? input.content === content : input))).toEqual([
      ...keys('ls'),
      true,
      ...keys('cat'),
    ]);
  });

  test('files that are too large for one request are sent in several', async () => {
    const room = await startClass(1_000_000);
    const lines = script(...Array.from({ length: 3 }, () => file('a'.repeat(400_000))));
    await new Page(room).change({ lines });
    expect(await room.lines()).toHaveLength(3);
  });

  const largeHeader = { ...header, own: { images: { big: { log: 'a'.repeat(1_100_000) } } } };
  test.each([
    ['too many inputs', Infinity, () => ({ lines: script(...keys('x'.repeat(20_001))) })],
    ['too many bytes', Infinity, () => ({ lines: script(...keys('l'), file('a'.repeat(4e6)), file('a'.repeat(4e6))) })],
    ['a file that a proxy refuses', 1_000_000, () => ({ lines: script(...keys('l'), file('a'.repeat(800_000))) })],
    ['a header that a proxy refuses', 1_000_000, () => ({ lab: 2, header: largeHeader })],
  ])('a lab with %s is marked as too large, but progress and hand arrive', async (_, proxyLimit, change) => {
    const room = await startClass(proxyLimit);
    const page = new Page(room);
    await page.change({ lines: script(...keys('l')) });
    await page.change(change());
    await page.change({ hand: true, standing: { ...standing, solved: ['run', 'retry'] } });
    expect(await room.row()).toMatchObject({ tooLarge: true, hand: true, standing: { solved: ['run', 'retry'] } });
    await expect(room.lab()).rejects.toThrow('too large');

    await page.change({ lab: 3, header, lines: script(...keys('new')) });
    expect(await room.row()).not.toHaveProperty('tooLarge');
    expect(await room.lines()).toEqual(script(...keys('new')));
  });

  test.each([
    [2, { inputs: 2 }],
    [Infinity, { tooLarge: true }],
  ])('the hand arrives while a large request loses its connection %d times', async (failures, end) => {
    const room = await startClass();
    let failed = 0;
    const post: Post = (name, body) =>
      JSON.stringify(body).length > 500_000 && failed++ < failures
        ? Promise.reject(new TypeError('connection reset'))
        : room.post(name, body);
    const page = new Page({ ...room, post });
    page.state = { ...page.state, lines: script(file('a'.repeat(500_000)), ...keys('l')), hand: true };
    await page.sender.send();
    await page.sender.send();
    expect([(await room.row()).hand, page.sender.isUpToDate]).toEqual([true, false]);
    await page.change({});
    expect(await room.row()).toMatchObject(end);
  });

  test('a long time offline does not make a lab too large', async () => {
    const room = await startClass();
    let isOnline = false;
    const post: Post = (name, body) => (isOnline ? room.post(name, body) : Promise.reject(new TypeError('offline')));
    const page = new Page({ ...room, post });
    page.state = { ...page.state, lines: script(file('a'.repeat(500_000))) };
    for (let i = 0; i < 10; i++) expect(await page.sender.send()).toBe(false);
    isOnline = true;
    await page.change({});
    expect(await room.lines()).toHaveLength(1);
  });

  test('progress with very long texts is shortened instead of refused', async () => {
    const room = await startClass();
    const long = 'a '.repeat(2_500);
    const unmet = { name: long, text: { en: long, ko: long } };
    await new Page(room).change({ standing: { ...standing, command: long, unmet, hints: 5_000 } });
    expect((await room.row()).standing).toMatchObject({ solved: ['run'], command: 'a '.repeat(500) });
  });

  test("the board doesn't show the password in a learner's last command", async () => {
    const room = await startClass();
    await new Page(room).change({ standing: { ...standing, command: 'docker login -u me -p Tr0ub4dor-real' } });
    expect((await room.row()).standing?.command).toBe('docker login -u me -p •••');
  });

  test('inputs past the limit mark the lab as too large, and the rest of the batch counts', async () => {
    const room = await startClass();
    for (let first = 0; first <= 25_000; first += 5_000) {
      const lines = linesToText(script(...keys('x'.repeat(5_000))), header.start);
      const batch = { batch: first + 1, lab: 1, header, first, count: 5_000, since: header.start, now: 0, lines };
      const body = { ...batch, token: room.token, heard: 0, hand: first === 25_000, agreed: false };
      expect(await room.post('save', body)).toEqual({ batch: first + 1, actions: [] });
    }
    expect(await room.row()).toMatchObject({ tooLarge: true, hand: true });
  });
});

describe('a clock that is set back', () => {
  test.each([
    ['an hour earlier', -hour],
    ['at the same millisecond', 0],
  ])('a page that is reloaded %s reaches the board', async (_, shift) => {
    const room = await startClass();
    const before = new Page(room);
    await before.change({ lines: script(...keys('before')) });
    const { lab } = await room.row();
    // The new page has another lab under the same name.
    const after = new Page(room, before.time + shift);
    await after.change({ header: { ...header, seed: 'other' }, lines: script(...keys('new')), hand: true });
    expect((await room.row()).hand).toBe(true);
    expect((await room.row()).lab).toBeGreaterThan(lab);
    expect((await room.lab()).header.seed).toBe('other');
    expect(await room.lines()).toEqual(script(...keys('new')));
  });

  test('the names of labs need no order, and may come again', async () => {
    const room = await startClass();
    const page = new Page(room);
    for (const [i, lab] of [9, 0, 'a', 9].entries()) {
      const lines = script(...keys(`lab ${i}`));
      page.time -= hour;
      await page.change({ lab, lines });
      expect(await room.lines()).toEqual(lines);
    }
  });

  test('an idle page still shows that it is open', async () => {
    const room = await startClass();
    const page = new Page(room);
    await page.change({});
    page.time -= hour;
    await page.change({ now: header.start + 5 });
    expect((await room.lab()).now).toBe(header.start + 5);
  });
});
