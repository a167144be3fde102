import { Errno, type Process, type Program } from '../../host/index.ts';
import { civil, second, type Co, type Micros } from '../../sim/index.ts';
import { entrypoint, untilSignal } from '../shared/daemon.ts';
import { clockTime, millis, months, padded } from '../shared/dates.ts';
import { RedisStore } from './store.ts';
import { readSettings } from './settings.ts';
import type { Reply } from './values.ts';

/* The program of the redis images; loaded when the first one runs. */

/** `1:M 02 Nov 2026 09:00:00.123 * …`, the format of redis's log; before Redis 5 without the year. */
function line(at: Micros, text: string, options: { role?: 'C' | 'M'; level?: '*' | '#'; old: boolean }): string {
  const t = civil(at);
  const date = `${padded(t.day)} ${months[t.month - 1] ?? ''}${options.old ? '' : ` ${t.year}`}`;
  return `1:${options.role ?? 'M'} ${date} ${clockTime(at)}.${millis(at)} ${options.level ?? '*'} ${text}\n`;
}

/** The answer to AUTH. */
function admit(secret: string, given: string): Reply {
  if (secret === '')
    return {
      error:
        'ERR AUTH <password> called without any password configured for the default user. Are you sure your configuration is correct?',
    };
  return given === secret ? { ok: 'OK' } : { error: 'WRONGPASS invalid username-password pair or user is disabled.' };
}

/** The options of the command line, and of the configuration file that may be its first argument. */
function* settingsOf(self: Process, version: string): Co<ReturnType<typeof readSettings>> {
  const [first = '', ...rest] = self.argv.slice(1);
  const isFile = first !== '' && !first.startsWith('-');
  const file = isFile ? yield* self.readAll(yield* self.open(first, 'r')) : '';
  const checksNames = !self.host.olderRules?.has('containers are lenient');
  return readSettings(file, isFile ? rest : self.argv.slice(1), version, checksNames);
}

/** redis-server of a version. */
export function server(version: string): Program {
  const old = version.startsWith('3.');
  return function* (self) {
    if (/^(-v|--version)$/.test(self.argv[1] ?? '')) {
      yield* self.print(`Redis server v=${version} sha=00000000:0 malloc=jemalloc-5.3.0 bits=64 build=0\n`);
      return 0;
    }
    const start = self.clock.now;
    let settings: ReturnType<typeof readSettings>;
    try {
      settings = yield* settingsOf(self, version);
    } catch (error) {
      if (!(error instanceof Errno)) throw error;
      yield* self.print(
        line(start, `Fatal error, can't open config file '${self.argv[1] ?? ''}': ${error.message}`, {
          level: '#',
          old,
        }),
      );
      return 1;
    }
    // A sentinel only has its port: it monitors no server.
    const isSentinel = self.argv[0]?.endsWith('sentinel') === true || self.argv.includes('--sentinel');
    if (typeof settings === 'string') {
      if (!isSentinel) {
        yield* self.printError(settings);
        return 1;
      }
      settings = new Map();
    }
    const port = Number(settings.get('port') ?? (isSentinel ? 26_379 : 6379));
    const primary = settings.get('replicaof') ?? settings.get('slaveof');
    if (primary !== undefined && !isSentinel) {
      yield* self.printError('redis-server: replicas are not emulated by Swarmbox; start it without --replicaof\n');
      return 1;
    }
    const secret = settings.get('requirepass') ?? '';
    if (self.space.plug.listening.includes(port)) {
      const say = (text: string): string => line(start, text, { level: '#', old });
      yield* self.print(
        say(`Warning: Could not create server TCP listening socket *:${port}: bind: Address already in use`) +
          say(`Failed listening on port ${port} (tcp), aborting.`),
      );
      return 1;
    }
    yield* self.print(
      old
        ? line(start, `Server started, Redis version ${version}`, { level: '#', old }) +
            line(start, `The server is now ready to accept connections on port ${port}`, { old })
        : line(start, 'oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo', { role: 'C', old }) +
            line(start, `Redis version=${version}, bits=64, commit=00000000, modified=0, pid=1, just started`, {
              role: 'C',
              old,
            }) +
            line(start, 'Server initialized', { old }) +
            line(start, 'Ready to accept connections tcp', { old }),
    );
    const store = new RedisStore(self.clock, version, port);
    const { files } = self.space;
    const dump = self.resolve('dump.rdb');
    // The append-only file is up to date after every command, so it survives a crash.
    const journal = settings.get('appendonly') === 'yes' ? self.resolve('appendonly.aof') : undefined;
    if (files.exists(journal ?? dump)) store.restore(files.readFile(journal ?? dump));
    self.serve(port, function* ({ method, headers, body }) {
      if (method !== 'REDIS') return { status: 400, headers: {}, body: "-ERR unknown command 'GET'\r\n" };
      const command = body as string[];
      const reply = (answer: Reply) => ({ status: 200, headers: {}, body: answer });
      if (command[0]?.toUpperCase() === 'AUTH') return reply(admit(secret, command.at(-1) ?? ''));
      if (secret !== '' && headers['auth'] !== secret) return reply({ error: 'NOAUTH Authentication required.' });
      const answer = yield* store.run(command);
      if (journal !== undefined && !/^(ping|get|info)$/i.test(command[0] ?? '')) files.writeFile(journal, store.dump());
      return reply(answer);
    });
    const signal = yield* untilSignal(self, ['SIGTERM', 'SIGINT']);
    const end = self.clock.now;
    files.writeFile(dump, store.dump());
    yield* self.print(
      `1:signal-handler (${Math.floor(end / second)}) Received ${signal} scheduling shutdown...\n` +
        line(end, 'User requested shutdown...', { level: old ? '#' : '*', old }) +
        line(end, 'Saving the final RDB snapshot before exiting.', { old }) +
        line(end, 'DB saved on disk', { old }) +
        line(end, 'Redis is now ready to exit, bye bye...', { level: '#', old }),
    );
    return 0;
  };
}

/** The entrypoint of the image, which runs the server unless another command is given. */
export const configured = (version: string): Program => entrypoint('redis-server', server(version));
