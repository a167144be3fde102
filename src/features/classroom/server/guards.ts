import type { Context, MiddlewareHandler } from 'hono';
import { bodyLimit } from 'hono/body-limit';
import { isPlain, type Plain } from '../../../lab/script/guards.ts';
import { jsonIn } from '../../../text/json.ts';
import { Refused } from './refused.ts';

/* What a request has to pass before a route sees it. Each guard throws `Refused`. */

/**
 * Lets through requests from a page of this server, and those from no page at all. A proxy has to pass on the host's
 * name, as `Host` or `X-Forwarded-Host`; it may leave out the port.
 */
export const ownPagesOnly: MiddlewareHandler = (c, next) => {
  const { origin, host = '', 'x-forwarded-host': forwarded = '' } = c.req.header();
  if (origin === undefined) return next();
  if (!URL.canParse(origin)) throw new Refused('not allowed');
  const page = new URL(origin);
  const named = `${forwarded},${host}`.split(',').map((name) => name.trim());
  if (!named.some((name) => name === page.host || name === page.hostname)) throw new Refused('other host');
  return next();
};

/** @param maxSize in bytes */
export const limitBody = (maxSize = 1_000_000): MiddlewareHandler =>
  bodyLimit({ maxSize, onError: () => Promise.reject(new Refused('too large')) });

export async function jsonBody({ req }: Context): Promise<Plain> {
  // Browsers let other sites' pages post forms, but JSON only after a preflight request, which this server refuses.
  const body = /^application\/json\b/.test(req.header('content-type') ?? '') && jsonIn(await req.text());
  if (!isPlain(body)) throw new Refused('not understood');
  return body;
}
