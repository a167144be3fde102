import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { afterAll, afterEach, beforeEach, describe, expect, test } from 'vitest';
import type { BoardNews, JoinAnswer } from '../../../../src/features/classroom/model/protocol.ts';
import { Classes } from '../../../../src/features/classroom/server/classes.ts';
import type { Database } from '../../../../src/features/classroom/server/database.ts';
import { createClassServer } from '../../../../src/features/classroom/server/http.ts';
import { Watchers } from '../../../../src/features/classroom/server/watchers.ts';
import { headerOf, topologyOf } from '../../../../src/lab/index.ts';
import { kinds } from './databases.ts';

const all = kinds();
afterAll(() => Promise.all(all.map(({ leave }) => leave())));

const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'class');

const json = { method: 'POST', headers: { 'content-type': 'application/json' } };

/** A class server, started as by the command. */
class Running {
  readonly #server: Server;
  readonly #database: Database;

  constructor(database: Database, behindProxy = false) {
    this.#database = database;
    const classes = new Classes(database);
    const { handle } = createClassServer({
      classes,
      watchers: new Watchers(classes, database),
      address: () => 'http://192.168.0.7:4321',
      behindProxy,
    });
    this.#server = createServer((request, response) => {
      if (!handle(request, response)) response.writeHead(404).end();
    });
  }

  async start(): Promise<this> {
    await new Promise<void>((done) => this.#server.listen(0, '127.0.0.1', done));
    return this;
  }

  get origin(): string {
    return `http://127.0.0.1:${(this.#server.address() as AddressInfo).port}`;
  }

  fetch(name: string, init: RequestInit = {}): Promise<Response> {
    return fetch(`${this.origin}/class/${name}`, init);
  }

  async post<T>(name: string, body: object, headers: Record<string, string> = {}): Promise<T> {
    const response = await this.fetch(name, {
      method: 'POST',
      body: JSON.stringify(body),
      headers: { 'content-type': 'application/json', ...headers },
    });
    const answer = (await response.json()) as T & { error?: string };
    if (answer.error) throw new Error(`${response.status} ${answer.error}`);
    return answer;
  }

  /** The messages of a stream, one after another. */
  async *stream(name: string, body: object): AsyncGenerator {
    const response = await this.fetch(`${name}/stream`, { ...json, body: JSON.stringify(body) });
    expect(response.headers.get('content-type')).toBe('text/event-stream');
    let text = '';
    for await (const part of response.body!.pipeThrough(new TextDecoderStream())) {
      text += part;
      const events = text.split('\n\n');
      text = events.pop() ?? '';
      for (const event of events) {
        if (event.startsWith('event: ended')) yield 'ended';
        else if (event.startsWith('data: ')) yield JSON.parse(event.slice(6));
      }
    }
  }

  async stop(): Promise<void> {
    this.#server.closeAllConnections();
    await new Promise((done) => this.#server.close(done));
    await this.#database.close();
  }
}

const next = async <T>(stream: AsyncGenerator): Promise<T> => (await stream.next()).value as T;

describe.each(all)('the class server on $name', ({ name, open, empty }) => {
  let server: Running;
  let other: Running;
  beforeEach(async () => {
    await empty();
    server = await new Running(await open()).start();
    // A second server on the same database: only PostgreSQL notifies it of changes by the first one.
    other = name === 'PostgreSQL' ? await new Running(await open()).start() : server;
  });
  afterEach(async () => {
    await server.stop();
    if (other !== server) await other.stop();
  });

  test('keeps the first hand-in for each incident of the class’s shift, apart from the live lab', async () => {
    const teacher = await server.post<{ code: string; key: string }>('create', {});
    const shift = '1-easy-2-7';
    await expect(server.post('act', { ...teacher, deed: { type: 'shift', shift: '7' } })).rejects.toThrow('400');
    await server.post('act', { ...teacher, deed: { type: 'shift', shift } });
    const { id, token, actions } = await server.post<JoinAnswer>('join', { code: teacher.code, name: 'Ada' });
    expect(actions).toMatchObject([{ deed: { type: 'shift', shift } }]);

    const claim = { shift, index: 0, outcome: 'gaveUp', seconds: 12 };
    const handIn = (more: object) => server.post('hand-in', { token, ...claim, header, lines: 'first', ...more });
    await handIn({});
    await handIn({ outcome: 'resolved', lines: 'again' });
    await expect(handIn({ shift: '1-easy-2-8' })).rejects.toThrow('409 shift over');
    const standing = {
      lesson: 'incident',
      step: 'resolve',
      solved: [],
      hints: 0,
      shift: { id: shift, index: 1, seconds: 10 },
    };
    const lab = { batch: 1, lab: 1, header, first: 0, count: 1, since: 0, now: 5, lines: 'live' };
    await server.post('save', { token, heard: 1, ...lab, standing, hand: false, agreed: false });
    await handIn({ index: 1, lines: 'second' });

    const [row] = (await other.post<BoardNews>('board', teacher)).rows;
    expect(row).toMatchObject({ standing, lab: 1 });
    expect(row!.records.flatMap((record) => record.handIn ?? [])).toEqual([claim, { ...claim, index: 1 }]);
    const fetchLab = (index: number, as = teacher) => other.post('handed-in', { ...as, learner: id, shift, index });
    expect([await fetchLab(0), await fetchLab(1)]).toEqual([
      { header, lines: 'first' },
      { header, lines: 'second' },
    ]);
    expect(await server.post('lab', { ...teacher, learner: id, from: 0 })).toMatchObject({
      parts: [{ lines: 'live' }],
    });
    await expect(fetchLab(0, { ...teacher, key: token })).rejects.toThrow('403');
    await expect(fetchLab(0, await server.post('create', {}))).rejects.toThrow('410');

    // A page that repeats a hand-in after the end of the shift learns that it has arrived.
    await server.post('act', { ...teacher, deed: { type: 'shift', shift: null } });
    await handIn({});
    await expect(handIn({ index: 2 })).rejects.toThrow('409 shift over');
  });

  test('sends news of learners to the board, and the teacher’s actions to learners, also through another server', async () => {
    const { code, key } = await server.post<{ code: string; key: string }>('create', { lesson: 'jobs' });
    const board = other.stream('board', { code, key });
    expect(await next<BoardNews>(board)).toMatchObject({ rows: [], doorOpen: true });
    const joined = await server.post<JoinAnswer>('join', { code, name: 'Ada' });
    expect(joined).toMatchObject({ name: 'Ada', settings: { lesson: 'jobs', keepDays: 7 }, actions: [], last: 0 });
    expect(await next<BoardNews>(board)).toMatchObject({ rows: [{ id: joined.id, name: 'Ada', inputs: 0 }] });

    const { token } = joined;
    const actions = server.stream('actions', { token, heard: '0' });
    const news = next(actions);
    await other.post('act', { code, key, deed: { type: 'hint', text: '<b>Look</b>' } });
    expect(await news).toEqual([{ n: 1, deed: { type: 'hint', text: '<b>Look</b>' } }]);

    const batch = {
      batch: 1,
      lab: 1,
      header,
      first: 0,
      count: 0,
      since: 0,
      now: 5,
      lines: '',
      hand: true,
      agreed: false,
    };
    expect(await next<BoardNews>(board)).toMatchObject({ rows: [], lasting: [] });
    expect(await server.post('save', { token, heard: 1, ...batch })).toEqual({ batch: 1, actions: [] });
    expect(await next<BoardNews>(board)).toMatchObject({ rows: [{ hand: true, lab: 1 }] });

    // A teacher with two boards sees the actions that are in effect on both.
    await server.post('act', { code, key, deed: { type: 'pause', paused: true } });
    expect(await next(actions)).toMatchObject([{ n: 2 }]);
    expect(await next<BoardNews>(board)).toMatchObject({ lasting: [{ type: 'pause', paused: true }] });

    await server.post('delete', { code, key });
    expect(await next(actions)).toBe('ended');
    expect(await next(board)).toBe('ended');
    await expect(server.post('save', { token, heard: 1, ...batch })).rejects.toThrow('410 no such learner');
  });

  test('leads other devices from its address to the page for joining, in their language', async () => {
    const proxied = await new Running(await open(), true).start();
    const leadsTo = async (path: string, from: string, language: string): Promise<string | null> => {
      const headers = { 'accept-language': language, 'x-forwarded-for': from };
      return (await fetch(proxied.origin + path, { headers, redirect: 'manual' })).headers.get('location');
    };
    expect(await leadsTo('/', '192.168.0.23', 'ko-KR,ko;q=0.9')).toBe('ko/join/');
    expect(await leadsTo('/join', '127.0.0.1', 'de')).toBe('en/join/');
    expect(await leadsTo('/', '127.0.0.1', 'ko')).toBeNull();
    await proxied.stop();
  });

  test('accepts posts only from its own pages, and refuses invalid ones', async () => {
    const settings = { lesson: 'jobs' };
    const own = { origin: server.origin };
    const { code, key } = await server.post<{ code: string; key: string }>('create', settings, own);
    await expect(server.post('create', settings, { origin: 'https://example.com' })).rejects.toThrow('403 other host');
    await expect(server.post('create', settings, { origin: 'null' })).rejects.toThrow('403 not allowed');
    // As nginx passes it on with `proxy_set_header X-Forwarded-Host $host`, through two proxies.
    const proxied = { origin: 'https://class.example:8443', 'x-forwarded-host': 'class.example, inner.example' };
    expect(await server.post('create', settings, proxied)).toHaveProperty('code');
    const form = { 'content-type': 'application/x-www-form-urlencoded' };
    await expect(server.post('create', settings, form)).rejects.toThrow('400 not understood');
    await expect(server.post('create', { lesson: '../x' })).rejects.toThrow('400 not understood');
    await expect(server.post('constructor', {})).rejects.toThrow('404 not understood');
    await expect(server.post('create', { lesson: 'x'.repeat(2_000_000) })).rejects.toThrow('413 too large');
    const invalid = [{ type: 'fault', input: { type: 'mark', name: 'x' } }, { type: 'pause' }, 'pause', null];
    for (const action of invalid)
      await expect(server.post('act', { code, key, deed: action })).rejects.toThrow('400 not understood');
    await expect(server.post('board/stream', { code, key: 'x' })).rejects.toThrow('403');
    expect(await (await server.fetch('')).json()).toEqual({
      swarmbox: 'class',
      version: 2,
      maxDays: 366,
      now: expect.any(Number),
      address: 'http://192.168.0.7:4321',
    });
  });
});
