import { ApiError } from '../../api/index.ts';
import type { HttpHandler, HttpRequest, HttpResponse } from '../../net/index.ts';
import { detached, load, memoized, millisecond, sleep, type Co, type Part } from '../../sim/index.ts';
import type { Daemon } from '../daemon.ts';
import { minApiOf } from '../settings.ts';
import type { Answer, Call, Route } from './call.ts';
import { toApiError } from './errors.ts';
import { whyNotJson } from './json.ts';
import { parseTarget } from './query.ts';
import type { EngineEvent } from '../trace-events.ts';

const headersOf = ({ version, release }: Daemon) => ({
  'api-version': release.api,
  'docker-experimental': 'false',
  ostype: 'linux',
  server: `Docker/${version} (linux)`,
});

/** Routes that are fetched when one of them is first called. */
export type RouteGroup = Part<{ routes: (daemon: Daemon) => readonly Route[] }>;

const compile = (routes: readonly Route[]) =>
  routes.map(([method, pattern, handler, abandon]) => ({
    method,
    pattern: new RegExp(`^${pattern.replace('{id*}', '(.+)').replace('{id}', '([^/]+)')}$`),
    handler,
    abandon,
  }));

/** How often a waiting request checks whether the daemon has started. */
const POLL = 10 * millisecond;

/**
 * The API server: finds the route of a request and answers it, errors included.
 *
 * @param groups the routes by the first word of their paths
 * @param starting whether requests must wait for the daemon
 * @param onAnswer called after each answer
 */
export function createRouter(
  daemon: Daemon,
  groups: Readonly<Record<string, RouteGroup>>,
  starting: () => boolean,
  onAnswer: () => void,
): HttpHandler {
  const tables = new Map<string, ReturnType<typeof compile>>();
  // Commands that show progress repeat their requests five times a second.
  const read = memoized(partsOf);

  function* tableOf(word: string): Co<ReturnType<typeof compile>> {
    const group = Object.hasOwn(groups, word) ? groups[word] : undefined;
    const known = tables.get(word);
    if (known || !group) return known ?? [];
    const table = compile((yield* load(group)).routes(daemon));
    tables.set(word, table);
    return table;
  }

  function* dispatch(request: HttpRequest): Co<Answer> {
    const { version, path, word, query } = read(request.target);
    if (version !== undefined) checkVersion(version, minApiOf(daemon), daemon.traits.maxApi);
    const table = yield* tableOf(word);
    const route = table.find(({ method, pattern }) => method === request.method && pattern.test(path));
    // An unknown method is answered like an unknown path (moby api/server CreateMux).
    if (!route) throw new ApiError(404, 'page not found');
    const id = idIn(route.pattern.exec(path)?.[1] ?? '');
    const call: Call = {
      version: minorOf(version ?? daemon.traits.maxApi),
      query,
      id,
      body: bodyOf(request),
      headers: request.headers,
      input: request.input,
    };
    const work =
      route.abandon || request.method === 'GET' ? route.handler(call) : detached(daemon.clock, route.handler(call));
    return yield* (
      daemon.clock.trace?.activity<EngineEvent>({ kind: 'api', host: daemon.host.name, id, path })(work) ?? work
    );
  }

  function* answer(request: HttpRequest): Co<HttpResponse> {
    const headers = headersOf(daemon);
    try {
      const given = yield* dispatch(request);
      const status = given.status ?? (given.body === undefined && !given.stream ? 204 : 200);
      return { ...given, status, headers: given.headers ? { ...headers, ...given.headers } : headers };
    } catch (error) {
      const { status, message } = toApiError(error);
      if (status >= 500)
        daemon.log('error', `Handler for ${request.method} ${request.target.split('?')[0]} returned error: ${message}`);
      return { status, headers, body: { message } };
    }
  }

  return function* (request) {
    while (starting()) yield* sleep(daemon.clock, POLL);
    const response = yield* answer(request);
    onAnswer();
    return response;
  };
}

/** The path is without the version, and `word` is its first one. */
function partsOf(target: string) {
  const { path: whole, query } = parseTarget(target);
  const [, version, path = ''] = /^(?:\/v(\d+\.\d+))?(\/.*)$/.exec(whole) ?? [];
  return { version, path, word: path.split('/', 2)[1] ?? '', query } as const;
}

const minorOf = (version: string): number => Number(version.slice(version.indexOf('.') + 1));

const rankOf = (version: string): number => Number.parseInt(version, 10) * 1_000 + minorOf(version);

/** Decodes the value of `{id}`. Go's server refuses a path with invalid escapes before it calls a handler. */
function idIn(escaped: string): string {
  try {
    return decodeURIComponent(escaped);
  } catch {
    throw new ApiError(400, '400 Bad Request');
  }
}

function checkVersion(version: string, minApi: string, maxApi: string): void {
  if (rankOf(version) > rankOf(maxApi))
    throw new ApiError(400, `client version ${version} is too new. Maximum supported API version is ${maxApi}`);
  if (rankOf(version) < rankOf(minApi))
    throw new ApiError(
      400,
      `client version ${version} is too old. Minimum supported API version is ${minApi}, please upgrade your client to a newer version`,
    );
}

/**
 * The parsed body of a request, which programs on the hosts send as JSON text. Throws ApiError with the decoder's
 * message.
 */
function bodyOf({ body, headers }: HttpRequest): unknown {
  if (typeof body !== 'string' || body === '' || !/^application\/json\b/.test(headers['content-type'] ?? ''))
    return body;
  try {
    return JSON.parse(body) as unknown;
  } catch {
    throw new ApiError(400, `invalid JSON: ${whyNotJson(body)}`);
  }
}
