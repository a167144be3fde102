import { utf8Length, type Process } from '../../../host/index.ts';
import { second, type Micros } from '../../../sim/index.ts';
import { text, type Call, type Middleware } from '../handler.ts';
import { BadOption, type Options } from '../options.ts';
import { clientAddress } from './access.ts';

/* Middlewares that limit or repeat requests. */

const byHost = ({ request }: Call): string => request.headers['host'] ?? '';

/** What `sourceCriterion` groups requests by. */
function sourceOf(options: Options, byDefault: (call: Call) => string): (call: Call) => string {
  const criterion = options.section('sourceCriterion');
  const header = criterion.text('requestHeaderName').toLowerCase();
  if (criterion.has('ipStrategy')) return clientAddress(criterion.section('ipStrategy'));
  if (header !== '') return ({ request }) => request.headers[header] ?? '';
  return criterion.flag('requestHost') ? byHost : byDefault;
}

/** A token bucket for each source. A request waits for a token that is about to come, and is refused otherwise. */
export function rateLimit(options: Options, self: Process): Middleware {
  const average = options.number('average');
  if (average <= 0) return (call, next) => next(call);
  const interval = (options.number('period') || second) / average;
  const burst = Math.max(1, options.number('burst'));
  const longestWait = Math.min(interval, second) / 2;
  const source = sourceOf(options, ({ from }) => from);
  /** When each bucket is full again. */
  const fullAt = new Map<string, Micros>();
  return function* (call, next) {
    const { now } = self.clock;
    const full = Math.max(fullAt.get(source(call)) ?? now, now) + interval;
    const wait = Math.round(full - burst * interval - now);
    if (wait > longestWait) return text(429, 'Too Many Requests', { 'retry-after': String(Math.ceil(wait / second)) });
    fullAt.set(source(call), full);
    if (wait > 0) yield* self.sleep(wait);
    return yield* next(call);
  };
}

export function inFlightReq(options: Options): Middleware {
  const amount = options.number('amount');
  const source = sourceOf(options, byHost);
  const counts = new Map<string, number>();
  return function* (call, next) {
    const key = source(call);
    if ((counts.get(key) ?? 0) >= amount) return text(429, `max connections reached: ${amount}`);
    counts.set(key, (counts.get(key) ?? 0) + 1);
    try {
      return yield* next(call);
    } finally {
      counts.set(key, (counts.get(key) ?? 1) - 1);
    }
  };
}

export function buffering(options: Options): Middleware {
  const most = options.number('maxRequestBodyBytes');
  return function* (call, next) {
    const { body = '' } = call.request;
    const size = utf8Length(typeof body === 'string' ? body : JSON.stringify(body));
    return most > 0 && size > most ? text(413, 'Request Entity Too Large') : yield* next(call);
  };
}

/** Repeats a request that never reached a server. */
export function retry(options: Options): Middleware {
  const attempts = options.number('attempts');
  if (attempts <= 0) throw new BadOption(`incorrect (or empty) value for attempt (${attempts})`);
  return function* (call, next) {
    for (let attempt = 1; ; attempt++) {
      call.outcome.unreachable = false;
      const response = yield* next(call);
      if (attempt >= attempts || !(call.outcome.unreachable as boolean)) return response;
    }
  };
}
