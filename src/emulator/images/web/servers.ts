import type { Process, Program, Signal } from '../../host/index.ts';
import type { HttpHandler } from '../../net/index.ts';
import { program, readOptions } from '../../programs/shared/options.ts';
import { untilSignal } from '../shared/daemon.ts';
import { isPlaceholder } from '../shared/placeholders.ts';
import { orTaken } from '../shared/port-taken.ts';
import { isReadOnly } from '../shared/read-only.ts';

/* Small web servers; loaded when the first one runs. */

/** A server that answers every path with the same text. */
function serving(
  port: number,
  text: (self: Process, ...request: Parameters<HttpHandler>) => string,
  greeting = '',
  type = 'text/html',
  stop: readonly Signal[] = ['SIGTERM', 'SIGINT', 'SIGQUIT'],
): Program {
  return function* (self) {
    self.serve(port, function* (request, from) {
      return { status: 200, headers: { 'content-type': type }, body: text(self, request, from) };
    });
    if (greeting) yield* self.printError(greeting);
    yield* untilSignal(self, stop);
    return 0;
  };
}

const unnamed =
  "AH00558: httpd: Could not reliably determine the server's fully qualified domain name. Set the 'ServerName' directive globally to suppress this message\n";

const server = orTaken(
  serving(80, () => '<html><body><h1>It works!</h1></body></html>\n', unnamed, 'text/html', ['SIGTERM', 'SIGWINCH']),
  (port) =>
    `${unnamed}(98)Address already in use: AH00072: make_sock: could not bind to address 0.0.0.0:${port}\nno listening sockets available, shutting down\nAH00015: Unable to open logs\n`,
);

const startHttpd: Program = function* (self) {
  const pid = '/usr/local/apache2/logs/httpd.pid';
  if (!isReadOnly(self, pid)) return yield* server(self);
  yield* self.printError(
    `${unnamed}(30)Read-only file system: AH00099: could not create ${pid}\nAH00100: httpd: could not log pid to file ${pid}\n`,
  );
  return 1;
};

/** The start script and the `httpd` command. */
export const httpd = program(function* (self) {
  // It always stays in the foreground, and reads no configuration that could test a name.
  const { has } = yield* readOptions(self, 'v|version', { inert: 'D=' });
  if (!has('v')) return yield* startHttpd(self);
  yield* self.print('Server version: Apache/2.4.65 (Unix)\n');
  return 0;
});

export const hostname = serving(80, (self) => `<p>Hello,  my name is ${self.space.hostname}</p>`);

/** The request's headers, as the client sent them. */
const headersOf = ({ headers }: Parameters<HttpHandler>[0]): string =>
  Object.entries(headers)
    .map(([name, value]) => `${name.replace(/(^|-)[a-z]/g, (letter) => letter.toUpperCase())}: ${value}\n`)
    .join('');

const whoamiFlags: Readonly<Record<string, string>> = {
  cacert: 'string',
  cert: 'string',
  key: 'string',
  name: 'string',
  port: 'string',
  verbose: '',
};

/** Parses a command line as Go's `flag` package does. Returns its error if the line is invalid. */
function goFlags(words: readonly string[], types: typeof whoamiFlags): Map<string, string> | string {
  const flags = new Map<string, string>();
  const rest = [...words];
  for (let word = rest.shift(); word !== undefined && /^-(?!-?$)/.test(word); word = rest.shift()) {
    const [, name = '', given] = /^--?([^=]*)(?:=(.*))?$/s.exec(word) ?? [];
    if (!Object.hasOwn(types, name)) return `flag provided but not defined: -${name}`;
    const value = given ?? (types[name] === '' ? 'true' : rest.shift());
    if (value === undefined) return `flag needs an argument: -${name}`;
    flags.set(name, value);
  }
  return flags;
}

export const whoami: Program = function* (self) {
  const flags = goFlags(self.argv.slice(1), whoamiFlags);
  if (typeof flags === 'string') {
    const usage = Object.entries(whoamiFlags).map(([name, type]) => `  -${`${name} ${type}`.trim()}\n`);
    yield* self.printError(`${flags}\nUsage of ${self.argv[0] ?? ''}:\n${usage.join('')}`);
    return 2;
  }
  const name = flags.get('name') ?? self.env.get('WHOAMI_NAME');
  const port = flags.get('port') ?? self.env.get('WHOAMI_PORT_NUMBER') ?? '';
  const isDefault = port === '' || isPlaceholder(port);
  if (!isDefault && (!/^\d+$/.test(port) || Number(port) > 65_535)) {
    yield* self.printError(`listen tcp: address ${port}: invalid port\n`);
    return 1;
  }
  const ignored = [...flags.keys()].filter((flag) => flag !== 'name' && flag !== 'port');
  return yield* serving(
    isDefault ? 80 : Number(port),
    (_, request, from) => {
      const addresses = [...self.space.interfaces.values()].map(
        ({ address }) => `IP: ${address.replace(/\/.*/, '')}\n`,
      );
      return `${name ? `Name: ${name}\n` : ''}Hostname: ${self.space.hostname}\nIP: 127.0.0.1\nIP: ::1\n${addresses.join('')}RemoteAddr: ${from}:${self.chance.between('port', 'client', 32_768, 60_999)}\n${request.method} ${request.target} HTTP/1.1\n${headersOf(request)}\n`;
    },
    ignored.map((flag) => `whoami: -${flag} is not emulated by Swarmbox and has no effect\n`).join(''),
    'text/plain; charset=utf-8',
  )(self);
};
