import type { HttpRequest, HttpResponse } from './http.ts';

/* Messages cross the network as objects. These functions tell what they would be as bytes. */

/** The assumed size of a message that has no text, such as a heartbeat or a Raft entry. */
const BINARY = 64;
/** The bytes of an HTTP head besides its method, target and headers. */
const [REQUEST_LINE, STATUS_LINE] = [14, 19];

interface Message {
  readonly request?: HttpRequest;
  readonly response?: HttpResponse;
  readonly text?: string;
  readonly item?: unknown;
  readonly input?: unknown;
}

/** The HTTP head in a message, if it has one, and its data. */
export function payloadOf(message: unknown): { head: HttpRequest | HttpResponse | undefined; data: unknown } {
  if (typeof message !== 'object' || message === null) return { head: undefined, data: message };
  const { request, response, text, item, input } = message as Message;
  const head = request?.headers ? request : response?.headers ? response : undefined;
  return { head, data: head ? (head.body ?? '') : (text ?? item ?? input) };
}

/** An estimate that is cheap enough for every message. */
export function payloadSize(message: unknown): number {
  const { head, data } = payloadOf(message);
  if (!head) return typeof data === 'string' ? data.length : BINARY;
  let size = 'method' in head ? head.method.length + head.target.length + REQUEST_LINE : STATUS_LINE;
  for (const name in head.headers) size += name.length + head.headers[name]!.length + 4;
  return size + (typeof data === 'string' ? data : JSON.stringify(data)).length;
}

export const isTls = (message: unknown): boolean => (message as Message | undefined)?.request?.tls !== undefined;
