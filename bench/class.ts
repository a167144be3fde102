/*
 * `node bench/class.ts`: learners who send four inputs a second each, with ten boards watching, on a class server and in turn
 * on a bare one that only commits the same rows. Both get the same load from this process, so only their ratio means something.
 * `--seconds N` measures for another time than a minute.
 */
import { fork, type ChildProcess } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { Agent, request } from 'node:http';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { setTimeout as sleep } from 'node:timers/promises';
import { headerOf, topologyOf, type ScriptLine } from '../src/lab/index.ts';
import { linesToText } from '../src/sharing/index.ts';
import { hasPostgres, Postgres } from '../tests/integration/classroom/postgres.ts';
import type { Usage } from './class-server.ts';

const { values } = parseArgs({ options: { seconds: { type: 'string', default: '60' } } });
const seconds = Number(values.seconds);
/** The number of turns between which the servers alternate. */
const turns = 3;
const boards = 10;
const header = headerOf(topologyOf({ nodes: 3, managers: 1, swarm: true }), 'bench');
const agent = new Agent({ keepAlive: true, maxSockets: 1000 });

function post<T>(port: number, name: string, body: object): Promise<T> {
  return new Promise((done, failed) => {
    const text = JSON.stringify(body);
    const headers = { 'content-type': 'application/json', 'content-length': Buffer.byteLength(text) };
    const options = { agent, port, host: '127.0.0.1', path: `/class/${name}`, method: 'POST', headers };
    const sent = request(options, (response) => {
      let answer = '';
      response.setEncoding('utf8').on('data', (part: string) => (answer += part));
      response.on('end', () =>
        response.statusCode === 200 ? done(JSON.parse(answer) as T) : failed(new Error(`${name}: ${answer}`)),
      );
    });
    sent.on('error', failed);
    sent.end(text);
  });
}

class Server {
  readonly #process: ChildProcess;
  port = 0;

  constructor(kind: 'class' | 'bare', database: string) {
    this.#process = fork(new URL('class-server.ts', import.meta.url), [kind, database]);
  }

