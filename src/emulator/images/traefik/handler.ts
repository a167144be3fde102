import type { HttpRequest, HttpResponse } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { parseRange, type AddressRange } from '../shared/address-ranges.ts';
import { ServerPattern } from '../shared/server-pattern.ts';
import { notEmulated } from './log.ts';
import { BadOption, type Unsupported } from './options.ts';

/* What routers, middlewares and services have in common. */

/** A request on its way through Traefik. */
export interface Call {
  readonly request: HttpRequest;
  /** The client's address. */
  readonly from: string;
  /** Filled in by the load balancer: the server that it chose, and whether it failed to connect to it. */
  readonly outcome: { server?: string; unreachable?: boolean };
}

export type Handler = (call: Call) => Co<HttpResponse>;

/** Answers a request itself, or passes it on. */
export type Middleware = (call: Call, next: Handler) => Co<HttpResponse>;

export const text = (status: number, body: string, headers: Record<string, string> = {}): HttpResponse => ({
  status,
  headers: { 'content-type': 'text/plain; charset=utf-8', ...headers },
  body,
});

export const notFound = text(404, '404 page not found\n', { 'x-content-type-options': 'nosniff' });

/** The answer to a request that would depend on an option that is not emulated. */
export const refusal = (option: Unsupported): HttpResponse => text(501, notEmulated(option));

export const hostOf = ({ headers }: HttpRequest): string => (headers['host'] ?? '').replace(/:\d+$/, '').toLowerCase();
export const pathOf = ({ target }: HttpRequest): string => target.replace(/\?.*$/s, '');

/** Sets headers, and removes those whose new value is empty. */
export function changeHeaders<T extends HttpRequest | HttpResponse>(
  message: T,
  changes: readonly (readonly [name: string, value: string])[],
): T {
  const headers = new Map(Object.entries(message.headers));
  for (const [name, value] of changes)
    if (value === '') headers.delete(name.toLowerCase());
    else headers.set(name.toLowerCase(), value);
  return { ...message, headers: Object.fromEntries(headers) };
}

/** Compiles a regular expression. Throws BadOption. */
export function patternOf(source: string, ignoreCase = false): ServerPattern {
  try {
    return new ServerPattern(source, ignoreCase);
  } catch (error) {
    if (!(error instanceof SyntaxError)) throw error;
    const reasons: readonly (readonly [RegExp, string])[] = [
      [/Unterminated group/i, 'missing closing )'],
      [/character class/i, 'missing closing ]'],
      [/Nothing to repeat/i, 'missing argument to repetition operator'],
    ];
    const reason = reasons.find(([words]) => words.test(error.message))?.[1] ?? 'invalid or unsupported Perl syntax';
    throw new BadOption(`error parsing regexp: ${reason}: \`${source}\``);
  }
}

/** The union of addresses and CIDR blocks. Throws BadOption. */
export function rangeOf(texts: readonly string[]): AddressRange {
  const ranges = texts.map((each) => {
    const range = parseRange(each);
    if (!range) throw new BadOption(`parsing CIDR trusted IPs <nil>: invalid CIDR address: ${each}`);
    return range;
  });
  return (address) => ranges.some((range) => range(address));
}

/** Runs `work`, and puts `context` before the message of a BadOption that it throws. */
export function inContext<T>(context: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    throw error instanceof BadOption ? new BadOption(`${context}: ${error.message}`) : error;
  }
}
