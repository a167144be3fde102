import { Errno, type Process } from '../host/index.ts';
import { load, millisecond, type Co, type Source } from '../sim/index.ts';
import { hasConfig } from './config-file.ts';
import { DaemonError, Failure } from './failure.ts';

/** The engine's answer to a request. */
export type HttpResponse = ReturnType<Process['request']> extends Co<infer Response> ? Response : never;

/** Values by filter key, as `--filter key=value` collects them. */
export type Filters = Record<string, readonly string[]>;

export interface Query {
  [name: string]: string | number | boolean | undefined | Filters;
}

export interface Extras {
  query?: Query;
  body?: unknown;
  headers?: Record<string, string>;
  input?: Source<unknown>;
}

const credentials = () => import('./registry/auth.ts');
const overSsh = () => import('./context/ssh-failure.ts');

const version = '/v1.50';
/** The computing time that the client itself needs for one exchange. */
const exchange = 2 * millisecond;

/** The Docker Engine API, with the functions that commands need. */
export class Api {
  readonly #self: Process;
  readonly endpoint: string;
  /** The name of the context that the endpoint is from. */
  readonly context: string;

  constructor(self: Process, endpoint: string, context = 'default') {
    this.#self = self;
    this.endpoint = endpoint;
    this.context = context;
  }

  /** The header with the credentials for an image's registry; empty if the user has never logged in. */
  *authFor(image: string): Co<Record<string, string>> {
    if (!hasConfig(this.#self)) return {};
    const { registryAuth } = yield* load(credentials);
    return registryAuth(this.#self, image);
  }

  /** The engine's answer. Throws DaemonError for status 400 and above, Failure if there is no answer. */
  *call(method: string, path: string, extras: Extras = {}): Co<HttpResponse> {
    const { query = {}, body, headers = {}, input } = extras;
    let response: HttpResponse;
    yield* this.#self.charge(exchange);
    const problem = this.endpoint.startsWith('ssh:') && (yield* load(overSsh)).sshUrlProblem(this.endpoint);
    if (problem) throw new Failure(`Failed to initialize: ${problem}`);
    try {
      response = yield* this.#self.request(this.endpoint, {
        method,
        target: version + path + queryText(query),
        headers: { 'user-agent': 'Docker-Client/28.2.2 (linux)', ...headers },
        ...(body === undefined ? {} : { body }),
        ...(input ? { input } : {}),
      });
    } catch (error) {
      if (!(error instanceof Errno) && !isNetError(error)) throw error;
      if (this.endpoint.startsWith('ssh:')) {
        const { sshFailure } = yield* load(overSsh);
        throw sshFailure(this.endpoint, method, version + path + queryText(query), error);
      }
      throw new Failure(`Cannot connect to the Docker daemon at ${this.endpoint}. Is the docker daemon running?`);
    }
    if (response.status < 400) return response;
    const { message = '' } = (response.body ?? {}) as { message?: string };
    throw new DaemonError(response.status, message);
  }

  *get<T>(path: string, query: Query = {}, headers: Record<string, string> = {}): Co<T> {
    return (yield* this.call('GET', path, { query, headers })).body as T;
  }

  *post<T>(path: string, body?: unknown, query: Query = {}, headers: Record<string, string> = {}): Co<T> {
    return (yield* this.call('POST', path, { body, query, headers })).body as T;
  }

  *delete<T>(path: string, query: Query = {}): Co<T> {
    return (yield* this.call('DELETE', path, { query })).body as T;
  }

  /** The pieces of a streamed answer. */
  *stream<T>(method: string, path: string, extras: Extras = {}): Co<Source<T>> {
    const response = yield* this.call(method, path, extras);
    if (response.stream) return response.stream as Source<T>;
    throw new Failure('unexpected end of the answer');
  }
}

/** Network errors have a `fault`. */
const isNetError = (error: unknown): error is Error => error instanceof Error && 'fault' in error;

function queryText(query: Query): string {
  const parts: string[] = [];
  for (const [name, value] of Object.entries(query)) {
    if (value === undefined || value === false || value === '') continue;
    const text = typeof value === 'object' ? filtersText(value) : value === true ? '1' : String(value);
    if (text) parts.push(`${name}=${encodeURIComponent(text)}`);
  }
  return parts.length > 0 ? `?${parts.join('&')}` : '';
}

/** Filters in the format since API 1.22: `{"name":{"web":true}}`. */
function filtersText(filters: Filters): string {
  const sets = Object.entries(filters).map(([key, values]) => [key, Object.fromEntries(values.map((v) => [v, true]))]);
  return sets.length > 0 ? JSON.stringify(Object.fromEntries(sets)) : '';
}
