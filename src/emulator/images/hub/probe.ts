import { NetError, type Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { baseOf } from '../shared/about.ts';
import { clientNamed, type Client } from './clients.ts';
import type { Ports } from './ports.ts';

/* Runs the programs beside a server that isn't emulated. They tell whether it runs, and refuse everything else. */

/** Who runs a program: the container's health check, its start script, or a user. */
export type Caller = 'health check' | 'start script' | 'user';

/** The clients' options that take a value and only say where and how to connect. */
const connecting =
  /^(-[AaHhnPpSUudkt]|--(host(name)?|port|user(name)?|pass(word)?|dbname|database|authentication\w+|node|timeout|app|destination|endpoints|cacert|cert|key|(tls|ssl)\w+File))$/;

/** The words of a command line without its options. The values of options such as `--eval` remain. */
const operandsOf = (args: readonly string[]): string[] =>
  args.flatMap((word, i) => {
    if (connecting.test(args[i - 1] ?? '')) return [];
    return word.startsWith('-') ? (/^--(?:eval|query|execute)=(.*)/s.exec(word)?.[1] ?? []) : word;
  });

/** The value of an option, as `-h db` or `--host=db`. */
function valueOf(args: readonly string[], option: RegExp): string | undefined {
  const words = args.flatMap((word) => (word.startsWith('--') ? word.split(/=(.*)/s, 2) : word));
  const at = words.findIndex((word) => option.test(word));
  return at < 0 ? undefined : words[at + 1];
}

/** What a client is asked to do, on one line. MongoDB's shells take it from `--eval` or standard input. */
function* commandOf(self: Process, name: string): Co<string> {
  const args = self.argv.slice(1);
  let text = operandsOf(args).join(' ');
  if (/^mongo(sh)?$/.test(name)) {
    const script = valueOf(args, /^--eval$/) ?? args.find((word) => word.endsWith('.js'));
    text = script ?? (self.stdin.terminal ? 'prompt' : yield* self.readAll(self.stdin));
  }
  return text.replace(/\s+/g, ' ').replace(/^ |[ ;]+$/g, '');
}

/** The server that a client's command line names; undefined for the one in its own container. */
function remoteOf({ argv, space }: Process, client: Client | undefined): { host: string; port: number } | undefined {
  if (client?.port === undefined) return undefined;
  const inOperand = argv.map((word) => /^(?:\w+:\/\/(?:.*@)?([^/?]+)|([\w.-]+:\d+)(?:\/|$))/.exec(word)).find(Boolean);
  const address = valueOf(argv, /^(-h|-S|--host)$/) ?? inOperand?.[1] ?? inOperand?.[2] ?? 'localhost';
  const [host = '', inAddress] = address.split(/[:,]/);
  if (/^(localhost|127\.0\.0\.1|0\.0\.0\.0|)$|\//.test(host) || host === space.hostname) return undefined;
  const isPassword = /^(mongo|mysql|maria|cqlsh|click)/.test(baseOf(argv[0] ?? ''));
  return {
    host,
    port: Number(inAddress ?? valueOf(argv, isPassword ? /^(-P|--port)$/ : /^(-p|--port)$/)) || client.port,
  };
}

/** Requests the local URL in a command line, or else asks the server. Returns whether there was an answer. */
function* isAnswering(self: Process, ports: Ports, remote: ReturnType<typeof remoteOf>): Co<boolean> {
  const [, scheme, port, path = ''] =
    /(https?):\/\/(?:localhost|127\.0\.0\.1|0\.0\.0\.0)(?::(\d+))?([^\s'"`)]*)/.exec(self.argv.join(' ')) ?? [];
  try {
    if (remote) {
      (yield* self.connect(remote.host, remote.port)).close();
      return true;
    }
    if (scheme !== undefined) {
      const tls = scheme === 'https';
      const request = { method: 'GET', target: path || '/', headers: {}, ...(tls ? { tls: 'localhost' } : {}) };
      const { status } = yield* self.request(`tcp://127.0.0.1:${port ?? (tls ? 443 : 80)}`, request);
      return status > 0 && status < 400;
    }
  } catch (error) {
    if (error instanceof NetError) return false;
    throw error;
  }
  const own = [...ports.http, ...ports.https, ...ports.other];
  return ports.any || own.length === 0 || own.some((each) => self.space.plug.listening.includes(each));
}

/** Says in one line that a program's work isn't emulated. Returns its exit status. */
export function* refuse(self: Process, name: string, image: string): Co<number> {
  const why = clientNamed(name)
    ? 'this command is not emulated by Swarmbox. It can only check whether the server is running.'
    : `not emulated by Swarmbox, which only has a stand-in for ${image}.`;
  yield* self.printError(`${name}: ${why}\n`);
  return 1;
}

/** Runs a program as a liveness probe, or refuses it if it is asked for more. */
export function* probe(self: Process, image: { name: string; ports: Ports }, caller: Caller): Co<number> {
  const name = baseOf(self.argv[0] ?? '');
  const client = clientNamed(name);
  const command = yield* commandOf(self, name);
  const exact = client?.probes?.find(([pattern]) => pattern.test(command));
  const report = caller === 'user' ? undefined : client?.reports?.find(([pattern]) => pattern.test(command));
  // Of other programs we know nothing, except that a health check's program is a probe.
  const isCheck = !client && (caller === 'health check' || /health|probe/i.test(`${name} ${command}`));
  if (!exact && !report && !isCheck) return yield* refuse(self, name, image.name);

  const remote = remoteOf(self, client);
  if (!(yield* isAnswering(self, image.ports, remote))) {
    yield* self.printError(`${name}: ${remote ? `${remote.host}:${remote.port}` : image.name} does not answer\n`);
    return 1;
  }
  if (!exact) yield* self.printError(`Swarmbox doesn't run ${name}: it only checks that the server is running.\n`);
  const [, answer = ''] = exact ?? report ?? [];
  yield* self.print(
    answer.replace('{host}', remote?.host ?? self.space.hostname).replace('{port}', `${remote?.port ?? client?.port}`),
  );
  return 0;
}
