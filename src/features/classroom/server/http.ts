import type { IncomingMessage, ServerResponse } from 'node:http';
import { setTimeout as sleep } from 'node:timers/promises';
import { getRequestListener, type HttpBindings } from '@hono/node-server';
import { Hono, type Context } from 'hono';
import type { Plain } from '../../../lab/script/guards.ts';
import { classPath, protocolVersion, type ServerInfo } from '../model/protocol.ts';
import type { Classes } from './classes.ts';
import { EventStreams } from './event-streams.ts';
import { callerAddress, leadToClass } from './front-door.ts';
import { jsonBody, limitBody, ownPagesOnly } from './guards.ts';
import type { LtiTool } from './lti/tool.ts';
import { Refused } from './refused.ts';
import type { Route } from './route.ts';
import { routesOf } from './routes.ts';
import { isSamePassword } from './secrets.ts';
import { AttemptLimiter } from './slow-down.ts';
import type { Watchers } from './watchers.ts';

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

type OnNode = { Bindings: HttpBindings };

const textOf = (value: unknown): string => (typeof value === 'string' ? value : '');

export function createClassServer(options: Options): ClassServer {
  const { classes, watchers, address, languages = ['en', 'ko'], behindProxy, password, lti, onError } = options;
  /** Looks for a class that can't exist, which fails unless the database answers. */
  const checkHealth = async (): Promise<unknown> => classes.rows('');
  const streams = new EventStreams(checkHealth);
  const guesses = new AttemptLimiter();
  const underWay = new Set<ServerResponse>();
  let isClosing = false;

  async function answer(c: Context<OnNode>, route: Route, body: Plain): Promise<unknown> {
    const isLocked = route.needsPassword === true && password !== undefined;
    if (!isLocked && !route.isGuessable) return route.answer(body);
    const caller = callerAddress(c.env.incoming, behindProxy);
    await sleep(guesses.delayFor(caller));
    try {
      if (isLocked && !isSamePassword(textOf(body['password']), password)) throw new Refused('wrong password');
      return await route.answer(body);
    } catch (error) {
      if (error instanceof Refused && ['no such class', 'wrong password'].includes(error.reason))
        guesses.noteWrong(caller);
      throw error;
    }
  }

  const app = new Hono<OnNode>().basePath(`/${classPath}`);
  app.use(async (c, next) => {
    c.header('cache-control', 'no-store');
    c.header('x-content-type-options', 'nosniff');
    if (isClosing) throw new Refused('busy');
    await next();
  });
  if (lti) app.route('/lti', lti.pages());
  app.get('/health', (c) => checkHealth().then(() => c.json({ status: 'ok' })));
  app.get('/', (c) => {
    const known = address();
    return c.json({
      swarmbox: 'class',
      version: protocolVersion,
      ...(known !== undefined && { address: known }),
      ...(password !== undefined && { needsPassword: true }),
      maxDays: classes.maxDays,
      now: classes.now(),
    } satisfies ServerInfo);
  });
  app.post('/board/stream', ownPagesOnly, limitBody(), async (c) => {
    const body = await jsonBody(c);
    const [code, key] = [textOf(body['code']), textOf(body['key'])];
    await classes.roleOf(code, key);
    return streams.open(c, (watcher) => watchers.watchBoard(code, key, watcher));
  });
  app.post('/actions/stream', ownPagesOnly, limitBody(), async (c) => {
    const { token, heard } = await jsonBody(c);
    return streams.open(c, (watcher) => watchers.watchActions(textOf(token), Number(heard) || 0, watcher));
  });
  for (const [name, route] of Object.entries(routesOf(classes)))
    app.post(`/${name}`, ownPagesOnly, limitBody(route.maxBytes), async (c) =>
      c.json((await answer(c, route, await jsonBody(c))) ?? {}),
    );
  app.notFound((c) => c.json({ error: 'not understood' }, 404));
  app.onError((error, c) => {
    // Any other error comes from the database, which may be back in a moment: pages try again after `busy`.
    const refused = error instanceof Refused ? error : new Refused('busy');
    // A page that is closed in the middle of its request is no fault of the server.
    if (refused !== error && !c.env.incoming.errored) onError?.(error);
    // The rest of a too large body isn't read, so the connection can't be used again.
    if (!c.env.incoming.complete || isClosing) c.header('connection', 'close');
    return c.json({ error: refused.reason, ...(refused.isRemoved && { removed: true }) }, refused.status);
  });
  // By default, the adapter replaces the global `Request` with its own. Without that, `bodyLimit` needs a standard one.
  const listener = getRequestListener((request, node) => app.fetch(new Request(request.url, request), node), {
    overrideGlobalObjects: false,
  });

  return {
    close: async () => {
      isClosing = true;
      const answers = [...underWay].map((response) => new Promise((done) => response.on('close', done)));
      streams.close();
      await Promise.race([Promise.all(answers), sleep(closeWithin, undefined, { ref: false })]);
    },
    handle: (request, response) => {
      underWay.add(response.on('close', () => underWay.delete(response)));
      if (!request.url?.startsWith(`/${classPath}`)) return leadToClass(request, response, { languages, behindProxy });
      void listener(request, response);
      return true;
    },
  };
}
