import { second, wait, type Clock, type Co, type Micros } from '../../sim/index.ts';
import { hashes } from './hash.ts';
import { isUnemulated, notEmulated } from './unemulated.ts';
import { noInteger, wrongType, type RunCommand, type Command, type Keys, type Reply, type Server } from './values.ts';

/** The keys of one redis server, with the commands that tutorials use. */
export class RedisStore {
  readonly #clock: Clock;
  readonly #version: string;
  readonly #port: number;
  readonly #began: Micros;
  readonly #keys: Keys = new Map();
  /** Clients that wait in BLPOP or BRPOP. */
  #waiting: (() => void)[] = [];

  constructor(clock: Clock, version: string, port: number) {
    this.#clock = clock;
    this.#began = clock.now;
    this.#version = version;
    this.#port = port;
  }

  /** The content of the file on disk. */
  dump(): string {
    return JSON.stringify(
      [...this.#keys].map(([key, value]) => [key, value instanceof Map ? { hash: [...value] } : value]),
    );
  }

  restore(text: string): void {
    for (const [key, value] of JSON.parse(text) as [string, string | string[] | { hash: [string, string][] }][])
      this.#keys.set(key, typeof value === 'string' || Array.isArray(value) ? value : new Map(value.hash));
  }

  /** Runs one command; BLPOP and BRPOP wait until a list has an element. */
  *run([name = '', ...args]: readonly string[]): Co<Reply> {
    const command = name.toUpperCase();
    if (command === 'BLPOP' || command === 'BRPOP') return yield* this.#pop(command.slice(1), args);
    const entry = Object.hasOwn(commands, command) ? commands[command as keyof typeof commands] : undefined;
    if (!entry && isUnemulated(command)) return notEmulated(command);
    if (!entry) {
      const shown = args.map((arg) => `'${arg}' `).join('');
      return { error: `ERR unknown command '${name}', with args beginning with: ${shown}` };
    }
    const [least, most, act] = entry;
    if (args.length < least || args.length > most)
      return { error: `ERR wrong number of arguments for '${name.toLowerCase()}' command` };
    const reply = act(this.#keys, args, {
      version: this.#version,
      port: this.#port,
      up: this.#clock.now - this.#began,
    });
    if (command.endsWith('PUSH')) for (const wake of this.#waiting.splice(0)) wake();
    return reply;
  }

  *#pop(command: string, args: readonly string[]): Co<Reply> {
    const seconds = Number(args.at(-1));
    const deadline = seconds > 0 ? this.#clock.now + seconds * 1_000_000 : Infinity;
    for (;;) {
      for (const key of args.slice(0, -1)) {
        const found = yield* this.run([command, key]);
        if (found !== null) return typeof found === 'string' ? [key, found] : found;
      }
      if (this.#clock.now >= deadline) return null;
      yield* wait<void>((resume) => {
        const wake = (): void => resume.value();
        this.#waiting.push(wake);
        const cancel = deadline === Infinity ? undefined : this.#clock.at(deadline, wake);
        return () => {
          cancel?.();
          this.#waiting = this.#waiting.filter((each) => each !== wake);
        };
      });
    }
  }
}

const add = (keys: Keys, key: string, by: number): Reply => {
  const old = keys.get(key) ?? '0';
  if (typeof old !== 'string') return wrongType;
  if (!/^-?\d+$/.test(old)) return noInteger;
  keys.set(key, String(Number(old) + by));
  return Number(old) + by;
};

const listOf = (keys: Keys, key: string): string[] | undefined => {
  const value = keys.get(key) ?? [];
  return Array.isArray(value) ? value : undefined;
};

const push =
  (front: boolean): RunCommand =>
  (keys, [key = '', ...items]) => {
    const list = listOf(keys, key);
    if (!list) return wrongType;
    const all = front ? [...items.reverse(), ...list] : [...list, ...items];
    keys.set(key, all);
    return all.length;
  };

const pop =
  (front: boolean): RunCommand =>
  (keys, [key = '', count]) => {
    if (count !== undefined) return notEmulated('popping several elements');
    const list = listOf(keys, key);
    if (!list) return wrongType;
    const item = front ? list.shift() : list.pop();
    if (list.length === 0) keys.delete(key);
    return item ?? null;
  };

const matches = (glob: string, key: string): boolean =>
  new RegExp(
    `^${glob
      .replace(/[.+^${}()|\\]/g, '\\$&')
      .replaceAll('*', '.*')
      .replaceAll('?', '.')}$`,
  ).test(key);

/** The sections of INFO. */
const about: Readonly<Record<string, (keys: Keys, server: Server) => string>> = {
  Server: (_, { version, port, up }) =>
    `redis_version:${version}\r\nredis_mode:standalone\r\nos:Linux 6.1.0-21-amd64 x86_64\r\narch_bits:64\r\nprocess_id:1\r\ntcp_port:${port}\r\nuptime_in_seconds:${Math.floor(up / second)}\r\nuptime_in_days:${Math.floor(up / second / 86_400)}\r\n`,
  Replication: () => 'role:master\r\nconnected_slaves:0\r\n',
  Keyspace: (keys) => (keys.size > 0 ? `db0:keys=${keys.size},expires=0,avg_ttl=0\r\n` : ''),
};

const otherSections = /^(clients|memory|persistence|(command|latency|error)?stats|cpu|modules|cluster|sentinel)$/;

const commands = {
  ...hashes,
  PING: [0, 1, (_, [text]) => text ?? { ok: 'PONG' }],
  ECHO: [1, 1, (_, [text = '']) => text],
  SELECT: [1, 1, (_, [index]) => (index === '0' ? { ok: 'OK' } : notEmulated('a database other than 0'))],
  SET: [
    2,
    Infinity,
    (keys, [key = '', value = '', ...words]) => {
      const options = words.map((word) => word.toUpperCase());
      const refused = options.find((word) => /^([EP]X(AT)?|KEEPTTL|GET|IF\w+)$/.test(word));
      if (refused !== undefined) return notEmulated(`SET with ${refused}`);
      if (!/^(NX|XX|)$/.test(options.join(' '))) return { error: 'ERR syntax error' };
      if (options[0] === (keys.has(key) ? 'NX' : 'XX')) return null;
      keys.set(key, value);
      return { ok: 'OK' };
    },
  ],
  GET: [
    1,
    1,
    (keys, [key = '']) => {
      const value = keys.get(key) ?? null;
      return value === null || typeof value === 'string' ? value : wrongType;
    },
  ],
  DEL: [1, Infinity, (keys, names) => names.filter((name) => keys.delete(name)).length],
  EXISTS: [1, Infinity, (keys, names) => names.filter((name) => keys.has(name)).length],
  KEYS: [1, 1, (keys, [glob = '']) => [...keys.keys()].filter((key) => matches(glob, key))],
  DBSIZE: [0, 0, (keys) => keys.size],
  INCR: [1, 1, (keys, [key = '']) => add(keys, key, 1)],
  DECR: [1, 1, (keys, [key = '']) => add(keys, key, -1)],
  INCRBY: [2, 2, (keys, [key = '', by = '']) => (/^-?\d+$/.test(by) ? add(keys, key, Number(by)) : noInteger)],
  LPUSH: [2, Infinity, push(true)],
  RPUSH: [2, Infinity, push(false)],
  LPOP: [1, 2, pop(true)],
  RPOP: [1, 2, pop(false)],
  LLEN: [1, 1, (keys, [key = '']) => listOf(keys, key)?.length ?? wrongType],
  LRANGE: [
    3,
    3,
    (keys, [key = '', from, to]) => {
      const list = listOf(keys, key);
      const end = Number(to);
      return list?.slice(Number(from), end < 0 ? list.length + end + 1 : end + 1) ?? wrongType;
    },
  ],
  FLUSHALL: [
    0,
    1,
    (keys) => {
      keys.clear();
      return { ok: 'OK' };
    },
  ],
  INFO: [
    0,
    Infinity,
    (keys, sections, server) => {
      const wanted = sections.map((name) => name.toLowerCase());
      const refused = wanted.find((name) => otherSections.test(name));
      if (refused !== undefined) return notEmulated(`INFO ${refused}`);
      const isAll = wanted.length === 0 || wanted.some((name) => /^(all|default|everything)$/.test(name));
      return Object.entries(about)
        .filter(([name]) => isAll || wanted.includes(name.toLowerCase()))
        .map(([name, text]) => `# ${name}\r\n${text(keys, server)}`)
        .join('\r\n');
    },
  ],
} as const satisfies Readonly<Record<string, Command>>;
