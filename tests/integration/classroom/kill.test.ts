import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, describe, expect, test } from 'vitest';
import { missing } from '../../support/missing.ts';
import { connectToClass } from '../../../src/features/classroom/model/server-connection.ts';
import type { JoinAnswer, SentLab } from '../../../src/features/classroom/model/protocol.ts';
import { Sender } from '../../../src/features/classroom/model/sender.ts';
import { headerOf, topologyOf, type ScriptLine } from '../../../src/lab/index.ts';
import { linesFromText } from '../../../src/sharing/index.ts';
import { hasPostgres, Postgres } from './postgres.ts';

/* Servers and databases end without warning while learners type: no input that was acknowledged may be lost. */

const folder = mkdtempSync(join(tmpdir(), 'class-kill-'));
afterAll(() => rmSync(folder, { recursive: true, force: true, maxRetries: 5 }));

const header = headerOf(topologyOf({ nodes: 1, managers: 1, swarm: false }), 'kill');
const learnerCount = 20;

/** Milliseconds between two kills: the same ones in every run. */
const moments = (count: number): number[] => Array.from({ length: count }, (_, i) => 100 + ((i * 7919) % 400));

class ServerProcess {
  readonly #database: string;
  #process: ChildProcess | undefined;
  origin = '';

  constructor(database: string) {
    this.#database = database;
  }

  async start(): Promise<void> {
    const script = new URL('../../../bench/class-server.ts', import.meta.url);
    this.#process = fork(script, ['class', this.#database], { execArgv: [], stdio: 'inherit' });
    const [{ port }] = (await once(this.#process, 'message')) as [{ port: number }];
    this.origin = `http://127.0.0.1:${port}/`;
  }

  async kill(): Promise<void> {
    const ended = once(this.#process!, 'exit');
    this.#process!.kill('SIGKILL');
    await ended;
  }
}

/** A learner who types ten keys a second, and counts the keys that the server has acknowledged. */
class TypingLearner {
  readonly #lines: ScriptLine[] = [];
  readonly #sender: Sender;
  readonly id: string;
  #keysLeft = Infinity;

  constructor({ id, token }: JoinAnswer, server: ServerProcess) {
    this.id = id;
    this.#sender = new Sender({
      token,
      heard: 0,
      post: (name, body) => connectToClass(server.origin).post(name, body),
      state: () => ({
        ...{ lab: 1, header, standing: undefined, hand: false, agreed: false },
        lines: this.#lines,
        now: this.#lines.at(-1)?.at ?? header.start,
      }),
      onActions: () => undefined,
      onEnded: () => expect.unreachable('the learner is gone'),
    });
  }

  async type(): Promise<void> {
    while (this.#keysLeft-- > 0) {
      const seq = this.#lines.length;
      const input = { type: 'terminal.input', terminal: 'a', data: String(seq % 10) } as const;
      this.#lines.push({ at: header.start + (seq + 1) * 100_000, seq, input });
      void this.#sender.send();
      await sleep(100);
    }
  }

  stopAfter(keys: number): void {
    this.#keysLeft = keys;
  }

  /** Returns all lines once the server has them. */
  async finish(): Promise<readonly ScriptLine[]> {
    while (!this.#sender.isUpToDate) if (!(await this.#sender.send())) await sleep(50);
    return this.#lines;
  }
}

async function typeThrough(database: string, kill: (server: ServerProcess) => Promise<void>): Promise<void> {
  const server = new ServerProcess(database);
  await server.start();
  const post = <T>(name: string, body: object): Promise<T> => connectToClass(server.origin).post(name, body);
  const teacher = await post<{ code: string; key: string }>('create', { lesson: 'jobs' });
  const typists: TypingLearner[] = [];
  for (let i = 0; i < learnerCount; i++)
    typists.push(new TypingLearner(await post<JoinAnswer>('join', { code: teacher.code }), server));
  const typing = typists.map((typist) => typist.type());
  await kill(server);
  // The server has to take new input after the last restart, however quick that was.
  for (const typist of typists) typist.stopAfter(5);
  await Promise.all(typing);
  for (const typist of typists) {
    const typed = await typist.finish();
    const { parts } = await post<SentLab>('lab', { ...teacher, learner: typist.id, from: 0 });
    expect(parts.flatMap(({ lines, since, first }) => linesFromText(lines, since, first))).toEqual(typed);
    expect(typed.length).toBeGreaterThan(5);
  }
  await server.kill();
}

describe.each([
  { kills: 5, tags: 'slow' },
  { kills: 50, tags: 'full' },
])('with up to $kills kills', ({ kills, tags }) => {
  // On a busy machine, a server starts slowly.
  const options = { tags, timeout: 300_000 + kills * 30_000 };

  test('a class server loses nothing', options, async () => {
    await typeThrough(join(folder, `${kills}.db`), async (server) => {
      for (const moment of moments(kills)) {
        await sleep(moment);
        await server.kill();
        await server.start();
      }
    });
  });

  test('PostgreSQL loses nothing, and the server goes on', options, async ({ skip }) => {
    if (!hasPostgres()) skip(missing('PostgreSQL', 'a database that is killed'));
    const postgres = new Postgres();
    await postgres.start();
    try {
      await typeThrough(postgres.url, async () => {
        for (const moment of moments(Math.ceil(kills / 5))) {
          await sleep(moment);
          await postgres.kill();
          await postgres.start();
        }
      });
    } finally {
      await postgres.leave();
    }
  });
});
