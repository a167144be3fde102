import { createEngine, createRegistry, type Engine } from '../../../../src/emulator/engine/index.ts';
import { createHost, type Host, type ImageDefinition, type Program } from '../../../../src/emulator/host/index.ts';
import { Fabric } from '../../../../src/emulator/net/index.ts';
import {
  Chance,
  Clock,
  run,
  second,
  wait,
  type Co,
  type Micros,
  type Source,
} from '../../../../src/emulator/sim/index.ts';

export const START = Date.UTC(2026, 10, 22, 10, 0, 0) * 1000;

/** Ends with status 0 on SIGTERM and SIGQUIT. */
const polite: Program = function* (self) {
  yield* self.print('ready\n');
  return yield* wait<number>((resume) => {
    for (const signal of ['SIGTERM', 'SIGQUIT'] as const) self.trap(signal, () => resume.value(0));
    return undefined;
  });
};

/** `sleep N`: as pid 1, it ignores SIGTERM. */
const sleeper: Program = function* (self) {
  const seconds = Number(self.argv[1]);
  if (!(seconds >= 0)) return 1;
  yield* self.sleep(seconds * second);
  return 0;
};

/** `exit N`. */
const exiter: Program = function* (self) {
  return Number(self.argv[1]);
};

/** `echo WORDS`, and to standard error with `-e`. */
const echo: Program = function* (self) {
  if (self.argv[1] === '-e') yield* self.printError(`${self.argv.slice(2).join(' ')}\n`);
  else yield* self.print(`${self.argv.slice(1).join(' ')}\n`);
  return 0;
};

/** `append FILE TEXT`. */
const append: Program = function* (self) {
  const file = yield* self.open(self.argv[1] as string, 'a');
  yield* file.write(`${self.argv[2] ?? ''}\n`);
  return 0;
};

/** `cat` copies its input, `cat FILE` a file. */
const cat: Program = function* (self) {
  const [, path] = self.argv;
  if (path) {
    yield* self.print(self.space.files.readFile(path));
    return 0;
  }
  for (;;) {
    const text = yield* self.stdin.read();
    if (text === '') return 0;
    yield* self.print(text);
  }
};

/** `healthy`: succeeds unless /sick exists. */
const healthy: Program = function* (self) {
  return self.space.files.exists('/sick') ? 1 : 0;
};

/** `serve WORD` answers on port 80 with the word (or the host name) and the client's address. */
const serve: Program = function* (self) {
  self.serve(80, function* (_request, from) {
    return { status: 200, headers: {}, body: `${self.argv[1] ?? self.space.hostname} to ${from}\n` };
  });
  return yield* polite(self);
};

const files = {
  '/bin/polite': polite,
  '/bin/serve': serve,
  '/bin/sleep': sleeper,
  '/bin/exit': exiter,
  '/bin/echo': echo,
  '/bin/append': append,
  '/bin/cat': cat,
  '/bin/healthy': healthy,
  '/data/seed': 'from the image\n',
  '/etc/passwd': 'root:x:0:0:root:/root:/bin/sh\nnobody:x:65534:65534:nobody:/:/bin/false\n',
};

const web = (tags: string[], extra: Partial<ImageDefinition['config']> = {}): ImageDefinition => ({
  repository: 'web',
  tags,
  config: { Cmd: ['polite'], Env: ['VERSION=1'], ExposedPorts: ['80/tcp'], StopSignal: 'SIGQUIT', ...extra },
  files: () => files,
  layers: [
    { size: 1_000_000, createdBy: 'base' },
    { size: 5_000, createdBy: tags[0] as string },
  ],
});

export const images: readonly ImageDefinition[] = [
  web(['1.0', 'latest']),
  web(['1.1']),
  web(['probed'], { Healthcheck: { Test: ['CMD', 'healthy'], Interval: 1e9, Retries: 2 } }),
  { repository: 'tool', tags: ['latest'], config: { Cmd: ['sleep', '1000'] }, files: () => files },
];

export interface Reply {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  // The tests read answers of many types, each of which knows its own.
  // oxlint-disable-next-line typescript/no-explicit-any
  readonly body: any;
  readonly stream: Source<unknown> | undefined;
}

/** Machines with engines on one network, controlled by the test. */
export class Bench {
  readonly clock = new Clock(START);
  readonly fabric = new Fabric(this.clock);
  readonly hosts: Host[] = [];
  readonly engines: Engine[] = [];

  /** Creates a bench with the engines' routes loaded, so that the test itself need not await an import. */
  static async open(count = 1, cached: 'all' | readonly string[] = 'all'): Promise<Bench> {
    const bench = new Bench(count, cached);
    for (const host of bench.hosts)
      for (const path of '_ping version info events system swarm nodes services tasks secrets configs containers exec images distribution networks volumes'.split(
        ' ',
      )) {
        const handler = host.sockets.get('/var/run/docker.sock');
        if (handler) await bench.#load(handler({ method: 'GET', target: `/${path}`, headers: {} }, ''));
      }
    return bench;
  }

