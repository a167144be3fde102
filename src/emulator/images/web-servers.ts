import type { Process, Program, Signal } from '../host/index.ts';
import type { HttpHandler } from '../net/index.ts';
import { untilSignal } from './daemon.ts';
import { orTaken } from './port-taken.ts';
import { isReadOnly } from './read-only.ts';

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
export const httpd: Program = function* (self) {
  if (!/^(-v|--version)$/.test(self.argv[1] ?? '')) return yield* startHttpd(self);
  yield* self.print('Server version: Apache/2.4.65 (Unix)\n');
  return 0;
};

export const hostname = serving(80, (self) => `<p>Hello,  my name is ${self.space.hostname}</p>`);

/** The request's headers, as the client sent them. */
const headersOf = ({ headers }: Parameters<HttpHandler>[0]): string =>
  Object.entries(headers)
    .map(([name, value]) => `${name.replace(/(^|-)[a-z]/g, (letter) => letter.toUpperCase())}: ${value}\n`)
    .join('');

export const whoami = serving(
  80,
  (self, request, from) => {
    const name = self.env.get('WHOAMI_NAME');
    const addresses = [...self.space.interfaces.values()].map(({ address }) => `IP: ${address.replace(/\/.*/, '')}\n`);
    return `${name ? `Name: ${name}\n` : ''}Hostname: ${self.space.hostname}\nIP: 127.0.0.1\nIP: ::1\n${addresses.join('')}RemoteAddr: ${from}:${self.chance.between('port', 'client', 32_768, 60_999)}\n${request.method} ${request.target} HTTP/1.1\n${headersOf(request)}\n`;
  },
  '',
  'text/plain; charset=utf-8',
);
