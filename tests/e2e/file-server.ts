import { createServer } from 'node:http';
import { existsSync, readFileSync, statSync } from 'node:fs';
import { extname, join } from 'node:path';

const types: Readonly<Record<string, string>> = {
  '.html': 'text/html; charset=utf-8',
  '.js': 'text/javascript',
  '.css': 'text/css',
  '.svg': 'image/svg+xml',
  '.woff2': 'font/woff2',
  '.json': 'application/json',
};

/** A plain file server, with a site in one of its folders. */
export interface FileServer {
  /** The address of the folder, with a slash at the end. */
  readonly address: string;
  /** All requests with their status, in order: `404 /docs/swarm/x.js`. */
  readonly requests: readonly string[];
  close: () => void;
}

/** Serves a built site as a folder (`/docs/swarm/`) on a free port of this machine. All other paths are missing. */
export async function serveIn(folder: string, site = 'dist', { hasIndexes = true } = {}): Promise<FileServer> {
  const requests: string[] = [];
  const server = createServer(({ url = '/' }, response) => {
    const path = decodeURIComponent(new URL(url, 'http://server').pathname);
    const named = join(site, path.slice(folder.length));
    const isFolder = path.startsWith(folder) && existsSync(named) && statSync(named).isDirectory();
    if (isFolder && !path.endsWith('/')) {
      requests.push(`301 ${path}`);
      return void response.writeHead(301, { location: `${path}/` }).end();
    }
    const file = isFolder ? join(named, 'index.html') : named;
    const found = path.startsWith(folder) && existsSync(file) && (hasIndexes || !isFolder);
    requests.push(`${found ? 200 : 404} ${path}`);
    response.writeHead(found ? 200 : 404, {
      'content-type': found ? (types[extname(file)] ?? 'application/octet-stream') : types['.html'],
    });
    const sent = found ? file : join(site, '404.html');
    response.end(existsSync(sent) ? readFileSync(sent) : '');
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const { port } = server.address() as { port: number };
  return { address: `http://127.0.0.1:${port}${folder}`, requests, close: () => server.close() };
}
