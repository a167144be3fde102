import { timingSafeEqual } from 'node:crypto';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import type { Plain } from '../../../lab/script/guards.ts';
import { classPath, keyCookie, protocolVersion, type ServerInfo } from '../model/protocol.ts';
import type { Classes } from './classes.ts';
import { EventStreams } from './event-streams.ts';
import type { LtiTool } from './lti/tool.ts';
import { Refused } from './refused.ts';
import { readBody } from './requests.ts';
import { routesOf } from './routes.ts';
import { hash } from './secrets.ts';
import { AttemptLimiter } from './slow-down.ts';
import type { Watcher, Watchers } from './watchers.ts';

/** Milliseconds that a closing server waits for its requests. By default, Docker kills it after ten seconds. */
const closeWithin = 8_000;

export interface ClassServer {
  /** Answers a request for the class; false where it is for something else. */
  readonly handle: (request: IncomingMessage, response: ServerResponse) => boolean;
  /** Ends the streams, answers new requests with `busy`, and waits for those that are under way. */
  readonly close: () => Promise<void>;
}

interface Options {
  readonly classes: Classes;
  readonly watchers: Watchers;
  /** The site's address for other devices in the room, as far as the server knows it. */
  readonly address: () => string | undefined;
  /** The languages of the site, the default one first. */
  readonly languages?: readonly string[];
  /** Whether a proxy in front passes on the callers' addresses. */
  readonly behindProxy: boolean;
  /** What the routes with `needsPassword` ask for. Without it, they're open to everyone. */
  readonly password?: string | undefined;
  /** Answers everything below `lti/`. */
  readonly lti?: LtiTool;
  /** Called with each error that makes the server answer `busy`. */
  readonly onError?: (error: unknown) => void;
}

export function createClassServer({
  classes,
  watchers,
  address,
  languages = ['en', 'ko'],
  behindProxy,
  password,
  lti,
  onError,
}: Options): ClassServer {
  const guesses = new AttemptLimiter();
  const addressOf = ({ headers, socket }: IncomingMessage): string => {
    const told = behindProxy
      ? String(headers['x-forwarded-for'] ?? '')
          .split(',')
          .at(-1)
          ?.trim()
      : '';
    return told || (socket.remoteAddress ?? '');
  };

  const routes = routesOf(classes);
  const slowingGuesses = async (request: IncomingMessage, attempt: () => Promise<unknown>): Promise<unknown> => {
    const address = addressOf(request);
    await sleep(guesses.delayFor(address));
    try {
      return await attempt();
    } catch (error) {
      if (error instanceof Refused && ['no such class', 'wrong password'].includes(error.reason))
        guesses.noteWrong(address);
      throw error;
    }
  };

  /** Looks for a class that can't exist, which fails unless the database answers. */
  const checkHealth = async (): Promise<unknown> => classes.rows('');
  const streams = new EventStreams(checkHealth);
  const watch = async (stream: string, fields: Plain, watcher: Watcher<unknown>): Promise<() => void> => {
    if (stream === 'actions')
      return watchers.watchActions(textOf(fields['token']), Number(textOf(fields['heard'])) || 0, watcher);
    const [code, key] = [textOf(fields['code']), textOf(fields['key'])];
    await classes.roleOf(code, key);
    return watchers.watchBoard(code, key, watcher);
  };

  const underWay = new Set<ServerResponse>();
  let isClosing = false;

  const answer = async (
    name: string,
    query: string,
    request: IncomingMessage,
    response: ServerResponse,
  ): Promise<void> => {
    if (isClosing) throw new Refused('busy');
    if (lti && name.startsWith('lti/')) return lti.answer(name.slice('lti/'.length), request, response);
    if (name === 'health' && (request.method === 'GET' || request.method === 'HEAD')) {
      await checkHealth();
      return send(response, 200, { status: 'ok' });
    }
    if (request.method === 'GET' && name === '') {
      const known = address();
      const info: ServerInfo = {
        swarmbox: 'class',
        version: protocolVersion,
        ...(known === undefined ? {} : { address: known }),
        ...(password === undefined ? {} : { needsPassword: true }),
        maxDays: classes.maxDays,
        now: classes.now(),
      };
      return send(response, 200, info);
    }
    const [, stream, posted] = /^(board|actions)(\/stream)?$/.exec(name) ?? [];
    if (stream && request.method === (posted ? 'POST' : 'GET')) {
      if (posted) checkOrigin(request);
      const fields = posted ? await readBody(request) : eventSourceFields(request, query);
      return streams.open(response, (watcher) => watch(stream, fields, watcher));
    }
    const route = Object.hasOwn(routes, name) ? routes[name] : undefined;
    if (request.method !== 'POST' || !route) return send(response, 404, { error: 'not understood' });
    checkOrigin(request);
    const body = await readBody(request, route.maxBytes);
    const isLocked = route.needsPassword === true && password !== undefined;
    const attempt = (): Promise<unknown> => {
      if (isLocked && !isSamePassword(textOf(body['password']), password)) throw new Refused('wrong password');
      return route.answer(body);
    };
    send(response, 200, (await (route.isGuessable || isLocked ? slowingGuesses(request, attempt) : attempt())) ?? {});
  };

  return {
    close: async () => {
      isClosing = true;
      const answers = [...underWay].map((response) => new Promise((done) => response.on('close', done)));
      streams.close();
      await Promise.race([Promise.all(answers), sleep(closeWithin, undefined, { ref: false })]);
    },
    handle: (request, response) => {
      underWay.add(response.on('close', () => underWay.delete(response)));
      const [path = '', query = ''] = (request.url ?? '').split('?');
      // The server's address alone leads other devices to the page for joining, in their language. On the server's own
      // machine, the teacher finds the course there.
      if (path === '/join' || (path === '/' && !isOwnMachine(addressOf(request)))) {
        const wanted = /^[a-z]*/.exec(request.headers['accept-language']?.toLowerCase() ?? '')![0];
        const language = languages.find((each) => each.split('-')[0] === wanted) ?? languages[0];
        response.writeHead(302, { location: `${language}/join/` }).end();
        return true;
      }
      // Tells the home page to offer joining a class, and a shift to ask about exams. Elsewhere, asking would fail.
      if (languages.some((language) => [`/${language}/`, `/${language}/on-call/`].includes(path)))
        response.setHeader('set-cookie', 'swarmbox-class-server=1; Max-Age=604800; SameSite=Lax');
      if (!path.startsWith(`/${classPath}`)) return false;
      response.setHeader('cache-control', 'no-store');
      response.setHeader('x-content-type-options', 'nosniff');
      answer(path.slice(classPath.length + 1), query, request, response).catch((error: unknown) => {
        // Any other error comes from the database, which may be back in a moment: pages try again after `busy`.
        const refused = error instanceof Refused ? error : new Refused('busy');
        // A page that is closed in the middle of its request is no fault of the server.
        if (refused !== error && error !== request.errored) onError?.(error);
        // The rest of a too large body is not read, so the connection cannot be used again.
        if (!request.complete || isClosing) response.setHeader('connection', 'close');
        if (response.headersSent) response.destroy();
        else send(response, refused.status, { error: refused.reason, ...(refused.isRemoved && { removed: true }) });
      });
      return true;
    },
  };
}

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

