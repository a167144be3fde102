import type { IncomingMessage, ServerResponse } from 'node:http';
import send from 'send';

/** File names in this folder of the site contain a hash, so the content of a file never changes. */
const hashed = '/_astro/';

/**
 * Answers requests with the files of a built site, and with its 404 page for a missing file. Files outside the folder,
 * and those whose names begin with a dot, cannot be reached.
 *
 * @param root the folder
 */
export function siteFiles(root: string): (request: IncomingMessage, response: ServerResponse) => void {
  return (request, response) => {
    if (request.method !== 'GET' && request.method !== 'HEAD') {
      response.writeHead(405, { allow: 'GET, HEAD' }).end();
      return;
    }
    const [path = '/'] = (request.url ?? '/').split(/[?#]/);
    const immutable = path.startsWith(hashed);
    response.setHeader('x-content-type-options', 'nosniff');
    send(request, path, {
      root,
      dotfiles: 'ignore',
      cacheControl: immutable,
      ...(immutable ? { immutable, maxAge: '1y' } : {}),
    })
      .on('directory', () => {
        // The address is relative, so that it also holds behind a proxy that serves the site under a sub-path.
        const query = /\?[^#]*/.exec(request.url ?? '')?.[0] ?? '';
        if (path.endsWith('/')) notFound(request, response, root);
        else response.writeHead(301, { location: `./${path.split('/').at(-1)}/${query}` }).end();
      })
      .on('headers', () => {
        // Browsers may store the file, but must ask each time whether it has changed.
        if (!immutable) response.setHeader('cache-control', 'no-cache');
      })
      .on('error', ({ status = 500, headers }: { status?: number; headers?: Record<string, string> }) => {
        if (response.headersSent) response.destroy();
        else if (status === 404 || status === 403) notFound(request, response, root);
        // A range or condition that does not apply, or an invalid path.
        else response.writeHead(status, headers).end();
      })
      .pipe(response);
  };
}

function notFound(request: IncomingMessage, response: ServerResponse, root: string): void {
  response.statusCode = 404;
  send(request, '/404.html', { root, acceptRanges: false, cacheControl: false, etag: false, lastModified: false })
    .on('error', () => response.end('Not found\n'))
    .pipe(response);
}
