import { HELLO, type HttpRequest, type HttpResponse, type Process } from '../../host/index.ts';
import type { Co } from '../../sim/index.ts';
import { text } from './handler.ts';

function partsOf(origin: string): { scheme: string | undefined; host: string; port: string | number } {
  const [, scheme, host = '', port] = /^(\w+):\/\/([^/:]*)(?::(\d+))?/.exec(origin) ?? [];
  return { scheme, host, port: port ?? (scheme === 'https' ? 443 : 80) };
}

/** `10.0.1.5:80` for a server's URL. */
export function hostAndPort(origin: string): string {
  const { host, port } = partsOf(origin);
  return `${host}:${port}`;
}

/**
 * Sends a request to a server. Throws NetError. No certificate in a lab comes from a public authority, so HTTPS works
 * only without verification.
 *
 * @param origin `http://10.0.1.5:80`; anything after the port is ignored
 */
export function* send(self: Process, origin: string, request: HttpRequest, skipVerify: boolean): Co<HttpResponse> {
  const { scheme, host, port } = partsOf(origin);
  const endpoint = `tcp://${host}:${port}`;
  const { method, target, headers, body } = request;
  const plain = { method, target, headers, ...(body === undefined ? {} : { body }) };
  if (scheme !== 'https') return yield* self.request(endpoint, plain);
  const hello = yield* self.request(endpoint, { method: HELLO, target: '', headers: {}, tls: host });
  if (hello.status === 0 || !skipVerify) return text(500, 'Internal Server Error');
  return yield* self.request(endpoint, { ...plain, tls: host });
}
