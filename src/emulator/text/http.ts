import { utf8Length, type HttpRequest, type HttpResponse } from '../host/index.ts';

/* Converts HTTP messages to text and back. Between programs of the lab, requests and answers are objects. */

/** A message on a connection. */
export type Message =
  | { text: string }
  | { request: HttpRequest }
  | { response: HttpResponse; streaming: boolean }
  | { end: true };

const reasons: Readonly<Record<number, string>> = {
  200: 'OK',
  201: 'Created',
  204: 'No Content',
  301: 'Moved Permanently',
  302: 'Found',
  304: 'Not Modified',
  400: 'Bad Request',
  403: 'Forbidden',
  404: 'Not Found',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Unavailable',
};

export const reasonOf = (status: number): string => reasons[status] ?? '';

/** The head of an answer, as a server sends it. */
export function headOf(response: HttpResponse, text: string): string {
  const headers = { ...response.headers };
  if (headers['content-length'] === undefined && !response.stream) headers['content-length'] = String(utf8Length(text));
  const lines = Object.entries(headers).map(
    ([name, value]) => `${name.replace(/(^|-)[a-z]/g, (c) => c.toUpperCase())}: ${value}\r\n`,
  );
  return `HTTP/1.1 ${response.status} ${reasonOf(response.status)}\r\n${lines.join('')}\r\n`;
}

/** Headers from lines such as `Host: shop.test`. */
export const headersIn = (lines: readonly string[]): Record<string, string> =>
  Object.fromEntries(
    lines.flatMap((line) => {
      const at = line.indexOf(':');
      return at > 0 ? [[line.slice(0, at).toLowerCase(), line.slice(at + 1).trim()]] : [];
    }),
  );

/** Converts typed text to a message: a complete request or answer becomes an object. */
export function encode(text: string): object {
  const [head = '', ...rest] = text.split(/\r?\n\r?\n/);
  const [first = '', ...lines] = head.split(/\r?\n/);
  const body = rest.join('\n\n');
  const [, method, target] = /^([A-Z]+) (\S+) HTTP\/\d/.exec(first) ?? [];
  if (method !== undefined && target !== undefined)
    return {
      request: { method, target, headers: headersIn(lines), body: body || undefined },
      streaming: false,
      keep: false,
    };
  const [, status] = /^HTTP\/\S+ (\d+)/.exec(first) ?? [];
  if (status !== undefined)
    return { response: { status: Number(status), headers: headersIn(lines), body }, streaming: false };
  return { text };
}

export function decode(message: Message): string {
  if ('text' in message) return message.text;
  if ('request' in message) {
    const { method, target, headers } = message.request;
    const lines = Object.entries(headers).map(
      ([name, value]) => `${name.replace(/(^|-)[a-z]/g, (c) => c.toUpperCase())}: ${value}\r\n`,
    );
    return `${method} ${target} HTTP/1.1\r\n${lines.join('')}\r\n`;
  }
  if (!('response' in message)) return '';
  const { body } = message.response;
  const text = typeof body === 'string' ? body : body === undefined ? '' : JSON.stringify(body);
  return headOf(message.response, text) + text;
}