  async start(): Promise<this> {
    const [{ port }] = (await once(this.#process, 'message')) as [{ port: number }];
    this.port = port;
    return this;
  }

  async usage(): Promise<Usage> {
    this.#process.send('usage');
    const [usage] = (await once(this.#process, 'message')) as [Usage];
    return usage;
  }

  async stop(): Promise<void> {
    const ended = once(this.#process, 'exit');
    this.#process.disconnect();
    await ended;
  }
}

/** Four keys in one second. */
function keys(second: number): { lines: ScriptLine[]; since: number } {
  const since = header.start + second * 1_000_000;
  const lines = ['d', 'o', 'c', 'k'].map((data, i): ScriptLine => {
    return {
      at: since + (i + 1) * 240_000,
      seq: 4 * second + i,
      input: { type: 'terminal.input', terminal: 'tab:a', data },
    };
  });
  return { lines, since };
}

/** Learners in classes of fifty, and ten boards that show them. */
class SimulatedClasses {
  readonly #servers: readonly Server[];
  readonly #learners: { token: string; port: number; batch: number }[] = [];
  readonly #boards: ReturnType<typeof request>[] = [];
  errors = 0;

  constructor(servers: readonly Server[]) {
    this.#servers = servers;
  }

  #port(i: number): number {
    return this.#servers[i % this.#servers.length]!.port;
  }

  async fill(learners: number): Promise<void> {
    const classes = Math.ceil(learners / 50);
    const made: { code: string; key: string }[] = [];
    for (let i = 0; i < classes; i++) made.push(await post(this.#port(i), 'create', { lesson: 'jobs' }));
    for (let i = 0; i < learners; i++) {
      const port = this.#port(i);
      const { code } = made[i % classes]!;
      this.#learners.push({ ...(await post<{ token: string }>(port, 'join', { code })), port, batch: 0 });
    }
    for (let i = 0; i < boards; i++) {
      const { code, key } = made[i % classes]!;
      const stream = { path: '/class/board/stream', method: 'POST', headers: { 'content-type': 'application/json' } };
      const board = request({ port: this.#port(i), host: '127.0.0.1', ...stream }, (response) => response.resume());
      board.on('error', () => undefined);
      board.end(JSON.stringify({ code, key }));
      this.#boards.push(board);
    }
  }

  /** Lets all learners type for some seconds. Returns the milliseconds until each batch was acknowledged. */
  async type(time: number): Promise<number[]> {
    const waits: number[] = [];
    await Promise.all(
      this.#learners.map(async (learner, i) => {
        await sleep((1000 * i) / this.#learners.length);
        for (let second = 0; second < time; second++) {
          const began = performance.now();
          await this.#send(learner).then(
            () => waits.push(performance.now() - began),
            () => this.errors++,
          );
          await sleep(Math.max(0, 1000 - (performance.now() - began)));
        }
      }),
    );
    return waits;
  }

  async #send(learner: { token: string; port: number; batch: number }): Promise<void> {
    const { lines, since } = keys(learner.batch);
    await post(learner.port, 'save', {
      token: learner.token,
      heard: 0,
      batch: ++learner.batch,
      lab: 1,
      ...(lines[0]!.seq === 0 ? { header } : {}),
      first: lines[0]!.seq,
      count: lines.length,
      since,
      now: lines.at(-1)!.at,
      lines: linesToText(lines, since),
      standing: { lesson: 'jobs', step: 'run', solved: [], hints: 0, command: `docker ${learner.batch}` },
      hand: false,
      agreed: false,
    });
  }

  leave(): void {
    for (const board of this.#boards) board.destroy();
  }
}

const at = (share: number, times: readonly number[]): number =>
  times.toSorted((a, b) => a - b)[Math.floor(share * (times.length - 1))] ?? NaN;
const ms = (time: number): string => `${time.toFixed(1)} ms`;

/**
 * Compares a class server, or several on one database, with the bare server. Returns the computing time for a learner
 * and second.
 */
async function compare(title: string, learners: number, count: number, database: () => string): Promise<number> {
  const servers = await Promise.all(Array.from({ length: count }, () => new Server('class', database()).start()));
  const bare = await new Server('bare', database()).start();
  const [room, bareRoom] = [new SimulatedClasses(servers), new SimulatedClasses([bare])];
  await room.fill(learners);
  await bareRoom.fill(learners);
  const before = await Promise.all(servers.map((server) => server.usage()));
  const [ours, its]: [number[], number[]] = [[], []];
  for (let turn = 0; turn < turns; turn++) {
    its.push(...(await bareRoom.type(Math.ceil(seconds / turns))));
    ours.push(...(await room.type(Math.ceil(seconds / turns))));
  }
  const after = await Promise.all(servers.map((server) => server.usage()));
  room.leave();
  bareRoom.leave();
  for (const server of [...servers, bare]) await server.stop();
  const cpu = after.reduce((sum, usage, i) => sum + usage.cpu - before[i]!.cpu, 0) / ours.length;
  console.log(
    `${title}, ${learners} learners: median ${ms(at(0.5, ours))}, p99 ${ms(at(0.99, ours))}, ${(at(0.99, ours) / at(0.99, its)).toFixed(2)}× the bare server's ${ms(at(0.99, its))}; ` +
      `${room.errors + bareRoom.errors} errors, ${Math.max(...after.map(({ memory }) => memory)).toFixed(0)} MB, ${cpu.toFixed(2)} ms of computing a batch`,
  );
  return cpu;
}

const folder = mkdtempSync(join(tmpdir(), 'class-bench-'));
let file = 0;
const sqlite = (): string => join(folder, `${file++}.db`);
const few = await compare('SQLite', 50, 1, sqlite);
const many = await compare('SQLite', 500, 1, sqlite);
console.log(`a learner among 500 costs ${(many / few).toFixed(2)}× one among 50`);
if (hasPostgres()) {
  const postgres = new Postgres();
  await postgres.start();
  await compare('PostgreSQL, two servers', 500, 2, () => postgres.url);
  await postgres.leave();
} else console.log('PostgreSQL: not installed here');
rmSync(folder, { recursive: true });
agent.destroy();
