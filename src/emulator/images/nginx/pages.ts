import type { HttpResponse } from '../../host/index.ts';

/** A response, with its line in the error log. */
export interface Reply {
  readonly response: HttpResponse;
  /** Whether it is one of nginx's own pages, which `error_page` replaces. */
  readonly isPage?: boolean;
  readonly error?: { readonly text: string; readonly upstream?: string };
}

const reasons: Readonly<Record<number, string>> = {
  301: 'Moved Permanently',
  302: 'Found',
  307: 'Temporary Redirect',
  308: 'Permanent Redirect',
  400: 'Bad Request',
  401: 'Authorization Required',
  403: 'Forbidden',
  404: 'Not Found',
  405: 'Not Allowed',
  413: 'Request Entity Too Large',
  500: 'Internal Server Error',
  502: 'Bad Gateway',
  503: 'Service Temporarily Unavailable',
  504: 'Gateway Time-out',
};

/** The HTML of nginx's own page for a status. @param server `nginx/1.29.3` */
export function pageText(status: number, server: string, note = ''): string {
  const title = `${status} ${reasons[status] ?? ''}`.trim();
  return `<html>\r\n<head><title>${note || title}</title></head>\r\n<body>\r\n<center><h1>${title}</h1></center>\r\n${note && `<center>${note.replace(/^\d+ /, '')}</center>\r\n`}<hr><center>${server}</center>\r\n</body>\r\n</html>\r\n`;
}

/** One of nginx's own pages. Its body is added last, when `server_tokens` is known. */
export const page = (status: number, error?: string, headers: Readonly<Record<string, string>> = {}): Reply => ({
  response: { status, headers: { 'content-type': 'text/html', ...headers } },
  isPage: true,
  ...(error === undefined ? {} : { error: { text: error } }),
});

/** The answer to plain HTTP on a port for TLS. */
export const plainRequest = (version: string): HttpResponse => ({
  status: 400,
  headers: { server: `nginx/${version}`, 'content-type': 'text/html' },
  body: pageText(400, `nginx/${version}`, '400 The plain HTTP request was sent to HTTPS port'),
});
