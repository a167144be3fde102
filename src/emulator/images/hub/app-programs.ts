import {
  Errno,
  type HttpRequest,
  type HttpResponse,
  type OwnAnswer,
  type OwnImage,
  type Process,
  type Signal,
} from '../../host/index.ts';
import type { HttpHandler } from '../../net/index.ts';
import { selfSigned } from '../../programs/openssl/self-signed.ts';
import { rfc3339, second, within, type Co } from '../../sim/index.ts';
import { answerAbout, baseOf, questionIn } from '../shared/about.ts';
import { misplacedOption } from '../shared/docker-options.ts';
import { execRest, untilSignal } from '../shared/daemon.ts';
import { clockTime, dateOf, millis } from '../shared/dates.ts';
import { claimMemory } from '../shared/memory.ts';
import { answers } from './answers.ts';
import { isTool } from './clients.ts';
import { STAND_IN, type Facts } from './facts.ts';
import type { Ports } from './ports.ts';
import { probe, refuse } from './probe.ts';
import { callerOf, isOfFirst, isOneOff, isPreparing } from './purpose.ts';

/*
 * The programs of images of which only the start is emulated, and of unknown images. They are loaded when the first one
 * runs.
 */

/** An image whose programs are not emulated, as its main program and those beside it need to know it. */
export interface App {
  readonly name: string;
  readonly version: string;
  readonly ports: Ports;
  /** Its log as it starts; see logs.ts. */
  readonly log: string;
  /** Exit status after the stop signal. */
  readonly exit: number;
  readonly stop: Signal;
  /** Number of the entrypoint's words: what follows may be another command to run. */
  readonly lead: number;
  /** Its own entrypoint and command. */
  readonly usual: readonly string[];
  /** Status with which its own command ends at once without a terminal. */
  readonly ends: number | undefined;
  readonly needs: NonNullable<Facts['needs']>;
  /** The image's configuration is not known either. */
  readonly isStandIn: boolean;
  /** The command of the container's health check; '' if it has none, and undefined if that isn't known. */
  readonly healthCheck: string | undefined;
  /** The container belongs to no service and has no health check, so it may be meant for a single command. */
  readonly isByHand: boolean;
  /** What the lab's maker says of it. */
  readonly own: OwnImage;
}

/** Fills in the version, the host's name and the time. */
function filled(self: Process, text: string, version = ''): string {
  const { now } = self.clock;
  const values: Readonly<Record<string, string>> = {
    version,
    host: self.space.hostname,
    rfc3339: rfc3339(now),
    date: dateOf(now),
    slashed: dateOf(now, '/'),
    time: clockTime(now),
    ms: millis(now),
    unix: String(Math.floor(now / second)),
  };
  return text.replace(/\{(\w+)\}/g, (whole, name: string) => values[name] ?? whole);
}

const page = ({ name, version }: App, host: string): string => `<!DOCTYPE html>
<html>
<head><title>${name}</title></head>
<body>
<h1>${name} ${version}</h1>
<p>This is a stand-in: Swarmbox emulates how ${name} starts and that it answers, not what it does.</p>
<p>Container ${host}</p>
</body>
</html>
`;

/** The answer to a health check, with the words that checks search for. */
const well = '{"status":"UP","message":"OK","healthy":true,"ok":true}\n';
const asksHealth = /\/(\w*health\w*|health-check|ready|readyz|livez?|liveness|readiness|ping|status|up)(\/\w*)?$/i;