/** Compares in constant time. Spaces around a pasted password don't count, nor does how its letters are composed. */
function isSamePassword(given: string, expected: string): boolean {
  const digest = (password: string): Buffer => Buffer.from(hash(password.trim().normalize()));
  return timingSafeEqual(digest(given), digest(expected));
}

/** Pages from before 1.0.0 may use an EventSource, which has no body, so they send a query and a cookie. */
function eventSourceFields(request: IncomingMessage, query: string): Plain {
  const fields = Object.fromEntries(new URLSearchParams(query));
  return { key: cookieOf(request, keyCookie(fields['code'] ?? '')), ...fields };
}

function cookieOf({ headers }: IncomingMessage, name: string): string {
  const cookies = (headers.cookie ?? '').split(';').map((cookie) => cookie.trim());
  return cookies.find((cookie) => cookie.startsWith(`${name}=`))?.slice(name.length + 1) ?? '';
}

const isOwnMachine = (address: string): boolean => /^(::ffff:)?127\.|^::1$|^$/.test(address);

/**
 * Lets through requests from a page of this server, and those from no page at all. A proxy has to pass on the host's
 * name, as `Host` or `X-Forwarded-Host`; it may leave out the port.
 * @throws Refused
 */
function checkOrigin({ headers }: IncomingMessage): void {
  const { origin, host = '' } = headers;
  if (origin === undefined) return;
  if (!URL.canParse(origin)) throw new Refused('not allowed');
  const page = new URL(origin);
  const named = `${String(headers['x-forwarded-host'] ?? '')},${host}`.split(',').map((name) => name.trim());
  if (!named.some((name) => name === page.host || name === page.hostname)) throw new Refused('other host');
}

function send(response: ServerResponse, status: number, body: unknown): void {
  response.writeHead(status, { 'content-type': 'application/json' }).end(JSON.stringify(body));
}