  /** Runs a coroutine that waits only for imports, until it ends. */
  async #load(work: Co<unknown>): Promise<void> {
    let done = false;
    run(this.clock, work, () => (done = true));
    while (!done) {
      this.clock.advance(this.clock.now);
      for (const hold of this.clock.holds) hold.resolve(await hold.start());
      this.clock.release();
    }
  }

  private constructor(count: number, cached: 'all' | readonly string[]) {
    const registry = createRegistry(images);
    for (let i = 1; i <= count; i++) {
      const name = `host${i}`;
      const options = { name, address: `10.9.0.${i}`, clock: this.clock, fabric: this.fabric };
      const host = createHost({ ...options, chance: new Chance(name) });
      this.engines.push(createEngine({ host, registry, cached }));
      this.hosts.push(host);
      host.powerOn();
    }
    this.pass(2 * second);
  }

  pass(span: Micros): void {
    this.clock.advance(this.clock.now + span);
  }

  /** Lets time pass until a condition holds, and awaits imports. */
  async settle(span: Micros, done: () => boolean): Promise<void> {
    const until = this.clock.now + span;
    while (this.clock.advance(until, done) === 'held') {
      for (const hold of this.clock.holds) hold.resolve(await hold.start());
      this.clock.release();
    }
  }

  /** Runs a coroutine until it ends, for at most two minutes. */
  run<T>(co: Co<T>): T {
    let result: { value: T } | undefined;
    let failure: unknown;
    run(this.clock, co, (outcome) => {
      if (outcome.ok) result = { value: outcome.value };
      else failure = outcome.error;
    });
    const limit = this.clock.now + 120 * second;
    while (!result && failure === undefined && this.clock.step(limit));
    if (failure !== undefined) throw failure as Error;
    if (!result) throw new Error('it did not end');
    return result.value;
  }

  /** Sends a request to the engine of a host. */
  ask(method: string, target: string, body?: unknown, options: { on?: number; input?: Source<unknown> } = {}): Reply {
    const handler = this.hosts[options.on ?? 0]?.sockets.get('/var/run/docker.sock');
    if (!handler) throw new Error('no engine');
    const input = options.input ? { input: options.input } : {};
    const { status, headers, ...rest } = this.run(handler({ method, target, headers: {}, body, ...input }, ''));
    return { status, headers, body: rest.body, stream: rest.stream };
  }

  /** Sends a request without waiting for its answer. */
  begin(method: string, target: string, body?: unknown): { reply: Reply | undefined } {
    const handler = this.hosts[0]?.sockets.get('/var/run/docker.sock');
    const begun: { reply: Reply | undefined } = { reply: undefined };
    if (!handler) throw new Error('no engine');
    run(this.clock, handler({ method, target, headers: {}, body }, ''), (outcome) => {
      if (outcome.ok) begun.reply = { body: undefined, stream: undefined, ...outcome.value };
    });
    return begun;
  }

  /** All items of a stream, until it ends. */
  all<T>(stream: Source<unknown> | undefined): T[] {
    return this.run(
      (function* (): Co<T[]> {
        const items: T[] = [];
        for (;;) {
          const item = yield* (stream as Source<T>).receive();
          if (item === undefined) return items;
          items.push(item);
        }
      })(),
    );
  }

  /** Creates and starts a container like `docker run -d`; returns its ID. */
  start(name: string, Image: string, Cmd?: string[], HostConfig: Record<string, unknown> = {}): string {
    const { body } = this.ask('POST', `/containers/create?name=${name}`, { Image, Cmd, HostConfig });
    this.ask('POST', `/containers/${body.Id}/start`);
    return body.Id as string;
  }

  state(id: string): { Status: string; ExitCode: number; Error: string; Health?: { Status: string } } {
    return this.ask('GET', `/containers/${id}/json`).body.State as ReturnType<Bench['state']>;
  }

  /** Forms a swarm of all hosts, with the first as its manager. */
  formSwarm(): void {
    this.ask('POST', '/swarm/init', { ListenAddr: '0.0.0.0:2377', AdvertiseAddr: '10.9.0.1' });
    const { JoinTokens } = this.ask('GET', '/swarm').body;
    for (let on = 1; on < this.hosts.length; on++)
      this.ask('POST', '/swarm/join', { RemoteAddrs: ['10.9.0.1:2377'], JoinToken: JoinTokens.Worker }, { on });
    this.pass(2 * second);
  }

  /** Creates a service with the client's usual fields, and waits until it has settled. */
  service(
    Name: string,
    Replicas: number,
    container: Record<string, unknown>,
    extra: Record<string, unknown> = {},
  ): string {
    const TaskTemplate = {
      ContainerSpec: { Init: false, DNSConfig: {}, ...container },
      Resources: { Limits: {}, Reservations: {} },
    };
    const reply = this.ask('POST', '/services/create', {
      Name,
      TaskTemplate,
      Mode: { Replicated: { Replicas } },
      ...extra,
    });
    this.pass(3 * second);
    return reply.body.ID as string;
  }
}
