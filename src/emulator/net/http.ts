import type { Co, Source } from '../sim/index.ts';

/** An HTTP request that crosses a unix socket or the network: a typed object, never encoded bytes. */
export interface HttpRequest {
  readonly method: string;
  /** Path with its query, as on the request line: `/v1.50/services?insertDefaults=true`. */
  readonly target: string;
  /** Names in lower case. */
  readonly headers: Readonly<Record<string, string>>;
  /** A JSON value (application/json) or text. */
  readonly body?: unknown;
  /** The server's name that the client asked for, if the request came over TLS. */
  readonly tls?: string;
  /** Data that the client sends after the head (attach, exec, build context). */
  readonly input?: Source<unknown>;
}

export interface HttpResponse {
  /** 0 means that the server does not support TLS. */
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  /** A JSON value or text; undefined for 204 and for streams. */
  readonly body?: unknown;
  /** The page after its own scripts have changed it, as a browser shows it; absent if they change nothing. */
  readonly filled?: string;
  /** A body that comes in pieces (events, logs, pull progress, attach). */
  readonly stream?: Source<unknown>;
  /** The server's certificate (PEM), in the answer to a client's hello. */
  readonly certificate?: string;
}

/** The first line of a text body, 160 characters at most; undefined for other bodies and for streams. */
export function opening({ body }: HttpResponse): string | undefined {
  return typeof body === 'string' ? (body.split('\n', 1)[0] ?? '').slice(0, 160) : undefined;
}

/**
 * Answers a request; it may wait. If the client disconnects, the handler is killed and its stream is cancelled. `from`
 * is the client's address ('' over a unix socket).
 */
export type HttpHandler = (request: HttpRequest, from: string) => Co<HttpResponse>;
