import { Errno, NetError, type HttpRequest, type HttpResponse, type Process } from '../../host/index.ts';
import type { Co, Micros } from '../../sim/index.ts';

/** The parts of an http address. */
export interface Address {
  readonly host: string;
  readonly port: number;
  readonly target: string;
  /** The host's address, if it is already known. */
  readonly ip?: string | undefined;
  /** Whether the scheme is https. */
  readonly secure?: boolean;
}

/** Reads an http or https address; a missing scheme means http. Undefined for another scheme, or an invalid address. */
export function parseUrl(url: string): Address | undefined {
  const m = /^(?:(\w+):\/\/)?(?:[^@/]*@)?([^:/?#]+)(?::(\d+))?([^#]*)/.exec(url);
  if (!m || (m[1] !== undefined && !/^https?$/.test(m[1]))) return undefined;
  const secure = m[1] === 'https';
  const target = m[4] ?? '';
  const place = { host: m[2] ?? '', port: Number(m[3] ?? (secure ? 443 : 80)) };
  return { ...place, target: target.startsWith('/') ? target : `/${target}`, ...(secure ? { secure } : {}) };
}

/** Why there is no answer. `no TLS` means that the server uses plain HTTP. */
export type Fault = NetError['fault'] | 'no TLS';

export type Answer = { response: HttpResponse; text: string; firstByteAt: Micros } | Fault;

/** Sends a request, over a unix socket if one is given, and returns the whole answer or the network's error. */
export function* sendRequest(
  self: Process,
  address: Address,
  request: Omit<HttpRequest, 'target'>,
  socket?: string,
  keep = true,
): Co<Answer> {
  const endpoint = socket === undefined ? `tcp://${address.host}:${address.port}` : `unix://${socket}`;
  try {
    const sent = { ...request, target: address.target, ...(address.secure ? { tls: address.host } : {}) };
    const response = yield* self.request(endpoint, sent, keep, address.ip);
    if (response.status === 0) return 'no TLS';
    return { response, firstByteAt: self.clock.now, text: yield* bodyText(response) };
  } catch (error) {
    if (error instanceof NetError) return error.fault;
    if (error instanceof Errno) return 'connection refused';
    throw error;
  }
}

/** Runs `work` in a separate process and passes on its NetError; undefined if it was killed at the time limit. */
export function* withTimeout<T>(self: Process, limit: number, work: (child: Process) => Co<T>): Co<T | undefined> {
  if (limit === Infinity) return yield* work(self);
  let result: T | NetError | undefined;
  const child = self.spawn({
    argv: self.argv,
    *program(process) {
      try {
        result = yield* work(process);
      } catch (error) {
        if (!(error instanceof NetError)) throw error;
        result = error;
      }
      return 0;
    },
  });
  const cancel = self.clock.after(limit, () => !child.exit && self.kill(child.pid, 'SIGKILL'));
  yield* self.wait(child);
  cancel();
  if (result instanceof NetError) throw result;
  return result;
}

function* bodyText(response: HttpResponse): Co<string> {
  if (response.stream) {
    let text = '';
    for (let piece = yield* response.stream.receive(); piece !== undefined; piece = yield* response.stream.receive())
      text += asText(piece);
    return text;
  }
  const { body, headers } = response;
  if (body === undefined) return '';
  // The engine answers with values, but other servers with JSON text.
  const isValue = headers['content-type'] === 'application/json' && 'api-version' in headers;
  return isValue ? `${JSON.stringify(body)}\n` : asText(body);
}

const asText = (value: unknown): string => (typeof value === 'string' ? value : `${JSON.stringify(value)}\n`);
