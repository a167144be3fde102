import type { Process, Program } from '../../host/index.ts';
import type { HttpRequest } from '../../net/index.ts';
import { untilSignal } from '../shared/daemon.ts';
import { accessTime } from '../shared/dates.ts';
import { askRedis } from '../redis/client.ts';

/* Small servers whose answers contain their host's name: tutorials use them behind a load balancer. */

const addressOf = (self: Process): string =>
  [...self.space.interfaces.values()].map(({ address }) => address.replace(/\/.*/, '')).at(-1) ?? '127.0.0.1';

const greeter = (
  port: number,
  text: (self: Process, request: HttpRequest) => string,
  type = 'text/html; charset=utf-8',
): Program =>
  function* (self) {
    self.serve(port, function* (request) {
      return { status: 200, headers: { 'content-type': type }, body: text(self, request) };
    });
    yield* untilSignal(self);
    return 0;
  };

export const helloWorld = greeter(
  80,
  (self) => `<html>
<head>
	<title>Hello world!</title>
</head>
<body>
	<h1>Hello ${self.env.get('NAME') ?? 'world'}!</h1>
	<h3>My hostname is ${self.space.hostname}</h3>
</body>
</html>
`,
);

const facts = (self: Process, { target }: HttpRequest): [string, string][] => [
  ['Server address', `${addressOf(self)}:80`],
  ['Server name', self.space.hostname],
  ['Date', accessTime(self.clock.now)],
  ['URI', target],
];

export const nginxHello = greeter(
  80,
  (self, request) => `<!DOCTYPE html>
<html>
<head>
<title>Hello World</title>
</head>
<body>
<div class="info">
${facts(self, request)
  .map(([name, value]) => `<p><span>${name}:</span> <span>${value}</span></p>\n`)
  .join('')}</div>
</body>
</html>
`,
);

export const nginxPlain = greeter(
  80,
  (self, request) =>
    facts(self, request)
      .map(([name, value]) => `${name}: ${value}\n`)
      .join(''),
  'text/plain',
);

export const hello8000 = greeter(8000, () => '<pre>\nHello World\n</pre>\n');

export const whoami8000 = greeter(8000, (self) => `I'm ${self.space.hostname}\n`, 'text/plain; charset=utf-8');

/** Katacoda's server, in both versions. */
export const katacoda = greeter(80, (self) => `<h1>This request was processed by host: ${self.space.hostname}</h1>\n`);
export const katacodaV2 = greeter(
  80,
  (self) => `<h1>New Release! Now v2! This request was processed by host: ${self.space.hostname}</h1>\n`,
);

/** The server of subicura's guide to Docker Swarm, in both versions. */
export const whoami4567 = greeter(4567, (self) => self.space.hostname);
export const whoami4567V2 = greeter(4567, (self) => `v2 - ${self.space.hostname}`);

/** Answers with the content of its secret. */
export const secret4567 = greeter(4567, (self) => self.space.files.readFile(self.env.get('SECRET_PATH') ?? ''));

/** Counts the requests of each container in redis. */
export const counter4567: Program = function* (self) {
  const redis = (...command: string[]): ReturnType<typeof askRedis> =>
    askRedis(self, self.env.get('REDIS_HOST') ?? '127.0.0.1', 6379, command);
  self.serve(4567, function* () {
    yield* redis('INCR', self.space.hostname);
    const keys = yield* redis('KEYS', '*');
    const lines: string[] = [];
    for (const key of Array.isArray(keys) ? keys.map(String) : []) {
      const count = yield* redis('GET', key);
      lines.push(`${key} > ${typeof count === 'string' ? count : ''}`);
    }
    return { status: 200, headers: { 'content-type': 'text/html;charset=utf-8' }, body: lines.join('\n') };
  });
  yield* untilSignal(self);
  return 0;
};

export const webapp = greeter(5000, (self) => `Hello ${self.env.get('PROVIDER') ?? 'world'}!`);

/** `http-echo -text=…`; without a text it refuses to start. */
export const httpEcho: Program = function* (self) {
  const words = self.argv.slice(1);
  const valueOf = (name: string): string | undefined => {
    const at = words.findIndex((word) => new RegExp(`^--?${name}(=|$)`).test(word));
    return at < 0 ? undefined : words[at]?.includes('=') ? words[at].replace(/^[^=]*=/, '') : words[at + 1];
  };
  const text = valueOf('text') ?? self.env.get('ECHO_TEXT');
  if (text === undefined) {
    yield* self.printError('Missing -text option!\n');
    return 127;
  }
  const port = Number(/\d+$/.exec(valueOf('listen') ?? ':5678')?.[0]);
  yield* self.printError(`[INFO] server is listening on :${port}\n`);
  return yield* greeter(port, () => `${text}\n`, 'text/plain; charset=utf-8')(self);
};