/** The answer that the lab's maker has defined. */
function ownAnswer(self: Process, app: App, answer: OwnAnswer): HttpResponse {
  const { status = 200, type, body = '' } = typeof answer === 'string' ? { body: answer } : answer;
  const usual = /^\s*[{[]/.test(body) ? 'application/json' : /^\s*</.test(body) ? 'text/html' : 'text/plain';
  return {
    status,
    headers: { 'content-type': type ?? `${usual}; charset=utf-8` },
    body: filled(self, body, app.version),
  };
}

function answer(self: Process, app: App, { method, target, headers }: HttpRequest): HttpResponse {
  const path = target.replace(/\?.*$/, '');
  const { answers: wanted = {} } = app.own;
  const own = Object.hasOwn(wanted, path) ? wanted[path] : wanted['*'];
  if (own !== undefined) return ownAnswer(self, app, own);
  if (!app.isStandIn && (/^(PUT|PATCH|DELETE)$/.test(method) || (method === 'POST' && !asksHealth.test(path))))
    return {
      status: 501,
      headers: { 'content-type': 'text/plain; charset=utf-8' },
      body: `A ${method} request to ${app.name} is not emulated by Swarmbox.\n`,
    };
  const known = answers[app.name.split('/').pop() ?? '']?.[path] ?? (asksHealth.test(path) ? well : undefined);
  const reply = (type: string, body: string): HttpResponse => ({
    status: 200,
    headers: { 'content-type': type },
    body,
  });
  if (known === undefined) return reply('text/html; charset=utf-8', page(app, self.space.hostname));
  const text = filled(self, known, app.version).replace('{at}', headers['host'] ?? '');
  if (!/^(\/|http:)/.test(text))
    return reply(/^[{"]/.test(text) ? 'application/json' : 'text/plain; charset=utf-8', text);
  const body = `<a href="${text}">Found</a>.\n\n`;
  return { status: 302, headers: { location: text, 'content-type': 'text/html; charset=utf-8' }, body };
}

/** Listens on the app's ports. A container's later programs leave out those that are taken: the first one has them. */
function listen(self: Process, app: App): void {
  const { http, https, other, any } = app.ports;
  const handler: HttpHandler = function* (request) {
    return answer(self, app, request);
  };
  const refusing: HttpHandler = function* () {
    return { status: 400, headers: {}, body: '' };
  };
  const own = new Set<number>();
  const open = (port: number, how: HttpHandler, certificate?: string): void => {
    if (own.has(port) || (self.pid !== 1 && self.space.plug.listening.includes(port))) return;
    own.add(port);
    self.serve(port, how, certificate);
  };
  for (const port of http) open(port, handler);
  for (const port of https) open(port, handler, selfSigned(self, app.name, [self.space.hostname]));
  for (const port of other) open(port, refusing);
  // Port 0 means all other ports.
  if (any && self.pid === 1) self.serve(0, handler);
}

/** The first line in the log of a server whose real log is unknown. */
function introduction({ name, version, ports, isStandIn }: App): string {
  const numbers = [...ports.http, ...ports.https, ...ports.other].sort((a, b) => a - b);
  const where = ports.any ? 'every port' : numbers.length > 0 ? `port ${numbers.join(', ')}` : 'no port';
  const what = `${name}${version === '' ? '' : `:${version}`}`;
  return isStandIn
    ? `Swarmbox does not know the image ${what}: this stand-in takes its place and answers on ${where}.\n`
    : `Swarmbox emulates only the start of ${what}: a stand-in answers on ${where}.\n`;
}

/**
 * Whether the container satisfies a requirement: the variable `NAME` (or `NAME=value`) is set, or the file that it
 * names instead exists; for `file /path`, that the path exists.
 */
function isSet(self: Process, need: string): boolean {
  const [, path] = /^file (.*)/.exec(need) ?? [];
  if (path !== undefined) return self.space.files.exists(path) || !self.argv.includes(path);
  const [name = '', value] = need.split('=');
  const has = self.env.get(name) ?? self.env.get(`${name}_FILE`) ?? '';
  return value === undefined ? has !== '' : has.toLowerCase() === value.toLowerCase();
}

/** Whether a program of this name exists. A folder does not count. */
function isProgram(self: Process, name: string): boolean {
  try {
    return self.which(name) !== undefined;
  } catch (error) {
    if (error instanceof Errno) return false;
    throw error;
  }
}

/** Runs until a signal, as the real server does. */
function* serve(self: Process, app: App): Co<number> {
  const { name, version, log, exit, lead, stop, usual, ends, needs, own } = app;
  const command = self.argv.slice(Math.max(lead, 1));
  const isOther = command[0] !== undefined && command[0] !== usual[lead] && !command[0].startsWith('-');
  if (self.pid === 1 && isOther && isProgram(self, command[0] ?? '')) {
    self.argv = [self.argv[0] ?? name, ...command];
    return yield* execRest(self);
  }
  // The entrypoint script of a command-line tool passes options and URLs on to it: `docker run curlimages/curl -s …`.
  const tool = ends !== undefined && /entrypoint/.test(usual[0] ?? '') ? usual[lead] : undefined;
  if (self.pid === 1 && tool !== undefined && /^(-|https?:)/.test(command[0] ?? '') && isProgram(self, tool)) {
    self.argv = [self.argv[0] ?? name, tool, ...command];
    return yield* execRest(self);
  }
  if (ends !== undefined && !self.stdin.terminal && usual.join(' ') === self.argv.join(' ')) return ends;
  const [first = name] = command;
  const given = self.argv.slice(self.pid === 1 || self.argv[0] === (usual[0] ?? STAND_IN) ? lead : 0);
  if (isTool(baseOf(first)) && isOther && self.pid === 1) {
    self.argv = command;
    return yield* probe(self, app, 'user');
  }
  if (app.isByHand && isOneOff(given, usual, app.ports)) return yield* refuse(self, baseOf(given[0] ?? name), name);
  const missing = needs.find(({ anyOf }) => !anyOf.some((need) => isSet(self, need)));
  if (missing) {
    const one = missing.anyOf.length > 1 ? `one of ${missing.anyOf.join(', ')}` : missing.anyOf.join('');
    yield* self.printError(`Swarmbox: ${name} does not start without ${one} (${missing.says}).\n`);
    return missing.exit;
  }
  yield* claimMemory(self, name, version);
  const signals = ['SIGINT', 'SIGTERM', stop] as const;
  const told = (seconds: number): Co<Signal | undefined> =>
    within(self.clock, untilSignal(self, signals), seconds * second, () => undefined);
  if (own.startsIn !== undefined && (yield* told(own.startsIn)) !== undefined) return exit;
  listen(self, app);
  if (log === '') yield* self.print(introduction(app));
  else yield* (own.log === undefined ? self.stderr : self.stdout).write(`${filled(self, log, version)}\n`);
  if (own.exit) return (yield* told(own.exit.after ?? 0)) === undefined ? own.exit.status : exit;
  yield* untilSignal(self, signals);
  return exit;
}

/** The program that a command line is meant for, and its arguments. An entrypoint script passes them on. */
function commandOf(self: Process, { name, usual, lead, isStandIn }: App): readonly string[] {
  const entrypoint = usual.slice(0, lead);
  const isEntrypoint = lead > 0 && entrypoint.every((word, i) => baseOf(word) === baseOf(self.argv[i] ?? ''));
  if (!isEntrypoint && !(isStandIn && self.pid === 1)) return self.argv;
  const args = self.argv.slice(lead);
  const [first = ''] = args;
  if (/^[\w/.]/.test(first) && args.length > 1 && (first === usual[lead] || isProgram(self, first))) return args;
  const last = entrypoint.at(-1) ?? 'entrypoint';
  if (!/entrypoint|\.sh$|^-/.test(last)) return [lead === 1 ? (self.argv[0] ?? last) : name, ...args];
  const main = usual[lead];
  return [main !== undefined && !main.startsWith('-') && isProgram(self, main) ? main : name, ...args];
}

/** Runs a program of such an image: its server, a step of its start, or a client of the server. */
export function* run(self: Process, app: App): Co<number> {
  const [program = '', ...args] = commandOf(self, app);
  const name = baseOf(program);
  const question = questionIn(name, args);
  if (question) {
    // `docker run IMAGE ls --help` is meant for another program.
    const isOther = program !== self.argv[0] && program !== app.usual[app.lead] && program !== app.name;
    if (!isOther || !isProgram(self, program)) return yield* answerAbout(self, name, question, app.version);
    self.argv = [self.argv[0] ?? name, program, ...args];
    return yield* execRest(self);
  }
  if (isTool(baseOf(self.argv[0] ?? '')) || !isOfFirst(self))
    return yield* probe(self, app, callerOf(self, app.healthCheck));
  if (isPreparing(self)) {
    yield* self.printError(`Swarmbox skips a step that it can't run: ${baseOf(self.argv[0] ?? name)}\n`);
    return 0;
  }
  const misplaced = misplacedOption(args);
  if (misplaced !== undefined)
    yield* self.printError(
      `Swarmbox doesn't check this program's options, but Docker's own, such as ${misplaced}, go before the image's name.\n`,
    );
  return yield* serve(self, app);
}
